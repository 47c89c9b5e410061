version: 1
specs:
  - calls.mmd
command:
  - node
  - orders.cjs
calls: true
reports:
  html: reports/asdrawn.html
