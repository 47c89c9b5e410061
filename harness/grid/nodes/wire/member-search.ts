/** With `roles`, finds the member whose run has the drawn shape, such as the leader. Another may only forward, or refuse. */
import { arrowCountOf } from '../../../sources/wire/index.ts';
import { PLAIN } from '../../schedules.ts';
import { runClient } from '../clients.ts';
import type { Cluster } from '../cluster.ts';
import type { Node } from '../node.ts';
import { peerPortsIn } from '../placeholders.ts';
import { plainSquare } from '../scenarios.ts';
import type { WireRecorder } from './recorder.ts';

export class MemberSearch {
  /** The nodes among which the client's command chooses. None without `roles`. */
  readonly candidates: readonly Node[];
  readonly #cluster: Cluster;
  readonly #recorder: WireRecorder;
  readonly #conforms: () => boolean;
  /** The number of requests in a run of the drawn shape. */
  #usualCount = 0;

  /** `conforms` says whether the last scenario has all arrows, in the drawn order. */
  constructor(cluster: Cluster, recorder: WireRecorder, conforms: () => boolean) {
    const { system } = cluster.setting;
    const asked = peerPortsIn([system.client.command], system).map(({ role }) => role);
    this.candidates = cluster.nodes.filter(({ settings }) => settings.roles !== undefined && asked.includes(settings));
    [this.#cluster, this.#recorder, this.#conforms] = [cluster, recorder, conforms];
  }

  /** Takes the first member whose run conforms, or else the one whose run has most requests. */
  async findFirst(): Promise<void> {
    let best = this.candidates[0];
    for (const node of this.candidates) {
      const count = await this.#probe(node);
      const isDrawn = count > 0 && this.#conforms();
      this.#recorder.dropLast();
      if (isDrawn || count > this.#usualCount) [best, this.#usualCount] = [node, count];
      if (isDrawn) break;
    }
    this.#cluster.askedMember = best;
  }

  /** Whether the member that was asked last still has the role. Its run then stays in the record. */
  async hasStayed(): Promise<boolean> {
    const node = this.#cluster.askedMember;
    if (node === undefined || (await this.#probe(node)) >= this.#usualCount) return true;
    this.#recorder.dropLast();
    return false;
  }

  /** Goes from member to member, since an election may be under way. False if the time is over. */
  async findAgain(): Promise<boolean> {
    const cluster = this.#cluster;
    const deadline = performance.now() + cluster.setting.system.waitMs;
    while (!(await this.hasStayed())) {
      if (performance.now() > deadline) return false;
      cluster.askedMember = this.candidates[Number(cluster.askedMember?.index) % this.candidates.length];
    }
    return true;
  }

  /** The number of requests in the run of one client. It is 0 if the client fails. */
  async #probe(node: Node): Promise<number> {
    const [cluster, recorder] = [this.#cluster, this.#recorder];
    cluster.askedMember = node;
    await recorder.begin(PLAIN, { isDisturbed: false });
    const { exit } = await runClient(cluster, plainSquare({}), 0, 0);
    if (exit !== 0) return 0;
    const count = await this.#count();
    if (this.#usualCount > 0 && count >= this.#usualCount) return count;
    await cluster.rest();
    return this.#count();
  }

  async #count(): Promise<number> {
    await this.#recorder.readAll();
    const facts = this.#recorder.facts();
    return facts.contracts.reduce((sum, contract) => sum + arrowCountOf(contract, facts), 0);
  }
}
