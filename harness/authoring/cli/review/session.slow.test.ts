import { createReadStream, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { readCalls, unitsIn } from '../../../extras/calls/testing/call-shorthand.ts';
import { projectOfTrace } from '../../testing/project-of-trace.ts';
import { readSpans, traceOfSpans } from '../../../sources/span-files/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { loadSpecs } from '../../../cli/input/specs.ts';
import { Session } from './session.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-session-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

async function sessionOf(arrows: readonly string[], binding: string, trace: Trace) {
  const folder = mkdtempSync(join(scratch, 'project-'));
  const paths = [join(folder, 'flow.mmd')];
  writeFileSync(join(folder, 'flow.mmd'), ['sequenceDiagram', ...arrows].join('\n'));
  writeFileSync(join(folder, 'flow.bindings.yaml'), binding);
  const options = { config: false } as const;
  const project = projectOfTrace(trace, paths, options);
  const loaded = await loadSpecs(paths, options);
  const session = new Session({ project, loaded, selects: () => true, warnings: [], isCurrent: true });
  return { session, binding: () => readFileSync(join(folder, 'flow.bindings.yaml'), 'utf8') };
}

/** The labels of the arrows that need review after one answer. */
async function askedAfter(session: Session, arrow: number, value: string) {
  const view = await session.view({ answers: [{ diagram: 0, arrow, value }] });
  if ('error' in view) return view.error;
  return view.review.diagrams[0]!.arrows.filter(({ state }) => state !== 'known').map(({ text }) => text);
}

describe('with function calls', () => {
  const outline = 'test first\n  Desk.checkIn\n    Rooms.assign\n      Desk.confirm';
  const facts = {
    units: unitsIn(outline),
    isBroad: true,
    functions: ['checkIn', 'assign', 'confirm'],
    absent: [],
    gaps: [],
  };
  const trace = { ...readCalls(outline, facts), calls: facts };
  const arrows = ['actor Guest', 'Guest->>Desk: Asks', 'Desk->>Rooms: Finds one', 'Rooms->>Desk: The room'];

  test.each(['assign', 'not a call', '{ unobservable: elsewhere }'])(
    'the reply to "%s" is no new question',
    async (value) => {
      const { session } = await sessionOf(arrows, 'messages: {}\n', trace);
      expect(await askedAfter(session, 1, value)).toEqual(['Asks']);
    },
  );

  test('an answer is saved although its arrow was not listed at first', async () => {
    const { session, binding } = await sessionOf(arrows, 'messages:\n', trace);
    expect(session.saved.review.diagrams[0]!.arrows.map(({ index }) => index)).toEqual([0, 1]);
    const answers = ['checkIn', 'assign', 'confirm'].map((value, arrow) => ({ diagram: 0, arrow, value }));
    await session.write({ answers });
    expect(binding()).toBe('messages:\n  Asks: checkIn\n  Finds one: assign\n  The room: confirm\n');
  });
});

describe('with spans', () => {
  const file = join(import.meta.dirname, '../../../extras/spans/testdata/shop/good.jsonl.gz');
  const reading = readSpans({ name: file, read: () => createReadStream(file) });
  const arrows = ['Shopper->>gateway: POST /checkout', 'orders->>Cards: Charge card', 'Cards->>orders: Accepted'];
  const first = 'messages:\n  Charge card: needs review\n  Accepted: { reply: true }\n';

  test.each(['POST /charges', 'not a call', '{ unobservable: elsewhere }'])(
    'the reply to "%s" is no new question',
    async (value) => {
      const { session } = await sessionOf(arrows, first, traceOfSpans((await reading).value));
      expect(await askedAfter(session, 1, value)).toEqual([]);
    },
  );

  test('a solid reply does not count as a call while its own call needs review', async () => {
    const { session } = await sessionOf(arrows, first, traceOfSpans((await reading).value));
    expect(session.saved.review.diagrams[0]!.calls.drawn).toBe(2);
  });

  test('an operation that was searched for gets the participants that it needs', async () => {
    const { session, binding } = await sessionOf(arrows, first, traceOfSpans((await reading).value));
    const [{ value } = { value: '' }] = session.search('charges');
    await session.write({ answers: [{ diagram: 0, arrow: 1, value }] });
    expect(binding()).toMatch(/Charge card: POST \/charges\n[^]*Cards: payments/u);
  });
});
