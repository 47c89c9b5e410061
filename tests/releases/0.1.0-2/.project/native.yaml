# A first binding for prose.mmd, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (1 instance).
messages:
  Place orders: POST /orders # line 3: 1 event
  Make charges: POST /charges # line 4: 1 event
