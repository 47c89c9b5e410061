# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
messages:
  # 1 line, good/3f9a1c-json.log:2: INFO renew/main.go:41 create order {"domain": "example.org"}
  create order: { line: 'create order' }

  # 1 line, good/3f9a1c-json.log:3: INFO renew/main.go:42 publish TXT record {"domain": "example.org"}
  publish TXT record: { line: 'publish TXT record' }

  # 1 line, good/3f9a1c-json.log:4: INFO renew/main.go:43 validate challenge {"domain": "example.org"}
  validate challenge: { line: 'validate challenge' }

  # 1 line, good/3f9a1c-json.log:5: INFO renew/main.go:44 download certificate {"domain": "example.org"}
  download certificate: { line: 'download certificate' }
errors: violate
forbid: { failed: { line: "ERROR * publish TXT record" } }
