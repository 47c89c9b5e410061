/** Collects the results of the runs that count under the same conditions. */
import type { PathKind } from '../../../diagrams/contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import type { CallNode } from './call-tree.ts';
import type { CheckedRun } from './check-run.ts';
import { emptyRun, siteOf } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { addFact } from './facts.ts';
import { arrowsOfRun, isAccepted, stepOf, undrawnCallsOf } from './paths/taken-paths.ts';
import { reviewRun } from './review-run.ts';
import { forbiddenCall, unexpectedCall } from './rules.ts';

/** What the other diagrams of the same entry point say about a run. */
export interface Alternatives {
  /** One of them describes it better. */
  readonly isElsewhere: boolean;
  readonly draw: (node: CallNode) => boolean;
}

/** A run with the binding's rules applied. It has no `instance` if it stopped with an undrawn error. */
interface Reviewed {
  readonly kind: PathKind;
  readonly instance: InstanceVerdict | undefined;
  readonly prefix?: InstanceVerdict | undefined;
}

/** The name of the test in the lock if the command runs no test runner. */
const NO_TEST = '(the command)';

export class RunResults {
  readonly builder: ResultBuilder;
  /** The arrows that the conforming runs took, and the number of runs of each test. */
  readonly held = new Set<number>();
  readonly tests = new Map<string | undefined, number>();
  readonly #diagram: CallDiagram;

  constructor(diagram: CallDiagram, listsAll: boolean) {
    this.#diagram = diagram;
    this.builder = new ResultBuilder(listsAll);
  }

  /** Adds a run inside the outermost call `root`. One that takes another path is only listed among the paths. */
  add(checked: CheckedRun, root: CallNode, { isElsewhere, draw }: Alternatives): void {
    const [diagram, { builder }] = [this.#diagram, this];
    const { test, gap } = root.call;
    const arrows = arrowsOfRun(diagram, checked);
    const undrawn = isElsewhere ? [] : undrawnCallsOf(diagram, checked).filter(({ node }) => !draw(node));
    const broken = forbiddenCall(diagram, checked.run) ?? unexpectedCall(diagram, undrawn);
    const { kind, instance, prefix } = isElsewhere ? { ...checked, prefix: undefined } : this.#review(checked, gap);
    const isTolerated = kind === 'stops' || (kind === 'skips' && isAccepted(diagram.contract, arrows));
    const counts = !isElsewhere && instance !== undefined && !(diagram.isExample && isTolerated);
    const run = (this.tests.get(test) ?? 0) + 1;
    const name = { key: test === undefined ? {} : { test }, run };
    const mayAccept = kind === 'stops' || kind === 'skips';
    const named = instance && { ...instance, ...name, ...(mayAccept && { isAcceptable: true as const }) };
    if (counts || broken !== undefined) this.tests.set(test, run);
    if (broken !== undefined) builder.addInstance({ ...broken, ...name });
    if (counts && named !== undefined) builder.addInstance(named);
    if (counts && named?.outcome === 'conforms')
      for (const arrow of Object.keys(named.taken)) this.held.add(Number(arrow));
    if (!isElsewhere) this.#addFacts(checked, named ?? (diagram.isExample ? prefix : undefined));
    if (!isElsewhere && instance === undefined)
      addFact(builder, { kind: 'stopped', test: test ?? root.start.event.label });
    if (!diagram.isExample && (counts || isElsewhere)) return;
    const site = siteOf(checked.run.calls[0]?.node, 'definition');
    const place = { ...emptyRun('conforms'), ...name, ...(site && { codeSites: [site] }) };
    const path = {
      test: test ?? NO_TEST,
      kind: counts && kind !== 'follows' ? 'differs' : kind,
      isElsewhere,
      ...arrows,
    } as const;
    const details = counts
      ? {}
      : { violation: named, prefix: diagram.isExample ? prefix && { ...prefix, ...name } : undefined };
    builder.count('paths', JSON.stringify(path), { ...path, place, ...details });
    for (const call of undrawn) {
      const step = stepOf(
        diagram,
        call,
        kind === 'follows' && named !== undefined ? named : { ...place, outcome: 'incomplete' },
      );
      builder.count('undrawnCalls', [call.from, call.to, step.text, step.run.outcome].join(), step);
    }
  }

  /** A missing `await` is a violation on any path. Going on after an error is a path that the lock can accept. */
  #review(checked: CheckedRun, gap: string | undefined): Reviewed {
    const { kind, instance, prefix } = checked;
    const review = (one: InstanceVerdict | undefined, builder = this.builder): InstanceVerdict =>
      reviewRun(this.#diagram, { ...checked, instance: one }, { gap, builder });
    const asConforming = (one: InstanceVerdict): InstanceVerdict => ({
      ...one,
      outcome: 'conforms',
      violations: [],
      expected: [],
      excerpt: [],
    });
    const isIgnoredError = ({ violations }: InstanceVerdict): boolean => violations[0]?.kind === 'wrong-status';
    // The calls that were open when an error ended the run are no findings.
    if (instance === undefined && gap === undefined)
      return { kind, instance, prefix: prefix && asConforming(review(asConforming(prefix), new ResultBuilder())) };
    const whole = review(instance);
    if (whole.outcome === 'conforms') return { kind, instance: whole };
    if (whole.outcome !== 'violates' || kind === 'differs') return { kind: 'differs', instance: whole };
    if (kind === 'follows') return { kind: isIgnoredError(whole) ? 'skips' : 'differs', instance: whole };
    const rest = this.#diagram.isExample ? review(asConforming(prefix ?? whole), new ResultBuilder()) : undefined;
    if (rest?.outcome === 'violates')
      return isIgnoredError(rest) ? { kind: 'skips', instance: whole } : { kind: 'differs', instance: rest };
    return { kind, instance: whole, prefix: prefix && rest };
  }

  /** `shown` is the part of the run that may count as checked. */
  #addFacts({ run, taken, demands }: CheckedRun, shown: InstanceVerdict | undefined): void {
    const [diagram, { builder }] = [this.#diagram, this];
    for (const [message, demand] of demands)
      if (demand === 'mocked') addFact(builder, { kind: 'mocked', arrow: diagram.arrowOf(message) });
    if (shown === undefined) return;
    for (const [{ node, isOptional, sender }, message] of taken) {
      const { label, span } = node.start.event;
      const arrow = diagram.arrowOf(message);
      if (isOptional && diagram.arrows.get(message)?.kind === 'prose' && span?.protocol === 'other')
        addFact(builder, { kind: 'by-ends', arrow, name: label });
      if (sender !== undefined) addFact(builder, { kind: 'nested', arrow });
    }
    if (run.entry.isFromOutside)
      for (const arrow of Object.keys(shown.taken)) addFact(builder, { kind: 'whole', arrow: Number(arrow) });
  }
}
