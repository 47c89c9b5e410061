/** The values that may be the ID of a log's runs, and the changes that choose one. */
import { linesOfEntry } from './entries.ts';
import { chosenFieldIn, keySettings, nameOfKey } from './key-names.ts';
import type { NamedKey } from './phrases.ts';
import { answeredEntryOf, entryWith, isOpen, phrasesIn, shareOf, type LogProposal } from './proposal.ts';
import type { Change, Edit, Entry, Setting } from './trials.ts';

/** `run=41654` chooses the ID that has this value, and `run=none` says that runs have none. */
export const RUN_ID_ANSWER = 'run=';
export const NO_RUN_ID = 'none';
const CANDIDATES_MAX = 4;
const BY_TRACE: Setting = [['instance'], 'traceId'];

/** One of the values of a key. */
export const exampleOf = ({ ids }: NamedKey): string => [...ids].slice(0, 1).join();

/** The key in use, and then the others that some arrow's lines have. */
export function runIdsOf(proposal: LogProposal): readonly NamedKey[] {
  const { key, otherKeys, study, plans } = proposal;
  const further = study.keyedSplits
    .flatMap((split) => split.key ?? [])
    .map((one) => ({ ...one, name: nameOfKey(one, study) }));
  const all = [key ?? [], otherKeys, further].flat().filter((one) => shareOf(one, plans) > 0);
  // An answer names a key by one value, so a later key with that value could not be chosen.
  const isFirst = (one: NamedKey): boolean => all.find(({ ids }) => ids.has(exampleOf(one))) === one;
  return all.filter(isFirst).slice(0, CANDIDATES_MAX);
}

/** Each other key that as many arrows have. Without any key, runs could borrow each other's lines, so that is no offer. */
export function keyChanges(proposal: LogProposal): readonly Change[] {
  const { plans, otherKeys, key: current } = proposal;
  const shareMin = current === undefined ? 0.5 : shareOf(current, plans);
  return otherKeys.filter((key) => shareOf(key, plans) >= shareMin).map((key) => changeTo(key, proposal));
}

/** The change for an answer such as `run=41654`. Undefined for any other text, or if no answered line has that ID. */
export function runIdChangeFor(answer: string, proposal: LogProposal): Change | undefined {
  if (!answer.startsWith(RUN_ID_ANSWER)) return undefined;
  const value = answer.slice(RUN_ID_ANSWER.length);
  const { study, plans, content } = proposal;
  const answered = { ...proposal, plans: plans.filter((plan) => !isOpen(plan)) };
  if (value === NO_RUN_ID) return changeTo(undefined, answered);
  const key = [...runIdsOf(proposal), ...study.keys.all()].find(({ ids }) => ids.has(value));
  const named = key && { ...key, name: chosenFieldIn(content) ?? nameOfKey(key, study) };
  return named && shareOf(named, answered.plans) > 0 ? changeTo(named, answered) : undefined;
}

/** The phrases are written anew, since they capture the key. */
function changeTo(key: NamedKey | undefined, { plans, content, study }: LogProposal): Change {
  // A person's phrase stays, unless another takes no further lines, and their ID.
  const isImproved = (entry: Entry, anew: Entry): boolean =>
    captures(anew, key?.name) && new Set(linesOfEntry(anew, study)).isSubsetOf(new Set(linesOfEntry(entry, study)));
  const withLines = plans.filter(({ statements }) => statements.length > 0);
  const entries: Edit['entries'] = new Map(
    withLines.map(({ step, statements, given }) => {
      const anew = answeredEntryOf(statements, { study, key });
      const own = entryWith(phrasesIn(given));
      const isKept = given.kind === 'line' && !captures(own, chosenFieldIn(content)) && !isImproved(own, anew);
      return [step, isKept ? own : anew];
    }),
  );
  // `check` would find an ID by itself.
  const isFound = key === undefined && study.trials.runIdOf(content, { entries, settings: [] }) !== undefined;
  const settings = [...settingsFor(key, chosenFieldIn(content)), ...(isFound ? [BY_TRACE] : [])];
  const said = key === undefined ? 'runs have no ID' : `each value such as ${exampleOf(key)} is one run`;
  return {
    name: 'instance',
    edit: { entries, settings },
    effect: `${said}, and every phrase is written anew`,
  };
}

const captures = (entry: Entry, name: string | undefined): boolean => JSON.stringify(entry).includes(`{${name}}`);

function settingsFor(key: NamedKey | undefined, field: string | undefined): readonly Setting[] {
  if (field === undefined) return key === undefined ? [] : keySettings(key.name);
  return key === undefined ? keySettings(field).map(([path]) => [path, undefined]) : [];
}
