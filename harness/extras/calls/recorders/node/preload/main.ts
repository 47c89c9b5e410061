/** The preload of `--calls`. It runs first in each Node process and worker thread of the command. */
import { existsSync } from 'node:fs';
import { isMainThread, parentPort } from 'node:worker_threads';
import { PLAN_VARIABLE } from '../../protocol.ts';
import { RUNTIME } from '../rewritten.ts';
import type * as children from './children.ts';
import type * as recorder from './start.ts';
import type * as unrecorded from './unrecorded.ts';

declare const require: (path: string) => unknown;

/** Package managers run none of the project's code. */
const PACKAGE_MANAGER = /(?:^|[\\/])(?:npm|npx|pnpm|pnpx|yarn|yarnpkg|corepack)(?:-cli|-[\d.]+)?(?:\.[cm]?js)?$/;
/** If another copy of asdrawn runs inside the command, a second preload is loaded too. */
const LOADED = Symbol.for(RUNTIME);

const isHooksThread = !isMainThread && parentPort === null;

// A process may outlive the recording and its plan. The other modules read the plan, so they are loaded only now.
if (existsSync(process.env[PLAN_VARIABLE] ?? '') && !isHooksThread && !(LOADED in process)) {
  Object.defineProperty(process, LOADED, { value: true });
  if (PACKAGE_MANAGER.test(process.argv[1] ?? '')) (require('./children.ts') as typeof children).followScripts(process);
  else startIfSupported();
}

function startIfSupported(): void {
  const { leaveUnrecorded, refuseOldNode } = require('./unrecorded.ts') as typeof unrecorded;
  // Deno loads the preloads of Node.js, but lacks some of the hooks.
  if ('deno' in process.versions) leaveUnrecorded('code that runs under Deno');
  else if (parseInt(process.versions.node) < 26) refuseOldNode();
  else (require('./start.ts') as typeof recorder).start();
}
