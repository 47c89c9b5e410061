// `gate` takes the arrows of a diagram, `== code` and the body of `Desk.handle`. `update` takes another body, and any `rename=OLD:NEW`.
// With `whole`, it prints the diagram and not the changed lines. With `unit`, a further test calls `charge()` itself.
import { join } from 'node:path';
import { afterAll } from '@jest/globals';
import { unifiedDiff } from '../../update/index.ts';
import { datadriven } from '../../../testing/index.ts';
import { applyRemedy, Gate, remediesFor } from '../../../extras/calls/testing/programs/gate.ts';
import { DIAGRAM_FILE, NODE_TEST_FILE, type Files } from '../../../extras/calls/testing/programs/project.ts';
import { ProjectRecorder } from '../../../extras/calls/testing/programs/recorder.ts';

const recorder = new ProjectRecorder();
afterAll(() => recorder.dispose());

const TESTS = `import test from 'node:test';
import { Desk } from './src/app.js';
test('two nights', (t) => new Desk().handle({ nights: [1, 2], price: 9 }, { publish: t.mock.fn(), query: t.mock.fn() }));
test('a voucher', (t) => new Desk().handle({ nights: [1], price: 0 }, { publish: t.mock.fn(), query: t.mock.fn() }));
`;

const UNIT_TEST = `import { till } from './src/parts.js';
test('the till', () => till.charge());
`;

const PARTS = `class Rooms {
  async hold() { await null; }
  async clean() { await null; }
}
class Till {
  async charge() { await null; }
}
class Ledger {
  async enter() { await null; }
  async during(work) { await work(); }
}
export const rooms = new Rooms();
export const till = new Till();
export const ledger = new Ledger();
`;

function codeOf(body: string, renaming = ':'): Files {
  const [old = '', name = ''] = renaming.split(':');
  const files = {
    'package.json': '{ "type": "module" }',
    'src/app.js': `import { rooms, till, ledger } from './parts.js';\nexport class Desk {\n  async handle(stay, bus) {\n${body}\n  }\n}\n`,
    'src/parts.js': PARTS,
    'src/prices.js':
      'export function roundPrice(n) {\n  return n | 0;\n}\nexport function addTax(n) {\n  return n * 2;\n}\n',
    'src/store.js':
      'export async function change(text, driver) {\n  await driver.query(text);\n  if (!driver.isFlaky) return;\n  await driver.query(text);\n}\n',
    'src/web.js': 'export class Page {\n  handle() {}\n}\n',
    [NODE_TEST_FILE]: TESTS,
  };
  return Object.fromEntries(Object.entries(files).map(([file, text]) => [file, text.replaceAll(old, name)]));
}

const changedLines = (before: string, after: string) =>
  unifiedDiff('', before, after)
    .split('\n')
    .filter((line) => /^(?:[-+](?![-+]{2} )| +(?:Desk-|opt|end))/u.test(line));

datadriven(join(import.meta.dirname, 'testdata'), () => {
  let gate = new Gate(recorder);
  const texts = () => gate.read(DIAGRAM_FILE) + gate.read('docs/handle.bindings.yaml');
  return async ({ command, input, args }) => {
    if (command === 'gate') {
      const [arrows, body = ''] = input.split('== code\n');
      gate = new Gate(recorder);
      const files = { ...codeOf(body), [DIAGRAM_FILE]: `\`\`\`mermaid\nsequenceDiagram\n${arrows}\`\`\`\n` };
      return (await gate.init(files)).run.outcome;
    }
    gate.reset();
    const before = texts();
    const code = {
      ...codeOf(input, args.get('rename')),
      ...(args.has('unit') && { [NODE_TEST_FILE]: TESTS + UNIT_TEST }),
    };
    const checked = await gate.check(code);
    const rules = (await remediesFor(checked)).map(({ rule }) => rule);
    return [
      `${checked.run.outcome}, remedies: ${rules.join(', ') || 'none'}`,
      ...(await applyRemedy(checked)),
      ...(args.has('whole') ? gate.read(DIAGRAM_FILE).split('\n').slice(2, -2) : changedLines(before, texts())),
      `then: ${(await gate.check(code)).run.outcome}`,
    ].join('\n');
  };
});
