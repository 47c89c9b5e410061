/** Reports the arrows that name a function which the source lacks. */
import type { InstanceVerdict } from '../../verdict/index.ts';
import { quote } from '../violations/excerpt.ts';
import { nameArrow } from '../violations/messages.ts';
import type { CallArrow } from './arrows.ts';
import type { CallNode } from './call-tree.ts';
import { siteOf, type CheckedRun } from './check-run.ts';
import type { CallDiagram } from './diagram.ts';

/** A call that was made where a stale arrow is drawn. */
interface Replacement {
  readonly node: CallNode;
  readonly test: string | undefined;
}

/** Collects what the tests call in place of each stale name. */
export class StaleNames {
  readonly #diagram: CallDiagram;
  /** By message, then by function name. */
  readonly #replacements = new Map<number, Map<string, Replacement>>();

  constructor(diagram: CallDiagram) {
    this.#diagram = diagram;
    const { participants } = diagram;
    // Without code at either end, the arrow is about something else, such as a browser and its storage.
    for (const [index, { kind, message }] of diagram.arrows)
      if (kind === 'stale' && (participants.isFound(message.from) || participants.isFound(message.to)))
        this.#replacements.set(index, new Map());
  }

  observe({ taken, instance }: CheckedRun, test: string | undefined): void {
    if (instance?.outcome !== 'conforms') return;
    for (const [{ node, sender }, message] of taken) {
      const known = this.#replacements.get(message);
      const { name } = node.call;
      if (known === undefined || name === undefined || known.has(name) || (sender === undefined && taken.size < 2))
        continue;
      known.set(name, { node: { ...node, children: [] }, test });
    }
  }

  /** One violation for each stale arrow, whether or not a test reaches it. Its event is the call that replaced it. */
  violations(): InstanceVerdict[] {
    return [...this.#replacements].flatMap(([message, calls]) => {
      const arrow = this.#diagram.arrows.get(message);
      const renamed = calls.get(arrow?.absent?.renamedTo ?? '');
      return arrow === undefined
        ? []
        : [this.#violation(arrow, renamed ?? (calls.size === 1 ? [...calls.values()][0] : undefined))];
    });
  }

  #violation({ message, absent }: CallArrow, replacement: Replacement | undefined): InstanceVerdict {
    const { name = '', commit, renamedTo } = absent ?? {};
    const history = commit === undefined ? '' : ` since commit ${commit}`;
    const instead = replacement?.node.call.name;
    const hint =
      instead === undefined
        ? renamedTo === undefined
          ? ''
          : `, which renamed it to ${renamedTo}`
        : `; the code calls ${instead} here`;
    const text = `${nameArrow(this.#diagram.contract.drawn, message.drawn)} never happens: the source has no ${name}${history}${hint}`;
    const event = replacement === undefined ? null : quote(replacement.node.start);
    const site = siteOf(replacement?.node, 'call') ?? siteOf(replacement?.node, 'definition');
    return {
      key: replacement?.test === undefined ? { name } : { test: replacement.test },
      ...{ run: 1, outcome: 'violates', events: 0, expected: [], taken: {} },
      violations: [{ kind: 'missing', arrow: message.drawn, event, mustFollow: null, expected: [], text }],
      excerpt: event === null ? [] : [{ event, arrow: null, violating: true }],
      ...(site && { codeSites: [site] }),
    };
  }
}
