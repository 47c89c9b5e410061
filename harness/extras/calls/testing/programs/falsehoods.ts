/** Compares a diagram with the generated program itself, without the recorder or the checker. */
import type { Diagram, Item, Message } from '../../../../core/diagram/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import type { Program } from './generate.ts';
import { DIAGRAM_FILE, textOf } from './project.ts';
import type { Exit } from './scope.ts';

/** One sentence for each false sender, missing write, and path past an exit. */
export function falsehoodsOf(document: string, program: Program): string[] {
  const [diagram] = readDocument(document, DIAGRAM_FILE).value;
  if (diagram === undefined) return ['nothing is drawn'];
  const calls = diagram.messages.filter(({ line }) => line === 'solid');
  const drawn = new Set(calls.map(nameOf));
  return [
    ...calls.filter((call) => !hasTrueSender(call, program)).map(({ from, text }) => `${from} does not call ${text}`),
    ...program.writes.filter((name) => !drawn.has(fold(name))).map((name) => `the write ${name}() is not drawn`),
    ...program.exits.flatMap((exit) => pathsPast(diagram, exit)),
  ];
}

const fold = (name: string): string => name.replaceAll('_', '').toLowerCase();
const nameOf = ({ text }: Message): string => fold(/(\w+)\(/u.exec(text)?.[1] ?? text);

/** A class must have the call in its code, or run it as a listener. Only the tests and the library call the rest. */
function hasTrueSender(message: Message, { classes, arrows, beforeEntry }: Program): boolean {
  const name = nameOf(message);
  const members = classes.get(message.from ?? '');
  if (members === undefined)
    return name === 'handle' || fold(textOf(beforeEntry.map(({ node }) => node))).includes(`.${name}.bind(`);
  const code = fold(textOf(members.map(({ node }) => node)));
  const asListener = new RegExp(String.raw`${message.from}->>(\w+): ${name}\(`, 'iu').exec(textOf(arrows))?.[1];
  const listeners = fold(textOf((classes.get(asListener ?? '') ?? []).map(({ node }) => node)));
  return code.includes(`.${name}(`) || listeners.includes(`=> this.${name}(`);
}

/** Follows every drawn path. A `break` ends one, and so does a reply of the method that exits. */
function pathsPast({ items: top, messages, fragments }: Diagram, { sender, last, skipped }: Exit): string[] {
  const reached = new Set<string>();
  const afterMessage = (hasExited: boolean, message: Message): boolean => {
    if (message.line === 'dashed') return hasExited && message.from !== sender;
    if (hasExited) reached.add(nameOf(message));
    return hasExited || nameOf(message) === fold(last);
  };
  const after = (hasExited: boolean, item: Item): boolean => {
    if ('message' in item) return messages.slice(item.message, item.message + 1).reduce(afterMessage, hasExited);
    const { kind, operands = [] } = fragments[item.fragment] ?? {};
    const ends = operands.map(({ items }) => items.reduce(after, hasExited));
    return hasExited || (kind !== 'break' && ends.includes(true));
  };
  top.reduce(after, false);
  return skipped.filter((name) => reached.has(fold(name))).map((name) => `${name}() follows the exit after ${last}()`);
}
