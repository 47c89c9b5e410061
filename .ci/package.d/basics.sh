#!/usr/bin/env bash
# The installed command and library work on a native trace.
set -eu
printf 'sequenceDiagram\n  A->>B: ask\n  B-->>A: answer\n' >talk.mmd
printf '%s\n' '{"kind":"begin","seq":0}' \
  '{"seq":1,"id":"1","from":"A","to":"B","kind":"call","label":"ask"}' \
  '{"seq":2,"from":"B","to":"A","kind":"reply","label":"answer","replyTo":"1"}' '{"kind":"end","seq":3}' >good.ndjson
npx asdrawn --version
npx asdrawn check talk.mmd --trace good.ndjson
head -n 2 good.ndjson >bad.ndjson
code=0
asdrawn check talk.mmd --trace bad.ndjson || code=$?
test "$code" -eq 1
node -e "import('asdrawn').then(({ readDocument, check }) => { if (typeof readDocument !== 'function' || typeof check !== 'function') process.exit(1); })"
cp -r "$root/specs/create-pod" .
asdrawn parse create-pod --json | node -e "process.exit(JSON.parse(require('node:fs').readFileSync(0, 'utf8')).diagrams[0].messages.length === 16 ? 0 : 1)"
