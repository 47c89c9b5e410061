/** The module hooks for a process that has registered hooks of its own. They run in Node's thread for hooks. */
import type { MessagePort } from 'node:worker_threads';
import { toPath } from '../paths.ts';
import { sourceText, type LoadContext, type Loaded } from './loaded-source.ts';
import { isOfInterest, prepare } from './prepare.ts';

let port: MessagePort | undefined;
/** These hooks may be in the chain several times. Only the outermost sees the final code. */
const loading = new Set<string>();

export function initialize(data: MessagePort): void {
  port = data;
}

export async function load(
  url: string,
  context: LoadContext,
  next: (url: string, context: LoadContext) => Promise<Loaded>,
): Promise<Loaded> {
  if (loading.has(url) || !isOfInterest(toPath(url))) return next(url, context);
  loading.add(url);
  const loaded = await next(url, context).finally(() => loading.delete(url));
  const source = sourceText(loaded);
  if (source === undefined) return loaded;
  const { code, module } = prepare(source, toPath(url));
  if (module !== undefined) port?.postMessage(module);
  return { ...loaded, source: code };
}
