/** Learns what `read` prints for a confirmed run, and for an ID that was never written. */
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { RECOVERY_MS } from '../../../core/trace/index.ts';
import type { Cluster } from '../cluster.ts';
import { newRunId } from '../wire/run-ids.ts';
import { countOf, type Answers, type Target } from './answers.ts';
import type { Calibration } from './types.ts';

export const RETRY_MS = 100;

/** `run` is confirmed, and the system is quiet. Throws `FuzzError` if the command cannot tell the two IDs apart. */
export async function calibrate(
  cluster: Cluster,
  answers: Answers,
  run: string,
): Promise<Omit<Calibration, 'usualArrows'>> {
  const unwritten = await unwrittenCount(cluster, answers);
  const [first] = await countsOnceFound(cluster, answers, { run, unwritten });
  const { count, asked } = answers.totalOf(run);
  const taken = count - asked * unwritten;
  if (first === undefined && taken === 0)
    throw new FuzzError(
      `"read" cannot tell a confirmed run from an ID that was never written: both outputs have the ID ${unwritten} times`,
      'let the client store {run}, also as its value, and let "read" print that value',
    );
  const again = first && (await countAt(answers, first.target, run));
  if (first !== undefined && again !== unwritten) return { unwritten, written: first.count, consumes: false };
  if (cluster.setting.system.read?.eventually !== true)
    throw new FuzzError(
      '"read" found a confirmed run only once',
      'if it consumes what it reads, write it as read: { command: ..., eventually: true }',
    );
  return { unwritten, written: unwritten + taken, consumes: true };
}

async function countAt(answers: Answers, target: Target, run: string): Promise<number | undefined> {
  const answer = await answers.ask(target, run);
  return 'text' in answer ? countOf(run, answer.text) : undefined;
}

/** A read that fails for an absent run would hide each stale answer. */
async function unwrittenCount(cluster: Cluster, answers: Answers): Promise<number> {
  const [run, deadline] = [newRunId(), performance.now() + RECOVERY_MS];
  for (;;) {
    const all = await Promise.all(answers.targets.map((target) => answers.ask(target, run)));
    const [failed] = all.filter((one) => 'failure' in one);
    const [answer] = all.filter((one) => 'text' in one);
    if (answer !== undefined) return countOf(run, answer.text);
    if (performance.now() > deadline)
      throw new FuzzError(
        `"read" ${failed?.failure} for an ID that was never written`,
        `it must end by itself, with exit code 0 also if it finds nothing${failed?.details}`,
      );
    await cluster.wait(RETRY_MS);
  }
}

/** The members that have the run, as soon as one has. None if the time is over. */
async function countsOnceFound(
  cluster: Cluster,
  answers: Answers,
  { run, unwritten }: { readonly run: string; readonly unwritten: number },
): Promise<readonly { readonly target: Target; readonly count: number }[]> {
  const deadline = performance.now() + RECOVERY_MS;
  for (;;) {
    const counts = await Promise.all(
      answers.targets.map(async (target) => ({ target, count: (await countAt(answers, target, run)) ?? unwritten })),
    );
    const found = counts.filter(({ count }) => count !== unwritten);
    const { count, asked } = answers.totalOf(run);
    if (found.length > 0 || count > asked * unwritten || performance.now() > deadline) return found;
    await cluster.wait(RETRY_MS);
  }
}
