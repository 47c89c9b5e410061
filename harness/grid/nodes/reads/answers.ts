/** Asks the members of one cluster for runs, and counts the IDs in what they print. */
import type { Cluster } from '../cluster.ts';
import type { Answer, runRead } from './command.ts';

/** The `read` command as it asks one member. */
export interface Target {
  /** The node whose port it has, or else a participant. */
  readonly member: string;
  /** The place of that node among its participant's, from 1. */
  readonly index: number;
}

/** How often a text has an ID. */
export const countOf = (run: string, text: string): number => text.split(run).length - 1;

export class Answers {
  /** One for each different command. */
  readonly targets: readonly Target[];
  readonly #cluster: Cluster;
  readonly #run: typeof runRead;
  /** By run: how often all answers together have its ID, and how many of them were about it. */
  readonly #totals = new Map<string, { count: number; asked: number }>();

  constructor(cluster: Cluster, run: typeof runRead) {
    const { nodes } = cluster;
    const indexes = [...new Set([1, ...nodes.map(({ index }) => index)])];
    const commands = indexes.map((index) => cluster.readCommand(index, 'r0').replace(/\D+/g, ' ').split(' '));
    const targets = indexes.map((index, at) => {
      const asked = nodes.filter(({ ports }) => [...ports.values()].some((port) => commands[at]?.includes(`${port}`)));
      const [first = nodes[0], second] = asked;
      return { index, member: String(second === undefined ? first?.name : first?.settings.participant) };
    });
    this.targets = targets.filter((one, at) => targets.findIndex(({ member }) => member === one.member) === at);
    [this.#cluster, this.#run] = [cluster, run];
  }

  async ask({ index }: Target, run: string): Promise<Answer> {
    const answer = await this.#run(this.#cluster, this.#cluster.readCommand(index, run));
    if (!('text' in answer)) return answer;
    this.totalOf(run).asked++;
    for (const { id } of this.#cluster.clients) this.totalOf(id).count += countOf(id, answer.text);
    return answer;
  }

  /** A read that consumes may also take the runs that it was not asked for. */
  totalOf(run: string): { count: number; asked: number } {
    return this.#totals.getOrInsert(run, { count: 0, asked: 0 });
  }
}
