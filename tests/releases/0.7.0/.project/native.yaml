# A first binding for prose.mmd, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (1 instance).
# Lines marked REVIEW hold in the sample. Remove any that a correct run may break.
messages:
  Place orders: POST /orders # line 3: 1 event; REVIEW: guessed
  Make charges: POST /charges # line 4: 1 event; REVIEW: guessed
errors: violate # REVIEW: the sample has no error that the diagram does not show
closed: writes # REVIEW: the sample has no write that the diagram does not show
# The sample checked these calls. A run that checks fewer does not pass.
checked:
  - "User -> Shop: Place orders"
  - "Shop -> Bank: Make charges"
