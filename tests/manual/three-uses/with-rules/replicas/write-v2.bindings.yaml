parameters: { req: req }
instance: req
messages:
  put: { line: '"event":"put"' }
  replicate: { line: '"event":"replicate",*"replica":"{receiver}"' }
  ack: { line: '"event":"ack",*"replica":"{sender}"' }
  committed: { line: '"event":"committed"' }
