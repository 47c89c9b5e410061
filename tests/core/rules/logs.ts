/** Runs of a small lock service that overlap, and what each sentence says about them. */
import * as fc from 'fast-check';

/** One request. A `last` one ends with `close` in place of `use`. */
interface Request {
  readonly id: number;
  readonly group: string;
  readonly value: number;
  readonly isLast: boolean;
}

/** A message at the server, at a time in milliseconds. */
export interface Step extends Request {
  readonly label: string;
  readonly timeMs: number;
}

/** `SENTENCE` stands for a rule at each place where one may be. */
const DIAGRAM = `sequenceDiagram
  Worker-)Server: ask(id, group, value)
  ASK
  critical SECTION
    Server-)Worker: grant(id)
    alt
      Server-)Worker: use(id)
    else
      Server-)Worker: close(id)
      CLOSE
    end
    Worker-)Server: free(id)
    FREE
  end
`;

const only = (steps: readonly Step[], label: string): Step[] => steps.filter((step) => step.label === label);
const timeOf = (steps: readonly Step[], id: number, label: string): number =>
  Number(only(steps, label).find((step) => step.id === id)?.timeMs);

/** Whether some step is `isWrong` after an earlier one of its group. */
const somePair = (earlier: Step[], later: Step[], isWrong: (one: Step, other: Step) => boolean): boolean =>
  earlier.some((one) =>
    later.some((other) => one.group === other.group && one.timeMs < other.timeMs && isWrong(one, other)),
  );

/** By sentence: its place in the diagram, and whether a log breaks it. */
export const SENTENCES: Readonly<
  Record<string, readonly [place: string, breaks: (steps: readonly Step[]) => boolean]>
> = {
  'one at a time per group': [
    'SECTION',
    (all) =>
      somePair(only(all, 'grant'), only(all, 'grant'), (one, other) => other.timeMs < timeOf(all, one.id, 'free')),
  ],
  'once per group': ['CLOSE', (all) => somePair(only(all, 'close'), only(all, 'close'), () => true)],
  'value never decreases per group': [
    'ASK',
    (all) => somePair(only(all, 'ask'), only(all, 'ask'), (one, other) => other.value < one.value),
  ],
  'value increases per group': [
    'ASK',
    (all) => somePair(only(all, 'ask'), only(all, 'ask'), (one, other) => other.value <= one.value),
  ],
  'within 55 ms of grant': [
    'FREE',
    (all) => only(all, 'free').some(({ id, timeMs }) => timeMs - timeOf(all, id, 'grant') > 55),
  ],
  'no use after this per group': ['CLOSE', (all) => somePair(only(all, 'close'), only(all, 'use'), () => true)],
};

/** The diagram with one sentence. */
export function diagramWith(sentence: string): string {
  const place = SENTENCES[sentence]?.[0];
  const written = place === 'SECTION' ? sentence : `Note over Server: ${sentence}`;
  return DIAGRAM.replace(/ASK|SECTION|CLOSE|FREE/g, (one) => (one === place ? written : ''));
}

const requests = fc.array(
  fc.record({ group: fc.constantFrom('a', 'b', 'c'), value: fc.integer({ min: 8, max: 11 }), isLast: fc.boolean() }),
  { minLength: 2, maxLength: 5 },
);

/** The steps of a few requests, in any order that keeps each request's own. */
export const logs: fc.Arbitrary<Step[]> = fc
  .tuple(requests, fc.array(fc.nat(5), { minLength: 20, maxLength: 20 }))
  .map(([all, turns]) => {
    let queues = all.map((one, at) => stepsOf({ ...one, id: at + 1 }));
    return turns.flatMap((turn, at) => {
      const step = queues[Math.max(0, turn - 2) % queues.length]?.shift();
      queues = queues.filter(({ length }) => length > 0);
      return step === undefined ? [] : { ...step, timeMs: 10 * at };
    });
  });

const stepsOf = (request: Request): Omit<Step, 'timeMs'>[] =>
  ['ask', 'grant', request.isLast ? 'close' : 'use', 'free'].map((label) => ({ ...request, label }));

/** Requests in turn that obey every rule, and that end before the others begin. */
export const earlierSteps = (count: number): Step[] =>
  Array.from({ length: count }, (_, at) => stepsOf({ id: 100 + at, group: `g${at}`, value: 1, isLast: at % 2 === 0 }))
    .flat()
    .map((step, at, all) => ({ ...step, timeMs: at - all.length }));

const START_MS = Date.UTC(2027, 0, 4);
const isSent = ({ label }: Step): boolean => label !== 'ask' && label !== 'free';

function eventOf(step: Step, worker: string, offsetMs: number): object {
  const { id, group, value, label, timeMs } = step;
  const [from, to] = isSent(step) ? ['Server', worker] : [worker, 'Server'];
  const time = new Date(START_MS + timeMs + offsetMs).toISOString();
  return { time, from, to, message: label, id, ...(label === 'ask' && { group, value }) };
}

const linesOf = (events: readonly object[]): string => events.map((event) => `${JSON.stringify(event)}\n`).join('');

/** One log of all messages. */
export const oneLog = (steps: readonly Step[]): string => linesOf(steps.map((step) => eventOf(step, 'Worker', 0)));

/** By node: its sends and receipts. Each request has its own worker, whose clock is wrong. */
export function logsByNode(steps: readonly Step[], skewsMs: readonly number[]): ReadonlyMap<string, string> {
  const endOf = (step: Step, isServer: boolean): object => ({
    ...eventOf(step, `worker-${step.id}`, isServer ? 0 : Number(skewsMs[step.id % skewsMs.length])),
    kind: isSent(step) === isServer ? 'send' : 'receive',
  });
  const ofWorker = (id: number): string =>
    linesOf(steps.filter((step) => step.id === id).map((step) => endOf(step, false)));
  return new Map([
    ['server.jsonl', linesOf(steps.map((step) => endOf(step, true)))],
    ...only(steps, 'ask').map(({ id }) => [`worker-${id}.jsonl`, ofWorker(id)] as const),
  ]);
}
