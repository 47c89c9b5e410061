/** A program is a list of blocks, which a hub executes for each request of a client. */
import type { Arrows } from './arrows.ts';
import type { Input, Request } from './request.ts';

/** A kind of block: how it is drawn, and what it does. */
export interface Construct {
  readonly name: string;
  /** The number of nested lists of blocks. */
  readonly bodies?: 1 | 2;
  /** The name of a value or participant that it introduces, which no other block of the program may then do. */
  readonly introduces?: string;
  readonly needs?: keyof Input;
  readonly isBatch?: true;
  readonly draw: (block: Block, arrows: Arrows) => string[];
  readonly run: (block: Block, request: Request) => void;
}

export interface Block {
  readonly construct: Construct;
  /** Its labels begin with this word, and those of no other block do. */
  readonly word: string;
  readonly peer: string;
  /** The number in its condition. */
  readonly limit: number;
  readonly body: readonly Block[];
  readonly otherwise: readonly Block[];
}

/** The blocks with all nested ones. */
export const flatten = (blocks: readonly Block[]): Block[] =>
  blocks.flatMap((block) => [block, ...flatten(block.body), ...flatten(block.otherwise)]);

export const drawAll = (blocks: readonly Block[], arrows: Arrows): string[] =>
  blocks.flatMap((block) => block.construct.draw(block, arrows));

export function runAll(blocks: readonly Block[], request: Request): void {
  for (const block of blocks) if (!request.isOver) block.construct.run(block, request);
}
