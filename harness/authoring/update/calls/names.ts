/** The edit for a function that has a new name. */
import { callsIn, callTreesOf, Resolution } from '../../../extras/calls/checker/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { lockedName } from '../../../extras/calls/lock-entries/index.ts';
import type { Edit } from '../edits/edit.ts';
import { fieldsOf, setFields } from '../edits/entries.ts';
import { isEditable, relabel } from '../edits/labels.ts';
import { isGuardNote } from '../text/guard-notes.ts';
import { Lines } from '../text/lines.ts';
import { hasSameTests, keepsSomeTest } from './renamed-classes.ts';
import { contextOf, type CallEdit, type CallProposer, type CallState } from './state.ts';

const wordOf = (name: string): RegExp => new RegExp(`(?<![\\w$])${RegExp.escape(name)}(?=\\(|$)`, 'u');

/** A label that names a function gets the new name. Otherwise the binding does, and the label stays. */
export const renames: CallProposer = (state) => {
  const { draft, verdict, options } = state;
  const replacements = replacementsIn(verdict);
  return draft.contract.drawn.flatMap((arrow): CallEdit[] => {
    const { index, text } = arrow;
    const { match } = fieldsOf(draft, index);
    const named = typeof match === 'string' ? match : text;
    const absent = options.facts.absent.find(({ name }) => wordOf(name).test(named));
    const stale = absent?.name ?? options.facts.functions.findLast((one) => wordOf(one).test(named));
    if (stale === undefined) return [];
    const renameTo = (name: string): Edit => {
      const rename = (label: string): string => label.replace(wordOf(stale), () => name);
      const change =
        match === undefined && isEditable(state)
          ? { splices: relabel(contextOf(state), index, rename) }
          : { splices: [], rebind: setFields(draft, index, { match: rename(named) }) };
      const splices = [...change.splices, ...renamedInGuards(state, stale, name)];
      return { summary: `rename ${stale} to ${name}`, arrows: [index], ...change, splices };
    };
    if (absent?.renamedTo !== undefined) return [renameTo(absent.renamedTo)];
    const known = replacements.get(index);
    if (known !== undefined) return [{ ...renameTo(known), isConfirmed: keepsSomeTest(state, arrow, [stale, known]) }];
    const guesses = absent === undefined ? [] : unknownNames(state, index);
    return guesses.map((name) => ({ ...renameTo(name), isConfirmed: hasSameTests(state, arrow) }));
  });
};

/** The functions that a locked arrow's sender calls on its receiver, and that neither the diagram nor the lock has. */
function unknownNames({ contract, options, trace }: CallState, index: number): string[] {
  const { arrows, participants } = new Resolution(contract, options.facts);
  const arrow = [...arrows.values()].find(({ drawn, isLocked }) => drawn.index === index && isLocked);
  if (arrow === undefined) return [];
  const known = [contract.drawn.map(lockedName), contract.lock?.entry?.undrawn].join();
  const names = callTreesOf(trace.events)
    .flatMap(callsIn)
    .filter(({ call }) => participants.ownerOf(call) === arrow.message.from)
    .flatMap(({ children }) => children)
    .filter(({ call }) => participants.ownerOf(call) === arrow.message.to)
    .flatMap(({ call }) => call.name ?? []);
  return [...new Set(names)].filter((name) => !wordOf(name).test(known));
}

/** By arrow: the name of the call that the code makes in place of a stale one. */
function replacementsIn({ instances }: SpecVerdict): Map<number | null, string> {
  const stale = instances.flatMap(({ events, violations }) => (events === 0 ? violations.slice(0, 1) : []));
  return new Map(
    stale.flatMap(({ arrow, event }) => {
      const name = event?.attributes?.['code.function.name'];
      return typeof name === 'string' && /^[\w$]+$/u.test(name) ? [[arrow, name] as const] : [];
    }),
  );
}

/** A condition may call the function too. */
function renamedInGuards(state: CallState, stale: string, name: string): Edit['splices'] {
  const { texts, diagram } = state.draft;
  const lines = new Lines(texts.document);
  const notes = diagram.notes.filter(({ at }) => isGuardNote(lines.at(at.line)));
  const guards = [...diagram.fragments.flatMap(({ operands }) => operands), ...notes];
  return (isEditable(state) ? guards : [])
    .filter(({ at }) => at.file === undefined && lines.at(at.line).includes(`${stale}(`))
    .map(({ at: { line } }) => ({
      at: line,
      remove: 1,
      insert: [{ text: lines.at(line).replace(wordOf(stale), () => name), origin: line }],
    }));
}
