# A first binding for prose.mmd, inferred from a sample trace. Review it before you commit it.
# Stricter rules are added when every arrow has an answer, and the diagram passes.
messages:
  Place orders: POST /orders
  Make charges: POST /charges
