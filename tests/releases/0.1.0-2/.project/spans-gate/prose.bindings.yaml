# A first binding for prose.mmd, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (1 instance).
instance: traceId
participants:
  User: (external) # any caller that records no spans
messages:
  Place orders: POST /orders # line 3: 1 event
  Make charges: POST /charges # line 4: 1 event
