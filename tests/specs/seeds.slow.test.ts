import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { readDocument, type RunVerdict } from '../../harness/index.ts';
import { run, runForVerdict, scratchFiles } from '../../harness/testing/cli/har.ts';

const SEEDS = [
  ['create-pod/diagram.txt', '756e7f29f8a59d511968266c89f72a3bf22abf43d12415aa45c509ab316566be'],
  ['k8s-diagram-collection/diagrams.md', 'd6381a75a0cc2c5f04bddf47192453f89d1a7bde6d5131b2d0dbce681710e522'],
  ['pod-scheduling/steps.md', 'f3f25fbf4dfef7ce2ede1e69fb77e5f7700ca3e9972679d69cade7c636bd5224'],
] as const;

const COPIES = join(import.meta.dirname, 'copies');
const read = (file: string): string => readFileSync(join(COPIES, file), 'utf8');

describe('the reference documents', () => {
  test.each(SEEDS)("%s is unchanged from its author's original, byte for byte", (file, sha256) => {
    const bytes = readFileSync(join(COPIES, file));
    expect(createHash('sha256').update(bytes).digest('hex')).toBe(sha256);
  });

  test.each([
    ['create-pod/diagram.txt', [16], 0],
    ['k8s-diagram-collection/diagrams.md', [33, 16], 0],
    ['pod-scheduling/steps.md', [0], 12],
  ] as const)('%s is read completely, without an error', (file, messages, steps) => {
    const { value, diagnostics } = readDocument(read(file), file);
    expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect(value.map((diagram) => diagram.messages.length)).toEqual(messages);
    expect(value.reduce((sum, diagram) => sum + diagram.steps.length, 0)).toBe(steps);
  });

  test('diagram 000 and the simple diagram have the same senders, receivers and line styles, apart from names', () => {
    const [drawn] = readDocument(read('create-pod/diagram.txt'), 'diagram.txt').value;
    const simple = readDocument(read('k8s-diagram-collection/diagrams.md'), 'diagrams.md').value[1];
    const shape = (diagram = drawn): string[] => {
      const order = diagram?.participants.map(({ id }) => id) ?? [];
      return (diagram?.messages ?? []).map(
        ({ from, to, line }) => `${order.indexOf(from ?? '')} ${line} ${order.indexOf(to ?? '')}`,
      );
    };
    expect(shape(drawn)).toHaveLength(16);
    expect(shape(simple)).toEqual(shape(drawn));
  });
});

describe('the reference documents under their original names', () => {
  const FOLDER = 'docs/examples/kubernetes-documents';
  const file = scratchFiles();
  const play = (trace: string, mutants: readonly string[]) => {
    const scenario = {
      ...(JSON.parse(readFileSync('specs/deployment.scenario.json', 'utf8')) as object),
      start: { mutants },
    };
    const flags = ['--scenario', file('scenario.json', JSON.stringify(scenario)), '--save-trace', file(trace)];
    return run('conformance', '--system', 'reference-impl/simulation/index.ts', ...flags);
  };
  const outcomes = async (path: string, trace: string) => {
    const { output } = await runForVerdict('check', path, '--trace', file(trace), '--json');
    // Standard error follows, with the bindings that the copies borrow.
    const json = output.replace(/^.* is a copy of a diagram in the package, .*$/gm, '');
    return (JSON.parse(json) as RunVerdict).specs.map(({ outcome }) => outcome);
  };
  beforeAll(async () => {
    await play('good.ndjson', []);
    await play('bad.ndjson', ['reply-before-write']);
  }, 60_000);

  test('are the same bytes', () => {
    const hashOf = (name: string) =>
      createHash('sha256')
        .update(readFileSync(join(FOLDER, name)))
        .digest('hex');
    expect(readdirSync(FOLDER).sort().map(hashOf)).toEqual(SEEDS.map(([, sha256]) => sha256));
  });

  test('have four flows, which the reference follows', async () => {
    const { code, output } = await run('validate', FOLDER, '--trace', file('good.ndjson'));
    expect([code, output.match(/events found/g)?.length]).toEqual([0, 4]);
    expect(await outcomes(FOLDER, 'good.ndjson')).toEqual(Array(4).fill('conforms'));
  });

  test('catch a reply that precedes its write', async () => {
    expect((await outcomes(FOLDER, 'bad.ndjson')).slice(0, 3)).toEqual(Array(3).fill('violates'));
  });

  test.each(['good.ndjson', 'bad.ndjson'])('get the same verdicts alone as together, for %s', async (trace) => {
    const alone: string[] = [];
    for (const name of readdirSync(FOLDER).sort()) alone.push(...(await outcomes(join(FOLDER, name), trace)));
    expect(alone).toEqual(await outcomes(FOLDER, trace));
  });
});
