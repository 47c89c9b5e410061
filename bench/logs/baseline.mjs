// The baseline: reads the files in `logs`, and parses each line as JSON or as `key=value` pairs.
import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

let fields = 0;
for (const name of readdirSync('logs')) {
  const bytes = readFileSync(`logs/${name}`);
  for (const line of (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString().split('\n')) {
    const pairs = line.startsWith('{') ? Object.entries(JSON.parse(line)) : [...line.matchAll(/(\w+)=(\S+)/g)];
    fields += pairs.length;
  }
}
console.log(fields);
