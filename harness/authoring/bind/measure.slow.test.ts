import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { compileExpression, readBinding, type Binding, type Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { loadSystem, play, readScenario } from '../../control-plane/scenario-runner/index.ts';
import { isDeepRun } from '../../testing/jest/case-count.ts';
import { readTraceText, type Trace } from '../../core/trace/index.ts';
import { firstBinding, guessFor } from './first-binding.ts';
import { sampleOf } from './sample.ts';

/**
 * Measures inferred bindings against the handwritten ones in specs/. An arrow is right if both bindings match the same
 * events for it, within the handwritten binding's `only`. It is covered if the inferred binding matches at least those.
 */
const SPECS = join(import.meta.dirname, '../../../specs');
const TIMEOUT_MS = 60_000;

function read(
  file: string,
  bindingFile: string,
): { readonly diagrams: readonly Diagram[]; readonly bindings: readonly Binding[] } {
  return {
    diagrams: readDocument(readFileSync(join(SPECS, file), 'utf8'), file).value,
    bindings: readBinding(readFileSync(join(SPECS, bindingFile), 'utf8'), bindingFile).value,
  };
}

interface Measure {
  readonly arrows: number;
  readonly right: number;
  readonly covered: number;
  readonly wrong: readonly string[];
}

/** For a control plane, `firstBinding` names the vocabulary. Other systems depend on the search. */
const BINDERS = {
  bind: (diagram: Diagram, trace: Trace): string => firstBinding(diagram, trace).text,
  'the search': (diagram: Diagram, trace: Trace): string => guessFor(diagram, sampleOf(trace)).best.lines.join('\n'),
};

function measure(diagram: Diagram, byHand: Contract, trace: Trace, bind = BINDERS.bind): Measure {
  const text = bind(diagram, trace);
  const guessed = compileContract(diagram, readBinding(text, 'first.bindings.yaml').value).value;
  const scope = byHand.only === undefined ? null : compileExpression(byHand.only);
  const isInScope = trace.events.map(({ event }) => scope === null || 'error' in scope || scope.test(event));
  const [wanted, given] = [eventsOf(byHand, trace, isInScope), eventsOf(guessed, trace, isInScope)];
  const arrows = byHand.drawn.filter(({ index }) => (wanted.get(index)?.size ?? 0) > 0);
  const covers = (index: number): boolean =>
    [...(wanted.get(index) ?? [])].every((event) => given.get(index)?.has(event) === true);
  const right = arrows.filter(({ index }) => covers(index) && given.get(index)?.size === wanted.get(index)?.size);
  return {
    arrows: arrows.length,
    right: right.length,
    covered: arrows.filter(({ index }) => covers(index)).length,
    wrong: arrows.filter((arrow) => !right.includes(arrow)).map(({ line, text: label }) => `line ${line} ${label}`),
  };
}

function eventsOf(
  contract: Contract,
  trace: Trace,
  isInScope: readonly boolean[],
): ReadonlyMap<number, ReadonlySet<number>> {
  const events = new Map<number, Set<number>>();
  for (const [event, arrows] of arrowsOfEvents(contract, trace).entries())
    for (const arrow of isInScope[event] === true ? arrows : [])
      events.set(arrow, (events.get(arrow) ?? new Set()).add(event));
  return events;
}

async function recordReference(): Promise<Trace> {
  const system = await loadSystem(join(SPECS, '../reference-impl/system.ts'));
  const scenario = readScenario(readFileSync(join(SPECS, 'conformance.scenario.json'), 'utf8'));
  if (typeof system === 'string' || typeof scenario === 'string')
    throw new Error('the reference system cannot be played');
  const played = await play(system, scenario);
  if (played.kind === 'failed') throw new Error(played.message);
  return played.trace;
}

describe('arrows that a first binding gets right without help', () => {
  let reference: Trace = { events: [], begun: false, ended: false };
  beforeAll(async () => {
    reference = await recordReference();
  }, TIMEOUT_MS);

  const cases = [
    ['000', 'bind', 'create-pod/diagram.txt', 0, 11],
    // "Delete Pod object" and its reply count as wrong: an erratum maps that DELETE to a PUT as well, which is never inferred.
    ['001 complicate', 'the search', 'k8s-diagram-collection/diagrams.md', 0, 23],
    // The vocabulary takes a label at its word, also where the handwritten binding has an erratum.
    ['001 complicate', 'bind', 'k8s-diagram-collection/diagrams.md', 0, 19],
    ['001 simple', 'bind', 'k8s-diagram-collection/diagrams.md', 1, 11],
  ] as const;
  // Only deep runs include the other cases, which take most of a minute.
  const selected = cases.filter(([name]) => isDeepRun || name === '000');

  test.each(selected)('%s by %s, against the reference system', (name, binder, file, position, rightMin) => {
    const { diagrams, bindings } = read(file, file.replace(/\.[^.]*$/u, '.bindings.yaml'));
    const diagram = diagrams[position];
    if (diagram === undefined) throw new Error(`${file} has no diagram ${position}`);
    const { arrows, right, covered, wrong } = measure(
      diagram,
      compileContract(diagram, bindings).value,
      reference,
      BINDERS[binder],
    );
    process.stdout.write(
      `${name}: ${right} of ${arrows} arrows right, ${covered} covered; not right: ${wrong.join('; ')}\n`,
    );
    expect(right).toBeGreaterThanOrEqual(rightMin);
  });

  test('000, against a system in which all names differ', () => {
    const { diagrams, bindings } = read('create-pod/diagram.txt', 'create-pod/other-names.bindings.yaml');
    const trace = readTraceText(
      readFileSync(join(SPECS, 'create-pod/traces/other-names.ndjson'), 'utf8'),
      'other-names.ndjson',
    ).value;
    const [diagram] = diagrams;
    if (diagram === undefined) throw new Error('nothing is drawn');
    expect(measure(diagram, compileContract(diagram, bindings).value, trace)).toMatchObject({ arrows: 16, right: 16 });
  });
});
