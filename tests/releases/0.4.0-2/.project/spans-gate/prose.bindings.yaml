# A first binding for prose.mmd, inferred from a sample trace. Review it before you commit it.
messages:
  Place orders: POST /orders
  Make charges: POST /charges
