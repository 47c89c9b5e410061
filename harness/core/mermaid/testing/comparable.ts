import { hasErrors } from '../../base/diagnostics/index.ts';
import { type Diagram, type Message, walkDiagram, wholeFile } from '../../diagram/index.ts';
import { readMermaid } from '../read-mermaid.ts';
import type { MermaidAnswer, MermaidRecord } from './mermaid.ts';

/**
 * One element as a tuple for comparison: a message's type, ends and text; a block's type and label; or a participant's
 * id, label and type.
 */
type Comparable = readonly (string | number | null)[];

/** The content of a diagram, in a form that both our model and Mermaid's result convert to. */
interface Content {
  readonly title: string;
  readonly participants: readonly Comparable[];
  /** For each participant, the indices of the messages that create and destroy it. */
  readonly lifetimes: readonly Comparable[];
  /** Messages and blocks, in order. */
  readonly records: readonly Comparable[];
  /** Each note and activation includes the number of messages above it. */
  readonly notes: readonly Comparable[];
  readonly bars: readonly Comparable[];
}

/** An intended difference from Mermaid, with the rewrite that applies it to Mermaid's records. */
export interface Deviation {
  readonly name: string;
  readonly reason: string;
  readonly rewrite: (record: MermaidRecord) => readonly MermaidRecord[];
  readonly text: (text: string) => string;
}

/** How our result for a text differs from Mermaid's. */
export type Difference =
  | { readonly kind: 'acceptance'; readonly ours: readonly string[]; readonly theirs: string | null }
  | { readonly kind: 'later Mermaid' }
  | { readonly kind: 'content'; readonly part: keyof Content; readonly ours: unknown; readonly theirs: unknown };

const PARTS: readonly (keyof Content)[] = ['title', 'participants', 'records', 'notes', 'bars', 'lifetimes'];

/**
 * Parses a text and compares it with Mermaid's result, allowing for the given deviations. Returns null if they agree.
 */
export function differenceFrom(
  text: string,
  answer: MermaidAnswer,
  deviations: readonly Deviation[] = DEVIATIONS,
): Difference | null {
  const { value, diagnostics } = readMermaid(text, wholeFile('text.mmd', 'text'));
  const accepted = !hasErrors(diagnostics);
  if (accepted !== answer.ok) {
    if (accepted && diagnostics.some(({ code }) => code === 'MER171')) return { kind: 'later Mermaid' };
    const ours = diagnostics.map(({ line, column, code, message }) => `${line}:${column} ${code} ${message}`);
    return { kind: 'acceptance', ours, theirs: answer.error ?? null };
  }
  if (!accepted) return null;
  const ours = contentOf(value);
  const theirs = contentOfAnswer(answer, deviations);
  for (const part of PARTS) {
    // Mermaid does not report a front matter title with the diagram.
    if (part === 'title' && theirs.title === '' && /^\s*---/mu.test(text)) continue;
    if (JSON.stringify(ours[part]) !== JSON.stringify(theirs[part])) {
      return { kind: 'content', part, ours: ours[part], theirs: theirs[part] };
    }
  }
  return null;
}

const same = (record: MermaidRecord): readonly MermaidRecord[] => [record];
const verbatim = (text: string): string => text;

const NAMED: Readonly<Record<string, string>> = { quot: '"', amp: '&', lt: '<', gt: '>', hearts: '♥', infin: '∞' };

/**
 * The one deviation in what is accepted: we accept the syntax of later Mermaid versions too, and warn where they
 * differ.
 */
export const LATER_MERMAID = {
  name: 'later Mermaid',
  reason:
    'what Mermaid 12 or 13 accepts is accepted (a dash, = or blank before @{, a name that begins with the word link, late front matter), with the warning MER171',
};

/** The deviations in content. Everything else must be equal. */
export const DEVIATIONS: readonly Deviation[] = [
  {
    name: 'both ways',
    reason: '<<->> says two things: a message each way, in either order, which is a par of two operands',
    rewrite: (record) => {
      if (!record.n.startsWith('BIDIRECTIONAL_')) return [record];
      const there = { ...record, n: record.n.slice('BIDIRECTIONAL_'.length) };
      const back = { ...there, ...ends(there.to, there.from) };
      return [{ n: 'PAR_START', msg: '' }, there, { n: 'PAR_AND', msg: '' }, back, { n: 'PAR_END' }];
    },
    text: verbatim,
  },
  {
    name: 'reversed half arrow',
    reason:
      'its head is drawn at the left name, so the message goes from right to left; Mermaid records the names as typed',
    rewrite: (record) => {
      if (!record.n.includes('_REVERSE')) return [record];
      return [
        { ...record, ...ends(record.to, record.from), n: record.n.replace('_ARROW', '').replace('_REVERSE', '') },
      ];
    },
    text: verbatim,
  },
  {
    name: 'entity code',
    reason: 'a name, label or text is what a reader sees: #35; is #; Mermaid leaves the decoding to the browser',
    rewrite: same,
    text: (text) =>
      text.replace(/#(?:(\d+)|(\w+));/g, (whole, point?: string, name?: string) => {
        if (point !== undefined) return Number(point) <= 0x10ffff ? String.fromCodePoint(Number(point)) : whole;
        return NAMED[name ?? ''] ?? whole;
      }),
  },
  {
    name: 'unknown type',
    reason: 'a type that Mermaid does not know is drawn as a plain participant, and is one to us (with a warning)',
    rewrite: same,
    text: verbatim,
  },
];

const KINDS = new Set('participant actor boundary control entity database collections queue'.split(' '));

const ends = (from: string | undefined, to: string | undefined): Pick<MermaidRecord, 'from' | 'to'> => ({
  ...(from === undefined ? {} : { from }),
  ...(to === undefined ? {} : { to }),
});

const isMessage = ({ n, from }: MermaidRecord): boolean => from !== undefined && !/^(?:ACTIVE|NOTE|CENTRAL)/.test(n);

/** Converts Mermaid's result, applying the given deviations. */
function contentOfAnswer(
  { title = '', actors = [], messages = [], created = [], destroyed = [] }: MermaidAnswer,
  deviations: readonly Deviation[],
): Content {
  const read = (text: unknown): string =>
    deviations.reduce((done, { text }) => text(done), typeof text === 'string' ? text : '');
  const known = deviations.some(({ name }) => name === 'unknown type');
  const pieces = messages.map((record) =>
    deviations.reduce<readonly MermaidRecord[]>((done, { rewrite }) => done.flatMap(rewrite), [record]),
  );
  const records = pieces.flat();
  // The number of messages above each of Mermaid's records.
  const above = [0];
  for (const piece of pieces) above.push((above.at(-1) ?? 0) + piece.filter(isMessage).length);
  const touching = (index: number | undefined, fits: (record: MermaidRecord) => boolean): number | null => {
    if (index === undefined) return null;
    const next = messages.findIndex((record, at) => at >= index && isMessage(record));
    const found = messages[next];
    return found !== undefined && fits(found) ? (above[next] ?? null) : null;
  };
  const createdAt = new Map(created);
  const destroyedAt = new Map(destroyed);
  return {
    // Ignore spaces around the title, which entity codes can produce. They are still compared in other texts.
    title: read(title).trim(),
    participants: actors.map(({ id, description, type }) => [
      read(id),
      read(description),
      known && !KINDS.has(type) ? 'participant' : type,
    ]),
    lifetimes: actors.map(({ id }) => [
      touching(createdAt.get(id), ({ to }) => to === id),
      touching(destroyedAt.get(id), ({ from, to }) => from === id || to === id),
    ]),
    records: records
      .filter(({ n }) => !/^(?:ACTIVE|NOTE|CENTRAL|AUTONUMBER)/.test(n))
      .map((record) =>
        isMessage(record)
          ? [record.n, read(record.from), read(record.to), read(record.msg)]
          : [record.n, record.n.endsWith('_END') ? '' : read(record.msg)],
      ),
    ...besides(pieces, above, read),
  };
}

function besides(
  pieces: readonly (readonly MermaidRecord[])[],
  above: readonly number[],
  read: (text: unknown) => string,
): Pick<Content, 'notes' | 'bars'> {
  const placed = pieces.flatMap((piece, index) => piece.map((record) => ({ record, before: above[index] ?? 0 })));
  return {
    notes: placed
      .filter(({ record }) => record.n === 'NOTE')
      .map(({ record: { from, to, msg, placement }, before }) => [
        ['left', 'right', 'over'][placement ?? 2] ?? 'over',
        read(from),
        read(to),
        read(msg),
        before,
      ]),
    bars: placed
      .filter(({ record }) => record.n.startsWith('ACTIVE_'))
      .map(({ record: { n, from }, before }) => [n, read(from), before]),
  };
}

/** Converts our diagram for comparison. */
function contentOf(diagram: Diagram): Content {
  return {
    title: (diagram.title ?? '').trim(),
    participants: diagram.participants.map(({ id, label, kind }) => [id, label, kind]),
    lifetimes: diagram.participants.map(({ createdBy, destroyedBy }) => [createdBy ?? null, destroyedBy ?? null]),
    records: [...recordsOf(diagram)],
    notes: diagram.notes.map(({ participants, text, placement, before }) => [
      placement,
      participants[0] ?? null,
      participants.at(-1) ?? null,
      text,
      before,
    ]),
    bars: diagram.activations.map(({ participant, on, before }) => [
      on ? 'ACTIVE_START' : 'ACTIVE_END',
      participant,
      before,
    ]),
  };
}

/** The record that begins a further operand, by the kind of fragment. */
export const DIVIDERS: Readonly<Record<string, string>> = {
  alt: 'ALT_ELSE',
  par: 'PAR_AND',
  par_over: 'PAR_AND',
  critical: 'CRITICAL_OPTION',
};

function* recordsOf(diagram: Diagram): Generator<Comparable> {
  for (const event of walkDiagram(diagram)) {
    if (event.kind === 'message') {
      yield [nameOf(event.message), event.message.from, event.message.to, event.message.text];
    } else if (event.kind === 'operand') {
      const kind = diagram.fragments[event.inside.fragment]?.kind ?? '';
      yield [event.index === 0 ? `${kind.toUpperCase()}_START` : (DIVIDERS[kind] ?? ''), event.operand.guard];
    } else if (event.kind === 'leave') {
      yield [`${event.fragment.kind.toUpperCase().replace('PAR_OVER', 'PAR')}_END`, ''];
    }
  }
}

function nameOf({ line, head }: Message): string {
  const stem = line === 'solid' ? 'SOLID' : 'DOTTED';
  switch (head) {
    case 'arrow':
      return stem;
    case 'none':
      return `${stem}_OPEN`;
    case 'cross':
      return `${stem}_CROSS`;
    case 'open':
      return `${stem}_POINT`;
    case 'half-top':
    case 'half-bottom':
    case 'stick-top':
    case 'stick-bottom': {
      const [shape, side] = head.toUpperCase().split('-');
      return `${shape === 'HALF' ? 'SOLID' : 'STICK'}_${side ?? ''}${line === 'solid' ? '' : '_DOTTED'}`;
    }
  }
}
