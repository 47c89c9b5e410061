# A first binding for lock.mmd, inferred from a sample trace. Review it before you commit it.
# With this binding, the check of the sample is inconclusive (3 of 3 instances conforming).
# Lines marked REVIEW hold in the sample. Remove any that a correct run may break.
parameters:
  job: job # 3 values in the trace
instance: job
errors: violate # REVIEW: the sample has no error that the diagram does not show
closed: writes # REVIEW: the sample has no write that the diagram does not show
# The sample checked these calls. A run that checks fewer does not pass.
checked:
  - "Worker -> Locks: acquire"
  - "Worker -> Store: write"
  - "Worker -> Locks: release"
# No pass yet: "only one job holds the lock on a file at a time" (line 7) seems to be a rule, but is not checked: write "critical one at a time per FIELD".
# If that is intended, uncomment the following. Then a run that breaks that rule passes.
# accept: { unread-rule: ["only one job holds the lock on a file at a time"] }
