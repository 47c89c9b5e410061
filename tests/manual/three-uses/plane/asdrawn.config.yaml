version: 1
specs: create-deployment.mmd
sure: true
reports: { html: reports/asdrawn.html, junit: reports/junit.xml }
conformance:
  target: http://127.0.0.1:8001
  endpoint: http://127.0.0.1:8001/trace
  command: node server.mjs 8001
