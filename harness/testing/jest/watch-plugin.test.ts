import { EventEmitter } from 'node:events';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';

interface Plugin {
  readonly default: new (streams: { stdin: EventEmitter }) => {
    apply: (hooks: Record<'onFileChange' | 'onTestRunComplete', (listener: () => void) => void>) => void;
  };
  readonly noteRunStart: (paths: string[]) => void;
}

// The query gives this test its own copy of the module's state.
const plugin = (await import(new URL('watch-plugin.mjs?test', import.meta.url).href)) as Plugin;
let folder: string;

beforeEach(() => {
  jest.useFakeTimers();
  jest.spyOn(console, 'error').mockImplementation(() => undefined);
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  writeFileSync(join(folder, 'a.mmd'), 'A');
  plugin.noteRunStart([folder]);
});

afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

/** Ends the run, and returns the keys that the plugin presses. */
function endRun(): readonly string[] {
  const keys: string[] = [];
  const stdin = new EventEmitter().on('data', (key: string) => keys.push(key));
  new plugin.default({ stdin }).apply({
    onFileChange: () => undefined,
    onTestRunComplete(listener) {
      listener();
    },
  });
  jest.advanceTimersByTime(0);
  return keys;
}

test('a save during a run starts one more run', () => {
  writeFileSync(join(folder, 'a.mmd'), 'AB');
  expect(endRun()).toEqual(['\r']);
  expect(endRun()).toEqual([]);
});

test('a rename that Jest misses after a run starts one more run', () => {
  const keys = endRun();
  renameSync(join(folder, 'a.mmd'), join(folder, 'b.mmd'));
  jest.advanceTimersByTime(10_000);
  expect(keys).toEqual(['\r']);
});

test("an editor's swap file starts no run", () => {
  writeFileSync(join(folder, '.a.mmd.swp'), '');
  expect(endRun()).toEqual([]);
});
