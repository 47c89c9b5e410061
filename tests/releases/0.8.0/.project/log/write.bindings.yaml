duplicates: allow
parameters:
  key: { same: true }
