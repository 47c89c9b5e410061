/** What a node must do before it is ready. */
import { isOpen } from '../../processes/ports.ts';
import type { Cluster } from './cluster.ts';
import { sizeOf } from './log-bytes.ts';
import { fileLog, lastOutput, phraseTest } from './logs.ts';
import type { Node } from './node.ts';
import { FIRST_PORT } from './placeholders.ts';

const RETRY_MS = 100;

export interface Condition {
  readonly isMet: () => boolean | Promise<boolean>;
  /** What the node has failed to do, and the advice, if it takes too long. */
  readonly fault: string;
  readonly hint: string;
  /** Further lines of the advice. */
  readonly details?: () => string;
}

/** What its `ready` says. Call it before the node is launched. */
export function readinessOf(cluster: Cluster, node: Node): Condition {
  const { ready } = node.settings;
  if (ready === undefined) return listening(node, FIRST_PORT);
  return typeof ready === 'string' ? printing(node, ready) : succeeding(cluster, node, ready.command);
}

export const listening = ({ ports }: Node, number: string): Condition => ({
  isMet: () => isOpen(Number(ports.get(number))),
  fault: `did not listen on its {port${number}}`,
  hint: `pass {port${number}} to it; if it has no port, name a phrase that it prints as "ready"`,
});

/** Only what it prints from now on counts. */
const printing = ({ output }: Node, phrase: string): Condition => ({
  isMet: phraseTest(output, phrase, sizeOf(output)),
  fault: `did not print "${phrase}"`,
  hint: 'correct its "ready"',
});

/** The test does not wait for the command, which may hang. */
function succeeding(cluster: Cluster, node: Node, command: string): Condition {
  const output = `${node.output}.ready`;
  let [isReady, nextTryAt] = [false, 0];
  const tryOnce = async (): Promise<void> => {
    nextTryAt = Infinity;
    const { ended, stop } = cluster.launchBeside(node, command, output);
    isReady = (await ended) === 0;
    await stop();
    nextTryAt = performance.now() + RETRY_MS;
  };
  return {
    isMet() {
      // It fails only if the cluster has been stopped, which the next wait reports.
      if (!isReady && performance.now() >= nextTryAt) tryOnce().catch(() => undefined);
      return isReady;
    },
    fault: 'did not pass its "ready" command',
    hint: 'correct that command',
    details: () => lastOutput('the "ready" command', output),
  };
}

/** Other logs may have its alias at once, so that must be known before they are read. */
export function announcing(cluster: Cluster, node: Node): Condition {
  const log = fileLog(node.name, cluster.fileOf(node));
  return {
    isMet: async () => cluster.aliases.learn(node, await log.readNew()),
    fault: `did not log "${node.settings.alias}"`,
    hint: 'correct its "alias"',
  };
}
