/** Runs small Node programs under a capture. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { startCapture, type CaptureOptions, type CaptureResult } from '../capture/index.ts';
import type { Exchange } from '../exchanges/index.ts';

/** The start of each `.mjs` program. */
const PRELUDE = `import http from 'node:http'; import net from 'node:net'; import { once } from 'node:events'; import { text } from 'node:stream/consumers';
const listen = async (server) => (await once(server.listen(0, '127.0.0.1'), 'listening'), 'http://127.0.0.1:' + server.address().port);
const call = (url, options = {}, body) => new Promise((resolve, reject) => http.request(url, options, (reply) => resolve(text(reply))).on('error', reject).end(body));
`;

export interface Project {
  readonly folder: string;
  readonly remove: () => void;
}

/** Writes files to a temporary package named `shop`, which can use this project's dependencies. Its path has a space. */
export function writeProject(files: Readonly<Record<string, string>>): Project {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn test-'));
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  for (const [name, content] of Object.entries({ 'package.json': '{"name":"@acme/shop"}', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), name.endsWith('.mjs') ? PRELUDE + content : content);
  }
  return {
    folder,
    remove: () => {
      rmSync(folder, { recursive: true });
    },
  };
}

/** Runs the first of the files, and throws if it fails. */
export async function capturedRun(
  files: Readonly<Record<string, string>>,
  { env = {}, ...options }: Partial<CaptureOptions> & { readonly env?: NodeJS.ProcessEnv } = {},
): Promise<CaptureResult & { readonly stdout: string }> {
  const { folder, remove } = writeProject(files);
  const capture = await startCapture({ usesPreload: true, targets: [], ownUrls: [], ...options });
  try {
    const { stdout } = await promisify(execFile)(process.execPath, Object.keys(files).slice(0, 1), {
      cwd: folder,
      env: capture.environment({ PATH: process.env['PATH'], ...env }),
      timeout: 50_000,
    });
    return { ...(await capture.finish()), stdout };
  } finally {
    await capture.dispose();
    remove();
  }
}

/** One line for each exchange, such as `orders -> payments POST /charges 200 (in /checkout)`. */
export function summarize(exchanges: readonly Exchange[]): readonly string[] {
  const pathOf = ({ request: { url } }: Exchange): string => url.replace(/^\w+:\/\/[^/]*/, '');
  return exchanges.map((exchange) => {
    const { caller = '?', callee = '?', request, response, error, parentSpanId } = exchange;
    const cause = exchanges.find(({ spanId }) => spanId === parentSpanId);
    const words = [caller, '->', callee, request.method, pathOf(exchange), response?.status, error];
    return [...words, cause && `(in ${pathOf(cause)})`].filter((word) => word !== undefined).join(' ');
  });
}
