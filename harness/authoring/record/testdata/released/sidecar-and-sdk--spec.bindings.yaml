# A first binding for Flow, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (2 instances).
instance: traceId
participants:
  Client: shop.default # same position in the call tree
  Postgres: postgresql # similar name
