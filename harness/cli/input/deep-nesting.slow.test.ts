import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { runCli } from '../../testing/cli/warm-cli.ts';

const cwd = mkdtempSync(join(tmpdir(), 'asdrawn-nesting-'));
afterAll(() => {
  rmSync(cwd, { recursive: true });
});

const nested = (opening: string, depth: number, inside: string): string =>
  `${`${opening}\n`.repeat(depth)}${inside}\n${'end\n'.repeat(depth)}`;

const DIAGRAMS = {
  'opt.mmd': `sequenceDiagram\n${nested('opt c', 5000, 'A->>B: m')}`,
  'empty.mmd': `sequenceDiagram\nA->>B: m\n${nested('alt c', 15_000, '')}`,
  'pod.md': `\`\`\`mermaid\nsequenceDiagram\n${nested('loop c', 5000, 'Kubelet->>API server: create Pod')}\`\`\`\n`,
  'par.puml': `@startuml\n${nested('par', 10_000, 'A -> B: m')}@enduml\n`,
};
for (const [name, text] of Object.entries(DIAGRAMS)) writeFileSync(join(cwd, name), text);
writeFileSync(join(cwd, 'shop.log'), '{"from":"A","to":"B","message":"m"}\n');

describe.each(Object.keys(DIAGRAMS))('%s has thousands of nested fragments', (file) => {
  const run = (line: string) => runCli(line.replaceAll('FILE', file).split(' '), { cwd });

  test.each([
    'check FILE --trace shop.log --html r.html --junit r.xml',
    'explain FILE',
    'diff FILE FILE',
    'bind FILE --trace shop.log --out -',
    'update FILE --trace shop.log',
    'validate FILE --trace shop.log',
  ])('%s refuses it', (line) => {
    expect(run(line)).toMatchObject({ status: 2, stderr: expect.stringContaining('CON103') });
  });

  test('parse reads it', () => {
    expect(run('parse FILE --json').status).toBe(0);
  });
});

test.each(['check', 'bind'])('%s counts the fragments around references too', (command) => {
  // Each diagram is within the limit, and refers to the next from its innermost fragment.
  const diagrams = Array.from({ length: 45 }, (_, at) => {
    const inside = at === 44 ? 'A -> B: m' : `ref over A, B: part ${at + 1}`;
    return `@startuml\ntitle part ${at}\n${nested('opt c', 99, inside)}@enduml\n`;
  });
  writeFileSync(join(cwd, 'references.puml'), diagrams.join(''));
  expect(runCli([command, 'references.puml', '--trace', 'shop.log'], { cwd })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('CON103'),
  });
});
