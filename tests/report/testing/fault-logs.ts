/** Writes the logs of a payment during which one node meets a fault, with the record of that fault. */
import { faultRecordOf, type FaultEvent, type FaultKind } from '../../../harness/core/trace/index.ts';

export const PAYMENT = `sequenceDiagram
Client->>Shop: place(orderId)
Shop->>Bank: charge(orderId)
Bank->>Bank: debit(orderId)
Bank-->>Shop: approved(orderId)
Shop-->>Client: paid(orderId)
`;

/** Each line is `NODE LABEL`, so one node logs each arrow. */
export const LOGGED_ONCE = 'shop place; shop charge; bank debit; shop approved; shop paid'.split('; ');

/** Each line is `NODE LABEL send|recv PEER`, so both nodes log what passes between them. */
export const LOGGED_TWICE = [
  ...['shop place recv client', 'shop charge send bank', 'bank charge recv shop', 'bank debit send bank'],
  ...['bank approved send shop', 'shop approved recv bank', 'shop paid send client'],
];

export interface FaultStory {
  readonly usual: readonly string[];
  /** The lines of the run that meets the fault. */
  readonly victim: readonly string[];
  readonly kind: FaultKind;
  readonly node: string;
  /** The index in `victim` of the line at which the fault strikes, and of the last line before it ends. */
  readonly trigger: number;
  readonly lastBeforeEnd: number;
}

/** The line of a file that a line of the victim's run has become. */
export interface Written {
  readonly source: string;
  readonly line: number;
  readonly text: string;
}

function textOf(step: string, orderId: string, ms: number): string {
  const [node, msg, event, peer] = step.split(' ');
  const time = new Date(Date.UTC(2027, 0, 1) + ms).toISOString();
  return event === undefined
    ? `${time} INFO ${msg} orderId=${orderId}`
    : JSON.stringify({ time, node, event, peer, msg, orderId });
}

/** A run before the fault, the victim's run, and one after the recovery. */
export function faultLogsOf({ usual, victim, kind, node, trigger, lastBeforeEnd }: FaultStory) {
  const all: Written[] = [];
  const countIn = (source: string, lines: readonly Written[]): number =>
    lines.filter((one) => one.source === source).length;
  for (const [run, steps] of [usual, victim, usual].entries())
    for (const step of steps) {
      const source = `${step.replace(/ .*/, '')}.log`;
      all.push({ source, line: countIn(source, all) + 1, text: textOf(step, `r${101 + run}`, 10 * all.length) });
    }
  const lines = all.slice(usual.length, usual.length + victim.length);
  const log = `${node}.log`;
  const ending = { kind: kind === 'crash' ? 'restart' : 'heal', node, detail: '', ms: 400, log } as const;
  const events: FaultEvent[] = [
    {
      kind,
      node,
      detail: 'an arrow',
      ms: 100,
      log: String(lines[trigger]?.source),
      line: Number(lines[trigger]?.line),
    },
    { ...ending, line: countIn(log, all.slice(0, usual.length + lastBeforeEnd + 1)) },
  ];
  const clients = (['before', 'victim', 'after'] as const).map((turn, at) => ({
    run: `r${101 + at}`,
    turn,
    exit: '0',
    ms: 500 * at,
  }));
  const logs = [...Map.groupBy(all, ({ source }) => source)].map(([source, own]) => ({
    source,
    text: own.map(({ text }) => `${text}\n`).join(''),
  }));
  const record = faultRecordOf({ nodes: { Shop: ['shop'], Bank: ['bank'] }, groups: {}, events, clients });
  return { files: [...logs, record], lines };
}
