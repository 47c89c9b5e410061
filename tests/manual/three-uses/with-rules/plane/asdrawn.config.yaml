version: 1
specs: create.mmd
reports: { html: reports/asdrawn.html, junit: reports/junit.xml }
conformance:
  target: http://127.0.0.1:18480
  endpoint: http://127.0.0.1:18480/messages
  command: node plane.js
