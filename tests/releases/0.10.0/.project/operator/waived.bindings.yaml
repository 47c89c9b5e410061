vocabulary: kubernetes
messages:
  create Service: { untested: no test has a public website }
