messages:
  GET /authorize: { line: 'GET /authorize*" {status}' }
  1st 302: { line: 'GET /authorize*" {status}' }
  POST /login: { line: 'POST /login *" {status}' }
  2nd 302: { line: 'POST /login *" {status}' }
  POST /token: { line: 'POST /token *" {status}' }
  1st 200: { line: 'POST /token *" {status}' }
  GET /userinfo: { line: 'GET /userinfo *" {status}' }
  2nd 200: { line: 'GET /userinfo *" {status}' }
