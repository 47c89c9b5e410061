/** Reports the arrows that name a function which the code no longer has. */
import { NEEDS_REVIEW } from '../../../diagrams/contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { quote } from '../violations/excerpt.ts';
import { nameArrow } from '../violations/messages.ts';
import type { CallArrow } from './arrows.ts';
import type { CallNode } from './call-tree.ts';
import type { CheckedRun } from './check-run.ts';
import { emptyRun, siteOf } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { foldIdentifier } from './names.ts';
import type { Reading } from './readings.ts';

/** A call that was made where a stale arrow is drawn. */
type Replacement = Reading['first'];

const hasName = ({ call }: CallNode, name: string): boolean => foldIdentifier(call.name ?? '') === foldIdentifier(name);

/** Collects what the tests call in place of each stale name. */
export class StaleNames {
  readonly #diagram: CallDiagram;
  /** By arrow, then by function name. */
  readonly #replacements = new Map<CallArrow | undefined, Map<string, Replacement>>();
  readonly #called = new Set<CallArrow | undefined>();

  constructor(diagram: CallDiagram) {
    this.#diagram = diagram;
    const { participants } = diagram;
    // Without code at either end, the arrow is about something else, such as a browser and its storage.
    for (const arrow of diagram.arrows.values()) {
      const isStale =
        arrow.kind === 'stale' && [arrow.message.from, arrow.message.to].some((end) => participants.isFound(end));
      if (arrow.unsettled === undefined && arrow.kind !== 'unrecorded' && (isStale || arrow.isReplacedBy !== undefined))
        this.#replacements.set(arrow, new Map());
    }
  }

  /** A recorded call outranks the search of the source, which cannot see generated or inherited functions. */
  noteCall(node: CallNode): void {
    for (const { arrow, fit } of this.#diagram.candidatesOf(node))
      if (fit === 'label' && (arrow.absent === undefined || hasName(node, arrow.absent.name))) this.#called.add(arrow);
  }

  /** Whether some call has the name that the arrow gives. */
  isCalled(arrow: CallArrow | undefined): boolean {
    return this.#called.has(arrow);
  }

  observe({ taken, instance }: CheckedRun, test: string | undefined): void {
    if (instance?.outcome !== 'conforms') return;
    for (const [{ node, sender }, message] of taken) {
      const arrow = this.#diagram.arrows.get(message);
      const known = this.#replacements.get(arrow);
      const { name = '' } = node.call;
      const isDrawn = name !== arrow?.absent?.renamedTo && arrow?.names.some((one) => hasName(node, one)) === true;
      if (sender !== undefined && known?.has(name) === false && !isDrawn)
        known.set(name, { node: { ...node, children: [] }, test });
    }
  }

  /**
   * One violation for each stale arrow, whether or not a test reaches it. An entry is stale too if its receiver does not
   * declare the name, and another of its functions makes the calls that are drawn inside.
   */
  violations(readings: readonly Reading[]): InstanceVerdict[] {
    return this.#found(readings).flatMap(({ arrow, replacement, isBinding }) =>
      isBinding ? [] : this.#violation(arrow, replacement),
    );
  }

  /** By arrow: why the binding is stale, although the diagram may still be true. */
  bindings(readings: readonly Reading[]): (readonly [number, string])[] {
    return this.#found(readings).flatMap(({ arrow, replacement, isBinding }) => {
      const { message, drawnName, absent } = arrow;
      const name = absent?.renamedTo ?? replacement?.node.call.name;
      const key = JSON.stringify(this.#diagram.contract.drawn[message.drawn]?.text);
      const line = `${key}: ${message.pattern?.replace(new RegExp(`${drawnName.replaceAll('$', '[$]')}(?=\\(|$)`, 'u'), () => name ?? '')}`;
      const fix = name === undefined ? '' : `; if it is now ${name}, write ${line}`;
      return isBinding
        ? [[message.drawn, `${NEEDS_REVIEW}: the binding names ${drawnName}, which is gone${fix}`] as const]
        : [];
    });
  }

  #found(
    readings: readonly Reading[],
  ): { arrow: CallArrow; replacement: Replacement | undefined; isBinding: boolean }[] {
    return [...this.#diagram.arrows.values()].flatMap((arrow) => {
      const { kind, absent, isReplacedBy, isLocked, message } = arrow;
      const calls = this.#replacements.get(arrow);
      const reading = readings.find(({ entry }) => entry.arrow === arrow);
      const [only, another] = calls?.values() ?? [];
      const replacement =
        calls?.get(absent?.renamedTo ?? '') ?? (another === undefined ? only : undefined) ?? reading?.first;
      if (kind === 'named' && isReplacedBy !== undefined)
        return only === undefined || this.isCalled(arrow) ? [] : { arrow, replacement, isBinding: true };
      if (this.isCalled(arrow) || (calls === undefined && (reading === undefined || kind !== 'named'))) return [];
      // If the receiver is certain and no new call took its place, the call was dropped with its function.
      const mayBeRenamed =
        isLocked && ((only ?? reading) !== undefined || !this.#diagram.participants.isCertain(message.to));
      return {
        arrow,
        replacement,
        isBinding: isReplacedBy !== undefined && (absent?.renamedTo !== undefined || mayBeRenamed),
      };
    });
  }

  /** Its event is the call that replaced the arrow, if that is known. */
  #violation({ message, absent, drawnName }: CallArrow, replacement: Replacement | undefined): InstanceVerdict {
    const { drawn, lifelines } = this.#diagram.contract;
    const { name = drawnName, commit, renamedTo } = absent ?? {};
    const instead = replacement?.node.call.name;
    const similar = [message.to, message.from]
      .flatMap((end) => this.#diagram.participants.unitsOf(end).flatMap(({ functions }) => functions))
      .filter((other) => other !== name && (name.startsWith(other) || other.startsWith(name)))
      .sort((one, other) => Math.abs(one.length - name.length) - Math.abs(other.length - name.length))[0];
    const text = [
      `${nameArrow(drawn, message.drawn)} never happens: `,
      `${absent === undefined ? lifelines[message.to ?? -1]?.label : 'the source'} has no function ${name}`,
      commit === undefined ? '' : ` since commit ${commit}`,
      renamedTo === undefined ? '' : `; it was renamed to ${renamedTo}`,
      renamedTo !== undefined || instead === undefined ? '' : `; the code calls ${instead} here`,
      (renamedTo ?? instead) !== undefined || similar === undefined ? '' : `; it has ${similar}`,
    ].join('');
    const event = replacement === undefined ? null : quote(replacement.node.start);
    const site = siteOf(replacement?.node, 'call') ?? siteOf(replacement?.node, 'definition');
    return {
      ...emptyRun('violates'),
      key: replacement?.test === undefined ? { function: name } : { test: replacement.test },
      violations: [{ kind: 'missing', arrow: message.drawn, event, mustFollow: null, expected: [], text }],
      excerpt: event === null ? [] : [{ event, arrow: null, violating: true }],
      ...(site && { codeSites: [site] }),
    };
  }
}
