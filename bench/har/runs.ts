// node bench/har/runs.ts [RUNS...]: CPU time of the built CLI on an upload flow, by the number of runs.
import { createHash } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expectVerdict, measure } from '../otlp/measure.ts';

const SPEC = `sequenceDiagram
Client->>Store: GET /version
loop each file
  Client->>Store: HEAD /albums/{album}/files/{digest}
  Store-->>Client: 404
  Client->>Store: POST /albums/{album}/uploads
  loop each chunk
    Client->>Store: PATCH /albums/{album}/uploads/{uuid}
  end
  Client->>Store: PUT /albums/{album}/uploads/{uuid}
  Client->>Store: HEAD /albums/{album}/files/{digest}
  Store-->>Client: 200
end
Client->>Store: PUT /albums/{album}/index
`;
const BINDINGS = {
  'no binding': undefined,
  '`instance` in the binding': 'parameters:\n  album: { example: "{album}" }\ninstance: album\n',
};
const REQUEST_MS = 100;

const idOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 32);

/** The 20 requests of one run. */
function requestsOf(run: number): { readonly line: string; readonly status: number; readonly location?: string }[] {
  const album = `/albums/album${run}`;
  const files = [0, 1, 2].flatMap((file) => {
    const [stored, upload] = [`${album}/files/${idOf(`${run} ${file}`)}`, `${album}/uploads/${idOf(`${run}-${file}`)}`];
    return [
      { line: `HEAD ${stored}`, status: 404 },
      { line: `POST ${album}/uploads`, status: 202, location: upload },
      ...['PATCH', 'PATCH', 'PUT'].map((method) => ({ line: `${method} ${upload}`, status: 202 })),
      { line: `HEAD ${stored}`, status: 200 },
    ];
  });
  return [{ line: 'GET /version', status: 200 }, ...files, { line: `PUT ${album}/index`, status: 201 }];
}

/** A HAR file in which about `width` runs are active at any time. */
function archiveOf(runs: number, width: number): string {
  const entries = Array.from({ length: runs }, (_, run) =>
    requestsOf(run).map(({ line, status, location }, at, { length }) => {
      const [method, path = ''] = line.split(' ');
      const headers = location === undefined ? [] : [{ name: 'Location', value: location }];
      return {
        startedDateTime: new Date(1.7e12 + ((run * length) / width + at) * REQUEST_MS + run).toISOString(),
        time: REQUEST_MS / 2,
        request: { method, url: `http://store.test${path}`, headers: [] },
        response: { status, headers, content: {} },
      };
    }),
  );
  const sorted = entries.flat().sort((one, other) => one.startedDateTime.localeCompare(other.startedDateTime));
  return JSON.stringify({ log: { version: '1.2', entries: sorted } });
}

const counts = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [4, 250, 1000];
const folder = await mkdtemp(join(tmpdir(), 'asdrawn-bench-'));
try {
  const [file, spec, binding] = [join(folder, 'trace.har'), join(folder, 'upload.mmd'), join(folder, 'key.yaml')];
  await writeFile(spec, SPEC);
  for (const [title, text] of Object.entries(BINDINGS))
    for (const width of [1, 10]) {
      await writeFile(binding, text ?? '');
      const args = [
        'dist/asdrawn.js',
        'check',
        spec,
        '--trace',
        file,
        ...(text === undefined ? [] : ['--binding', binding]),
      ];
      const times: string[] = [];
      for (const runs of counts) {
        await writeFile(file, archiveOf(runs, width));
        const { cpuSeconds } = expectVerdict(await measure(args).usage, { requests: runs, violating: 0 });
        times.push(`${runs} runs ${cpuSeconds.toFixed(2)} s`);
      }
      console.log(`${title}, ${width} at a time: ${times.join(', ')}`);
    }
} finally {
  await rm(folder, { recursive: true });
}
