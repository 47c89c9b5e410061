/** Generates, draws and runs whole programs. */
import { pick } from '../../../core/base/collections/index.ts';
import { Arrows } from './arrows.ts';
import { drawAll, flatten, runAll, type Block, type Construct } from './block.ts';
import type { Dice } from './dice.ts';
import { FRAGMENTS } from './fragments.ts';
import { CALL, MESSAGES } from './messages.ts';
import { PEERS, type Flag } from './model.ts';
import { REPLICATION } from './replication.ts';
import { Request, type Input, type RequestSetup } from './request.ts';

/** A plain call is three times as likely as each other construct. */
export const CONSTRUCTS = [...MESSAGES, ...FRAGMENTS, ...REPLICATION, CALL, CALL];
/** A body has no branches, so it always sends something, and a wrong branch shows in the log. */
const NESTED = CONSTRUCTS.filter((construct) => !FRAGMENTS.includes(construct));

const WORDS = `Weigh Stamp Wrap Paint Polish Fold Carve Rinse Brew Plant Tune Mend Stack Sift Trim Bake Glaze Knit Drill
  Sand Weld Melt Dye Press Chill Grind Blend Pour Slice Peel Steam Soak Spin Weave Braid Etch Cast Hone Buff Coat`;

export function generateProgram(dice: Dice): Block[] {
  const introduced = new Set<string | undefined>();
  const words = new Set(WORDS.split(/\s+/));
  const some = (constructs: readonly Construct[], countMax: number): Block[] =>
    Array.from({ length: dice.integer(1, countMax) }, () => one(constructs));
  const one = (constructs: readonly Construct[]): Block => {
    const construct = dice.pick(constructs.filter(({ introduces }) => !introduced.has(introduces)));
    if (construct.introduces !== undefined) introduced.add(construct.introduces);
    const word = dice.pick([...words]);
    words.delete(word);
    const body = construct.bodies === undefined ? [] : some(NESTED, 2);
    const otherwise = construct.bodies === 2 ? some(NESTED, 2) : [];
    return { construct, word, body, otherwise, peer: dice.pick(PEERS), limit: dice.integer(3, 6) * 10 };
  };
  return some(CONSTRUCTS, 4);
}

const inputsOf = (blocks: readonly Block[]): readonly (keyof Input)[] => [
  ...new Set(flatten(blocks).flatMap(({ construct }) => construct.needs ?? [])),
];

export function drawProgram(blocks: readonly Block[], flags: readonly Flag[]): string {
  const arrows = new Arrows(flags);
  const lines = [
    'sequenceDiagram',
    `Client->>Hub: Submit(${['jobId', ...inputsOf(blocks)].join(', ')})`,
    ...drawAll(blocks, arrows),
    `Hub-->>Client: ${arrows.label('Finished')}`,
  ];
  return `${lines.join('\n  ')}\n`;
}

export function runProgram(blocks: readonly Block[], setup: RequestSetup): Request {
  const request = new Request(setup);
  request.send('Client', 'Hub', 'Submit', pick(request.input, inputsOf(blocks)));
  runAll(blocks, request);
  if (!request.isOver) request.sendRequired('Hub', 'Client', 'Finished');
  return request;
}
