#!/usr/bin/env bash
# The bundle loads these on demand: the PlantUML parser, re2js, the HTTP client and gzip.
set -euo pipefail

printf '@startuml\nA ->> B : greet\n@enduml\n' >flow.puml
printf 'messages:\n  greet: label.matches("(?i)^hello")\n' >flow.bindings.yml
cat >endpoint.mjs <<'JS'
import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { gzipSync } from 'node:zlib';

const trace = gzipSync('{"from":"A","to":"B","kind":"async","label":"Hello"}\n{"kind":"end"}\n');
const server = createServer((_, response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end(trace));
server.listen(0, '127.0.0.1', () => {
  const args = ['check', 'flow.puml', '--endpoint', `http://127.0.0.1:${server.address().port}`];
  spawn('npx', ['--no-install', 'asdrawn', ...args], { stdio: 'inherit' }).on('exit', (code) => process.exit(code ?? 1));
});
JS
node endpoint.mjs
