# yaml-language-server: $schema=node_modules/asdrawn/specs/config.schema.json
version: 1
specs:
  - prose.mmd
trace:
  - spans-good.jsonl
reports:
  html: reports/asdrawn.html
