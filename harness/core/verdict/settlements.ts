/** Writes the lines that settle blocking notes, and recognizes them in a binding. */
import { groupsOf } from '../base/collections/index.ts';
import type { Contract, DrawnArrow } from '../contract/index.ts';
import { BLOCKING, VALUE, type Blocking, type Line } from './blocking-kinds.ts';
import type { Note } from './findings.ts';
import { subjectOf } from './notes.ts';
import type { Settlement, SpecVerdict } from './types.ts';

const unique = (texts: readonly string[]): string[] => [...new Set(texts)];

const CONFIG_FILE = 'asdrawn.config.yaml';
/** In `accept`, it stands for every subject, and is the subject of a note about the whole diagram. */
const ALL = 'all';

const ROWS: Readonly<Partial<Record<Note['kind'], Blocking>>> = BLOCKING;

/** Undefined unless the note is of a blocking kind. */
export const rowOf = ({ kind }: Note): Blocking | undefined => ROWS[kind];

const subjectsOf = ({ subjects = [] }: Note): readonly string[] => (subjects.length === 0 ? [ALL] : subjects);

/** Whether the binding or the config accepts a note. The lines of the form `entry` keep a note from arising instead. */
export function isSettled(note: Note, contract: Contract): boolean {
  const { written } = contract;
  const { line, narrows } = rowOf(note) ?? {};
  if (narrows !== undefined) return isSettled({ ...note, kind: narrows }, contract) || acceptsCases(note, contract);
  if (line?.form === 'setting' && written?.settings[line.key] === line.value) return true;
  const accepted = [...(written?.accept[note.kind] ?? []), ...declaredSubjects(note, contract)];
  return accepted.includes(ALL) || subjectsOf(note).every((subject) => accepted.includes(subject));
}

function acceptsCases({ kind, cases = [] }: Note, { written }: Contract): boolean {
  const accepted = written?.accept[kind] ?? [];
  return accepted.includes(ALL) || cases.every((one) => accepted.includes(one));
}

/** A crossed arrow, like `mayFail`, says that its message may fail. */
const declaredSubjects = ({ kind }: Note, { written, drawn }: Contract): string[] =>
  kind === 'undrawn-error' ? (written?.fallible ?? []).map((arrow) => subjectOf(drawn[arrow])) : [];

/** A blocking note with its row. */
interface Open extends Blocking {
  readonly note: Note;
}

/** Pasted at once, its lines settle all these notes that offer one. The bindings of the package are not the user's to edit. */
export function settlementOf(notes: readonly Note[], contract: Contract, verdict: SpecVerdict): Settlement | undefined {
  const open = notes.flatMap((note): Open[] => {
    const row = rowOf(note);
    if (row === undefined || note.cases?.length === 0) return [];
    return [{ ...row, note, line: hasRoomFor(row.line, note, contract, verdict) ? row.line : { form: 'accept' } }];
  });
  if (open.length === 0) return undefined;
  const { written, spec, isBindingShipped } = contract;
  return {
    file: isBindingShipped === true ? CONFIG_FILE : (written?.file ?? bindingFileOf(spec.file)),
    ...placeOf(open, contract),
    lines: [...openingLines(open, contract), ...linesOf(open, contract)],
    givesUp: unique(open.map(({ givesUp }) => givesUp)),
  };
}

/**
 * YAML allows each key once. And with a first binding, a placeholder no longer separates runs, and a test of function
 * calls may no longer stop early. `accept` alone changes neither.
 */
function hasRoomFor(line: Line, note: Note, contract: Contract, { isOfCalls }: SpecVerdict): boolean {
  if (line.form === 'accept') return true;
  if (contract.written?.settings[line.key] !== undefined || contract.isBindingShipped === true) return false;
  const hasGuessedKey = contract.key.length > 0 && contract.parameters.some(({ guessed }) => guessed);
  if (contract.binding === null && (isOfCalls === true || hasGuessedKey)) return false;
  return line.form === 'setting' || mayHaveEntry(line, note, contract);
}

/** An entry would take an arrow from the vocabulary of a control plane, and a numbered list has no `messages`. */
function mayHaveEntry({ value }: Extract<Line, { form: 'entry' }>, note: Note, { flow, spec }: Contract): boolean {
  if (spec.dialect === 'steps' || (flow !== undefined && flow.isOfAnyKind !== true)) return false;
  return note.subjects !== undefined && (note.value !== undefined || !value.includes(VALUE));
}

function placeOf(open: readonly Open[], { written, isBindingShipped }: Contract): Pick<Settlement, 'place'> {
  const replacesAccept =
    Object.keys(written?.accept ?? {}).length > 0 && open.some(({ line }) => line.form === 'accept');
  const [name] =
    isBindingShipped === true ? [] : ['scenario', 'diagram'].filter((key) => written?.settings[key] !== undefined);
  const places = [
    ...(name === undefined ? [] : [`below "${name}: ${written?.settings[name]}"`]),
    ...(replacesAccept ? ['in place of its "accept"'] : []),
  ];
  return places.length === 0 ? {} : { place: places.join(', ') };
}

/** The lines with which a new binding says which diagram of a document it is for. */
export function bindingHeaderOf({ written, spec }: Contract): string[] {
  const needsName = written?.file === undefined && !spec.file.endsWith(spec.name);
  return needsName ? ['---', `diagram: ${JSON.stringify(written?.diagram ?? spec.name)}`] : [];
}

/** A new binding keeps the vocabulary. */
function openingLines(open: readonly Open[], contract: Contract): string[] {
  const { binding, flow } = contract;
  const needsVocabulary = binding === null && flow !== undefined && open.some(({ line }) => line.form !== 'accept');
  return [...bindingHeaderOf(contract), ...(needsVocabulary ? ['vocabulary: kubernetes'] : [])];
}

function linesOf(open: readonly Open[], contract: Contract): string[] {
  const keyOf = ({ line }: Open): string => (line.form === 'accept' ? 'accept' : line.key);
  return groupsOf(open, keyOf).map((own) => `${keyOf(own[0])}: ${valueOf(own, contract)}`);
}

/** All these lines have one key. */
function valueOf(open: readonly [Open, ...Open[]], contract: Contract): string {
  const [{ line: first }] = open;
  if (first.form === 'setting') return first.value;
  if (first.form === 'accept') return flowMap(acceptedAfter(open, contract));
  const entries = open.flatMap(({ line, note }) =>
    line.form === 'entry'
      ? subjectsOf(note)
          .flatMap((subject) => (line.key === 'messages' ? addressesOf(subject, contract) : JSON.stringify(subject)))
          .map((name) => [name, line.value.replace(VALUE, () => JSON.stringify(note.value))] as const)
      : [],
  );
  return flowMap(new Map(entries));
}

/** The whole `accept`, with what it has already. */
function acceptedAfter(open: readonly Open[], { written }: Contract): ReadonlyMap<string, string> {
  const all = new Map(Object.entries(written?.accept ?? {}));
  for (const { note } of open)
    all.set(note.kind, unique([...(all.get(note.kind) ?? []), ...(note.cases ?? subjectsOf(note))]));
  const listOf = (subjects: readonly string[]): string =>
    subjects.includes(ALL) ? ALL : `[${subjects.map((one) => JSON.stringify(one)).join(', ')}]`;
  return new Map([...all].map(([kind, subjects]) => [kind, listOf(subjects)]));
}

const flowMap = (entries: ReadonlyMap<string, string>): string =>
  `{ ${[...entries].map(([key, value]) => `${key}: ${value}`).join(', ')} }`;

const addressesOf = (subject: string, { drawn }: Contract): string[] =>
  drawn.filter((arrow) => subjectOf(arrow) === subject).map((arrow) => bindingKeyOf(arrow, drawn));

/** A key of `messages` that selects only this arrow. A label also selects those that begin with it. */
export function bindingKeyOf({ text, line }: DrawnArrow, all: readonly DrawnArrow[]): string {
  const selected = all.filter((one) => one.text.toLowerCase().startsWith(text.toLowerCase()));
  return selected.length === 1 && text.trim() !== '' ? JSON.stringify(text) : `line ${line}`;
}

/** The path of a spec's default binding, or of the variant that `--bindings` selects. */
export const bindingFileOf = (spec: string, variant?: string): string =>
  `${spec.replace(/\.[^./\\]*$/, '')}${variant === undefined ? '' : `.${variant}`}.bindings.yaml`;

/** The words above the lines of a settlement. */
export const settlementHeading = ({ file, place }: Settlement): string =>
  `if that is intended, add to ${file}${place === undefined ? '' : `, ${place}`}`;

/** The settlement of a verdict as one sentence, if it has one, for a report that has no room for a block of lines. */
export function settlementSentences({ settlement }: SpecVerdict): string[] {
  if (settlement === undefined) return [];
  const lines = settlement.lines.map((line) => `\`${line}\``).join(' and ');
  return [`${settlementHeading(settlement)}: ${lines}; then ${settlement.givesUp.join(', and ')}`];
}
