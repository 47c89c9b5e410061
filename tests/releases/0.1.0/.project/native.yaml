# A first binding for prose.mmd, guessed from a trace: read it before you rely on it.
# What seems sure stands here; what is only likely stands in comments. docs/bindings.md explains each key.
messages:
  Place orders: POST /orders # line 3: 1 event
  Make charges: POST /charges # line 4: 1 event
