// node ask.mjs URL: prints the answer.
import { request } from 'node:http';

request(process.argv[2], { method: 'POST' }, (response) => response.pipe(process.stdout))
  .on('error', () => process.exit(1))
  .end();
