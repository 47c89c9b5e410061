/** Writes what the proxies see of a payment during which one node crashes, with the record of that crash. */
import { faultRecordOf, wireRecordOf, type WireMessage } from '../../../harness/core/trace/index.ts';

export const WIRE_PAYMENT = `sequenceDiagram
Client->>Shop: place
Shop->>Bank: charge
Bank-->>Shop: approved
Shop-->>Client: paid
`;

const STEPS = [
  { from: 'client', to: 'shop', word: 'place' },
  { from: 'shop', to: 'bank', word: 'charge' },
  { from: 'bank', to: 'shop', word: 'approved' },
  { from: 'shop', to: 'client', word: 'paid' },
] as const;

export interface WireStory {
  /** The index of the arrow at which the crash strikes, and the end of it that crashes. */
  readonly trigger: number;
  readonly end: 'from' | 'to';
  /** Whether that message was delivered before the crash, during the outage if its receiver is up, or never. */
  readonly delivery: 'before' | 'during' | 'never';
  /** How often the caller of the crashed node asks again during the outage. */
  readonly resends: number;
  /** Whether it then asks once more, after the restart. */
  readonly isRetried: boolean;
  /** The shop confirms the payment at the end, whatever has happened. */
  readonly isConfirmed?: boolean;
}

const RUNS = ['r100001482', 'r100002482', 'r100003482'] as const;
const RUN_MS = 1000;
export const CRASH_MS = RUN_MS + 100;
const RESTART_MS = CRASH_MS + 300;

/** When a step is read and delivered, and in which attempt of its call. */
type Passage = readonly [step: number, attempt: number, readMs: number, deliveredMs?: number | undefined];

const inTurn = (steps: readonly number[], startMs: number, attemptOf: (step: number) => number = () => 0): Passage[] =>
  steps.map((step, at) => [step, attemptOf(step), startMs + 10 * at, startMs + 10 * at + 2]);

const ALL = [0, 1, 2, 3];

/** The node that crashes. Undefined if that end is the client. */
export const nodeOf = ({ trigger, end }: WireStory): string | undefined =>
  [STEPS[trigger]?.[end]].find((name) => name !== 'client');

function victimPassages(story: WireStory): Passage[] {
  const { trigger, end, delivery, resends, isRetried } = story;
  const call = STEPS.findIndex(({ to }) => to === nodeOf(story));
  const deliveredMs = { before: CRASH_MS - 2, during: end === 'from' ? CRASH_MS + 5 : undefined, never: undefined }[
    delivery
  ];
  // The other node answers what has reached it.
  const next = end === 'from' && deliveredMs !== undefined ? ALL.slice(trigger + 1, trigger + 2) : [];
  const answers = next.map((step): Passage => [step, 0, CRASH_MS + 10, step === 3 ? CRASH_MS + 12 : undefined]);
  const isAnswered = trigger === 3 - call && deliveredMs !== undefined;
  const attempts = Array.from({ length: resends }, (_, at): Passage => [call, at + 1, CRASH_MS + 50 * (at + 1)]);
  const retry = inTurn(ALL.slice(call), RESTART_MS + 10, (step) => (step === 3 && call === 1 ? 0 : 9));
  return [
    ...inTurn(ALL.slice(0, trigger), RUN_MS + 10),
    [trigger, 0, CRASH_MS - 5, deliveredMs],
    ...answers,
    ...(isAnswered ? [] : [...attempts, ...(isRetried ? retry : [])]),
    ...inTurn(story.isConfirmed === true ? [3] : [], RESTART_MS + 100),
  ];
}

function messageOf([step, attempt, readMs, deliveredMs]: Passage, run: number): WireMessage {
  const { from, to, word } = STEPS[step] ?? STEPS[0];
  const connection = 100 * run + 10 * attempt + Math.min(step, 3 - step);
  const id = String(RUNS[run]);
  return { id: readMs, from, to, connection, form: 'text', text: `${word} ${id}\n`, runs: [id], readMs, deliveredMs };
}

/** A run before the crash, the victim's run, and one after the recovery. */
export function faultWireOf(story: WireStory) {
  const runs = [inTurn(ALL, 10), victimPassages(story), inTurn(ALL, 2 * RUN_MS + 10)];
  const messages = runs.flatMap((passages, run) => passages.map((one) => messageOf(one, run)));
  const exitOf = (run: number): string =>
    runs[run]?.some(([step, , , at]) => step === 3 && at !== undefined) ? '0' : '1';
  const cluster = { nodes: { Shop: ['shop'], Bank: ['bank'] }, groups: {} };
  const scenarios = RUNS.map((id, run) => ({
    startMs: RUN_MS * run,
    clients: [{ id, exit: exitOf(run) }],
    isDisturbed: run > 0,
  }));
  // The first message is in line 2.
  const markAt = (ms: number) => ({
    ...{ node: String(nodeOf(story)), detail: '', ms, log: 'wire.json' },
    line: messages.filter(({ readMs }) => readMs < ms).length + 1,
  });
  const faults = faultRecordOf({
    ...cluster,
    events: [
      { ...markAt(CRASH_MS), kind: 'crash' },
      { ...markAt(RESTART_MS), kind: 'restart' },
    ],
    clients: (['before', 'victim', 'after'] as const).map((turn, run) => ({
      ...{ run: String(RUNS[run]), turn, exit: exitOf(run) },
      ms: RUN_MS * run + 900,
    })),
  });
  const wire = wireRecordOf({ ...cluster, originMs: 0, first: 0, scenarios, messages });
  return { files: [wire, faults], messageAt: (line: number | null) => messages[Number(line) - 2] };
}
