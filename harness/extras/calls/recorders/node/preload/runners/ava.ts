/** Follows AVA, which has no public interface for this. */
import { aroundMethod } from '../guard.ts';
import { logResult } from '../run-log.ts';
import { scoped, startSetup } from '../tests.ts';

export const AVA = "AVA's tests";

const RESULTS: Readonly<Record<string, 'passed' | 'failed'>> = {
  'test-passed': 'passed',
  'test-failed': 'failed',
  'hook-failed': 'failed',
};

export interface AvaTest {
  readonly title: string;
  readonly isHook: boolean;
  readonly fn: unknown;
}

export function observeAva(runner: { readonly file: string }): void {
  startSetup(runner.file);
  aroundMethod(AVA, runner, 'emit', (_self, _proceed, [event, change]) => {
    if (event !== 'stateChange') return;
    const { type, title } = change as { type: string; title: string };
    const result = RESULTS[type];
    if (result !== undefined) logResult(result, { name: title, path: runner.file });
  });
}

export function scopedAvaTest({ title, isHook, fn }: AvaTest): unknown {
  return scoped(fn, isHook ? {} : { name: title });
}
