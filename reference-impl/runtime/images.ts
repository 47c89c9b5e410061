import { existsSync } from 'node:fs';

/** The program and arguments that a container runs. No shell is involved. */
export interface Image {
  readonly argv: readonly [string, ...string[]];
}

/** Finds an image by name; undefined if the registry has none of that name. */
export type ImageRegistry = (name: string) => Image | undefined;

/**
 * `cat` blocks on a pipe from the runtime. It is cheap, obeys SIGTERM and, unlike `sleep`, exits if the runtime dies.
 */
function waitingProgram(): Image {
  const cat = ['/bin/cat', '/usr/bin/cat'].find((path) => existsSync(path));
  return { argv: cat === undefined ? [process.execPath, '-e', 'process.stdin.resume()'] : [cat] };
}

const pause = waitingProgram();

function exitsWith(code: number): Image {
  return { argv: [process.execPath, '-e', `console.log('exiting with code ${code}'); process.exitCode = ${code}`] };
}

/** Prints a numbered line every second, and ends with the runtime as `cat` does. */
const HELLO =
  "let n = 0; const say = () => console.log('hello', ++n); say(); setInterval(say, 1000).unref(); process.stdin.resume()";

const builtIn: ReadonlyMap<string, Image | undefined> = new Map<string, Image | undefined>([
  ['asdrawn/pause', pause],
  ['asdrawn/hello', { argv: [process.execPath, '-e', HELLO] }],
  // Test images: one succeeds, one crashes, one ignores SIGTERM, and one does not exist.
  ['asdrawn/succeeds', exitsWith(0)],
  ['asdrawn/fails', exitsWith(1)],
  ['asdrawn/stubborn', { argv: [process.execPath, '-e', "process.on('SIGTERM', () => {}); process.stdin.resume()"] }],
  ['asdrawn/missing', undefined],
]);

/**
 * Resolves images without a registry: any name that is not built in runs an idle program. A pod's `command` is ignored,
 * because the API has no authentication.
 */
export const localImages: ImageRegistry = (name) => {
  const repository = withoutTag(name);
  return builtIn.has(repository) ? builtIn.get(repository) : pause;
};

/** A colon before the last slash belongs to the registry's port. */
function withoutTag(name: string): string {
  const bare = name.split('@', 1)[0] ?? name;
  const colon = bare.lastIndexOf(':');
  return colon > bare.lastIndexOf('/') ? bare.slice(0, colon) : bare;
}
