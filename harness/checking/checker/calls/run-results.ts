/** Collects the results of the runs that count under the same conditions. */
import type { PathKind } from '../../../diagrams/contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import type { CallNode } from './call-tree.ts';
import type { CheckedRun } from './check-run.ts';
import { emptyRun, siteOf } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { addFact } from './facts.ts';
import { arrowsOfRun, isAllowed, stepOf, undrawnCallsOf } from './paths/taken-paths.ts';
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
    const name = { key: test === undefined ? {} : { test }, run: (this.tests.get(test) ?? 0) + 1 };
    const undrawn = isElsewhere ? [] : undrawnCallsOf(diagram, checked).filter(({ node }) => !draw(node));
    const broken = forbiddenCall(diagram, checked.run) ?? unexpectedCall(diagram, undrawn);
    if (broken !== undefined) this.#addInstance({ ...broken, ...name }, test);
    const reviewed: Reviewed = isElsewhere ? { kind: checked.kind, instance: undefined } : this.#review(checked, gap);
    const path = { test: test ?? NO_TEST, kind: reviewed.kind, isElsewhere, ...arrowsOfRun(diagram, checked) };
    const mayAccept = path.kind === 'stops' || path.kind === 'skips';
    const instance = reviewed.instance && {
      ...reviewed.instance,
      ...name,
      ...(mayAccept && { isAcceptable: true as const }),
    };
    const prefix = diagram.isExample ? reviewed.prefix && { ...reviewed.prefix, ...name } : undefined;
    const counts = instance !== undefined && !(diagram.isExample && isAllowed(diagram.contract, checked, path));
    if (counts) this.#addInstance(instance, test);
    if (!isElsewhere) this.#addFacts(checked, instance ?? prefix);
    if (!isElsewhere && instance === undefined && checked.run.failures.length > 0)
      addFact(builder, { kind: 'stopped', test: test ?? root.start.event.label });
    if (!diagram.isExample) return;
    const site = siteOf(checked.run.calls[0]?.node, 'definition');
    const place = { ...emptyRun('incomplete'), ...name, ...(site && { codeSites: [site] }) };
    const listed = counts && mayAccept ? { ...path, kind: 'differs' as const } : path;
    builder.count('paths', JSON.stringify(listed), {
      ...listed,
      place,
      ...(!counts && { violation: instance, prefix }),
    });
    for (const call of undrawn) {
      const step = stepOf(diagram, call, instance?.outcome === 'conforms' ? instance : place);
      builder.count('undrawnCalls', [call.from, call.to, step.text, step.run.outcome].join(), step);
    }
  }

  #addInstance(instance: InstanceVerdict, test: string | undefined): void {
    this.tests.set(test, instance.run);
    this.builder.addInstance(instance);
    if (instance.outcome === 'conforms') for (const arrow of Object.keys(instance.taken)) this.held.add(Number(arrow));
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
