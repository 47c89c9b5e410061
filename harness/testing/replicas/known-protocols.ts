/** Small protocols on a network with random delays and losses. The simulation knows which run has a bug. */
import { Random } from '../generators/random.ts';

type Send = (from: string, to: string, message: string, onReceipt?: () => void, mayBeLost?: boolean) => void;

interface Request {
  readonly send: Send;
  readonly size: number;
  readonly random: Random;
  readonly bug: string | undefined;
}

export interface Protocol {
  readonly sizes: readonly number[];
  /** For each bug, the smallest size at which it shows. */
  readonly bugs: Readonly<Record<string, number>>;
  readonly play: (request: Request) => void;
}

const nodes = (name: string, size: number): string[] => Array.from({ length: size }, (_, at) => `${name}-${at + 1}`);

interface Round {
  readonly hub: string;
  readonly peers: readonly string[];
  readonly messages: readonly [question: string, answer: string];
  readonly needed: number;
  /** This many answers may be lost. */
  readonly spare?: number;
}

/** Asks each peer, and calls `done` on receiving answer number `needed`. */
function gather(
  send: Send,
  { hub, peers, messages: [question, answer], needed, spare = 0 }: Round,
  done: () => void,
): void {
  let received = 0;
  const count = (): void => {
    if (++received === needed) done();
  };
  peers.forEach((peer, at) => {
    send(hub, peer, question, () => {
      send(peer, hub, answer, count, at < spare);
    });
  });
  if (needed === 0) done();
}

function twoPhaseCommit({ send, size, random, bug }: Request): void {
  const cohorts = nodes('cohort', size);
  const refuses = bug === undefined ? random.oneIn(3) : bug === 'ignores a no';
  const votes: string[] = [];
  const abort = (): void => {
    for (const cohort of cohorts) send('Coordinator', cohort, 'Abort');
    send('Coordinator', 'Client', 'Aborted');
  };
  const peers = cohorts.slice(Number(bug === 'forgets a cohort'));
  const commit = (): void => {
    gather(send, { hub: 'Coordinator', peers, messages: ['Commit', 'Ack'], needed: peers.length }, () => {
      send('Coordinator', 'Client', 'Committed');
    });
  };
  const count = (vote: string): void => {
    if (votes.push(vote) !== size - Number(bug === 'commits before the last vote')) return;
    if (refuses && bug === undefined) abort();
    else commit();
  };
  const prepare = (cohort: string, at: number): void => {
    const vote = refuses && at === 0 ? 'Vote no' : 'Vote yes';
    send('Coordinator', cohort, 'Prepare', () => {
      send(cohort, 'Coordinator', vote, () => {
        count(vote);
      });
    });
  };
  send('Client', 'Coordinator', 'Transfer', () => {
    cohorts.forEach(prepare);
  });
}

function replication({ send, size, bug }: Request): void {
  const peers = nodes('follower', size).slice(Number(bug === 'skips a follower'));
  const majority = Math.floor((size + 1) / 2);
  const round: Round = {
    hub: 'Leader',
    peers,
    messages: ['Append', 'Stored'],
    needed: majority - Number(bug === 'one answer too few'),
    spare: peers.length - majority,
  };
  send('Client', 'Leader', 'Write', () => {
    gather(send, round, () => {
      send('Leader', 'Client', 'Written');
    });
  });
}

function paxos({ send, size, bug }: Request): void {
  const majority = Math.floor(size / 2) + 1;
  const round = (messages: Round['messages'], shortBy: string, done: () => void): void => {
    gather(
      send,
      {
        hub: 'Proposer',
        peers: nodes('acceptor', size),
        messages,
        needed: majority - Number(bug === shortBy),
        spare: size - majority,
      },
      done,
    );
  };
  const accept = (): void => {
    round(['Accept', 'Accepted'], 'too few acceptances', () => {
      send('Proposer', 'Learner', 'Chosen');
    });
  };
  send('Client', 'Proposer', 'Propose', () => {
    round(['Prepare', 'Promise'], 'too few promises', accept);
  });
}

function balancer({ send, size, random, bug }: Request): void {
  const first = random.below(size);
  const peers = [first, (first + 1) % size]
    .slice(0, bug === 'asks two workers' ? 2 : 1)
    .map((at) => `worker-${at + 1}`);
  const round: Round = {
    hub: 'Balancer',
    peers,
    messages: ['Forward', 'Image'],
    needed: Number(bug !== 'does not wait'),
  };
  send('Client', 'Balancer', 'Render', () => {
    gather(send, round, () => {
      send('Balancer', 'Client', 'Done');
    });
  });
}

/** By the name of its diagram. */
export const PROTOCOLS: Readonly<Record<string, Protocol>> = {
  'two-phase-commit': {
    sizes: [1, 2, 3, 5],
    bugs: { 'ignores a no': 1, 'commits before the last vote': 2, 'forgets a cohort': 2 },
    play: twoPhaseCommit,
  },
  replication: { sizes: [1, 2, 3, 4, 6], bugs: { 'one answer too few': 1, 'skips a follower': 2 }, play: replication },
  paxos: { sizes: [1, 3, 4, 5], bugs: { 'too few promises': 1, 'too few acceptances': 1 }, play: paxos },
  balancer: { sizes: [1, 2, 5], bugs: { 'does not wait': 1, 'asks two workers': 2 }, play: balancer },
};

/** The plain events of overlapping requests, each sent and received. Only the last request has the bug. */
export function simulate({ play }: Protocol, size: number, bug?: string, requests = 8): object[] {
  const random = new Random(size);
  const events: object[] = [];
  const queue: { readonly time: number; readonly action: () => void }[] = [];
  let now = 0;
  const later = (delay: number, action: () => void): unknown => queue.push({ time: now + delay, action });
  for (let request = 1; request <= requests; request++) {
    const traceId = `request-${request}`;
    const send: Send = (from, to, message, onReceipt, mayBeLost = false) => {
      events.push({ from, to, message, traceId, kind: 'send' });
      if (mayBeLost && random.oneIn(2)) return;
      later(1 + random.below(random.oneIn(3) ? 80 : 10), () => {
        events.push({ from, to, message, traceId, kind: 'receive' });
        onReceipt?.();
      });
    };
    later(random.below(30), () => {
      play({ send, size, random, bug: request === requests ? bug : undefined });
    });
  }
  const takeNext = (): (typeof queue)[number] | undefined => queue.sort((one, other) => other.time - one.time).pop();
  for (let next = takeNext(); next !== undefined; next = takeNext()) {
    now = next.time;
    next.action();
  }
  return events;
}
