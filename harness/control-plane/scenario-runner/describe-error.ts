import { fieldAt } from './field-at.ts';
import { asError } from './timeouts.ts';

const STACK_FRAME = /^\s+at (?:.*? \()?(?:async )?(?:file:\/\/)?(.+?:\d+:\d+)\)?$/gm;

/** The message of an error from a system module, with its cause and the first location outside Node and libraries. */
export function describeError(thrown: unknown): string {
  // Not `instanceof Error`: the error may come from another realm, as it does under Jest.
  const [message, cause, stack] = [['message'], ['cause', 'message'], ['stack']].map((path) => {
    const value = fieldAt(thrown, ...path);
    return typeof value === 'string' && value !== '' ? value : undefined;
  });
  const location = [...(stack ?? '').matchAll(STACK_FRAME)]
    .map(([, frame = '']) => frame)
    .find((frame) => !/^node:|node_modules/.test(frame));
  return [
    message ?? (asError(thrown).message || 'an error without a message'),
    cause === undefined ? '' : `: ${cause}`,
    location === undefined ? '' : ` (at ${location})`,
  ].join('');
}
