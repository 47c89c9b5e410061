version: 1
specs:
  - prose.mmd
trace:
  - spans-good.jsonl
reports:
  html: reports/asdrawn.html
