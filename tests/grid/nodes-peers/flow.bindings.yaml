messages:
  elected: { line: 'elected in term {term}' }
  hello: { line: 'sent hello to {receiver} in term {term}' }
  welcome: { line: 'got welcome from {sender} in term {term}' }
  serving: { line: 'serving in term {term}' }
