# A first binding for calls.mmd, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (1 instance).
# Lines marked REVIEW hold in the sample. Remove any that a correct run may break.
# REVIEW: every call in the sample returned before its caller went on
unawaited: violate
# REVIEW: no run in the sample went on after an error that is not drawn
errors: violate
# participants:
  # Orders was found in orders.cjs
# The sample checked these calls. A run that checks fewer does not pass.
checked:
  - "User -> Orders: place()"
  - "Orders -> Stock: reserve()"
  - "Orders -> Bank: charge()"
