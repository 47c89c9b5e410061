// Stands in for the shop's integration tests: sends the spans that an earlier run of them saved.
import { readFileSync } from 'node:fs';

for (const body of readFileSync('good.jsonl', 'utf8').trim().split('\n')) {
  const headers = { 'content-type': 'application/json' };
  await fetch(`${process.env.OTEL_EXPORTER_OTLP_ENDPOINT}/v1/traces`, { method: 'POST', headers, body });
}
