since: { line: 'Listening and serving HTTP' }
errors: violate
