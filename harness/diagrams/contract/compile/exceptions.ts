import type { BindingContent } from '../binding/binding.ts';
import { eventPattern } from '../patterns/event-pattern.ts';
import { quoted, suggest } from '../patterns/names.ts';
import type { ContractException } from '../types.ts';
import type { MessageSources } from './messages.ts';

/** Compiles the `exceptions` of a binding. See docs/reference/exceptions.md. */
export function compileExceptions(
  { exceptions = {} }: BindingContent,
  sources: MessageSources,
): readonly ContractException[] {
  return Object.entries(exceptions).map(
    ([reason, { after, stop = false, omit = [], repeat = [], ignore = [], fail = [] }]) => {
      const path = ['exceptions', reason];
      if (!stop && omit.length + repeat.length + ignore.length + fail.length === 0)
        sources.findings.atKey(path, {
          code: 'BND700',
          message: `the exception ${quoted(reason)} allows nothing`,
          hint: 'add `stop: true`, `omit`, `repeat`, `ignore` or `fail`',
        });
      return {
        reason,
        after: after.map((event, index) => eventPattern(event, [...path, 'after', index], sources.lifelines, sources)),
        stop,
        omit: messagesAt(omit, [...path, 'omit'], sources),
        repeat: messagesAt(repeat, [...path, 'repeat'], sources),
        ...(ignore.length > 0 && { ignore: messagesAt(ignore, [...path, 'ignore'], sources) }),
        fail,
      };
    },
  );
}

function messagesAt(
  names: readonly string[],
  path: readonly string[],
  { addresses, plans, findings }: MessageSources,
): readonly number[] {
  return names.flatMap((address, index) => {
    const found = addresses.find(address);
    const parts = found === null ? foldedCalls(address, plans) : [];
    if (parts.length > 0) return parts;
    if (found === null)
      findings.atValue([...path, index], {
        code: 'BND121',
        message: `the diagram has no arrow ${quoted(address)}`,
        hint: suggest(address, addresses.all, 'arrows'),
      });
    return (found?.arrows ?? [])
      .flatMap((arrow) => plans[arrow] ?? [])
      .flatMap(({ first, count }) => Array.from({ length: count }, (_, part) => first + part));
  });
}

/**
 * The messages that are parts of a `fold` and have this pattern. An exception can select one part of an arrow in this
 * way.
 */
const foldedCalls = (pattern: string, plans: MessageSources['plans']): readonly number[] =>
  plans.flatMap(({ bound, first, count }) =>
    (bound?.details.fold ?? []).flatMap((part, index) => (part === pattern && index < count ? [first + index] : [])),
  );
