# A first binding for prose.mmd, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (1 instance).
# Lines marked REVIEW hold in the sample. Remove any that a correct run may break.
instance: traceId
participants:
  User: (external) # any caller that records no spans
messages:
  Place orders: POST /orders # line 3: 1 event
  Make charges: POST /charges # line 4: 1 event
errors: violate # REVIEW: the sample has no error that the diagram does not show
closed: writes # REVIEW: the sample has no write that the diagram does not show
