/** Gives each drawn call one status: checked, or the first reason that applies from a closed list. */
import type { Contract } from '../../../../core/contract/index.ts';
import { callsAmong, type ArrowVerdict, type CallStatus } from '../../../../core/verdict/index.ts';
import type { LayerFact, PartitionResult } from '../../../../core/checker/results/partition-result.ts';
import { layersOf } from '../diagram/layers.ts';

/** The facts of a result, by kind and arrow. */
export class Facts {
  readonly #all: readonly LayerFact[];
  readonly #made: ReadonlySet<number>;

  constructor({ tables: { layers = [], paths = [] } }: PartitionResult) {
    this.#all = layers.map(({ first }) => first);
    this.#made = new Set(paths.flatMap(({ first }) => first.calls));
  }

  /** The facts of a kind, and about an arrow if one is given. */
  of<Kind extends LayerFact['kind']>(kind: Kind, arrow?: number): (LayerFact & { readonly kind: Kind })[] {
    return this.#all
      .filter((fact): fact is LayerFact & { readonly kind: Kind } => fact.kind === kind)
      .filter((fact) => arrow === undefined || ('arrow' in fact && fact.arrow === arrow));
  }

  has(kind: LayerFact['kind'], arrow?: number): boolean {
    return this.of(kind, arrow).length > 0;
  }

  /** Whether some run made the call, even one that does not count. */
  isMade(arrow: number): boolean {
    return this.#made.has(arrow);
  }
}

/** A reason why an arrow consumed no call. `status` is the arrow's status in the verdict. */
interface Reason {
  readonly callStatus: CallStatus;
  readonly status: 'unseen' | 'unobservable';
  readonly textOf: (facts: Facts, arrow: ArrowVerdict) => string | undefined;
}

const reasonOf =
  (kind: 'unsettled' | 'doubtful' | 'unobservable' | 'uncalled'): Reason['textOf'] =>
  (facts, { index }) =>
    facts.of(kind, index)[0]?.reason;

/** Why a route is probably stale, if no test requests it. The order of the tests does not choose the example. */
export function staleRouteText(facts: Facts, { index }: ArrowVerdict): string | undefined {
  const reasons = facts.of('near-route', index).map(({ reason }) => reason);
  return facts.has('called', index) ? undefined : reasons.sort()[0];
}

const textIf =
  (text: string, applies: (facts: Facts, arrow: number) => boolean): Reason['textOf'] =>
  (facts, { index }) =>
    applies(facts, index) ? text : undefined;

/** The reason of an arrow that no test reaches, if nothing more is known. */
const NOT_REACHED = 'no test reaches it';
const NOT_FROM_SENDER = `${NOT_REACHED} through its sender, although tests call its function`;
const CALLED_ELSEWHERE = `${NOT_REACHED} here, although its function is called elsewhere`;

/** Whether a reason adds nothing to "no test reaches this line". */
export const isPlainlyUnreached = (reason = NOT_REACHED): boolean =>
  [NOT_REACHED, NOT_FROM_SENDER, CALLED_ELSEWHERE].includes(reason);

const MOCKED = 'behind a mock in every test';

/** The reason of an arrow that only tests of the inner layers have checked. */
export const LAYERED = 'checked only layer by layer, by tests that begin inside the diagram';

const REASONS: readonly Reason[] = [
  { callStatus: 'needs-review', status: 'unobservable', textOf: reasonOf('unsettled') },
  { callStatus: 'not-recorded', status: 'unseen', textOf: reasonOf('doubtful') },
  { callStatus: 'not-reached', status: 'unseen', textOf: staleRouteText },
  { callStatus: 'not-recorded', status: 'unobservable', textOf: reasonOf('unobservable') },
  {
    callStatus: 'other-sender',
    status: 'unseen',
    textOf: (facts, { index, from }) =>
      facts.of('other-sender', index).map(({ name }) => `made by ${name}, not by ${from}`)[0],
  },
  {
    callStatus: 'not-reached',
    status: 'unseen',
    textOf: textIf('no run that makes it follows this diagram', (facts, arrow) => facts.isMade(arrow)),
  },
  {
    callStatus: 'mocked',
    status: 'unseen',
    textOf: textIf(MOCKED, (facts, arrow) => facts.has('mocked', arrow) && !facts.has('visible', arrow)),
  },
  { callStatus: 'not-reached', status: 'unseen', textOf: reasonOf('uncalled') },
  {
    callStatus: 'not-reached',
    status: 'unseen',
    textOf: textIf(NOT_FROM_SENDER, (facts, arrow) => facts.has('entered', arrow) && !facts.has('visible', arrow)),
  },
  {
    callStatus: 'not-reached',
    status: 'unseen',
    textOf: textIf(CALLED_ELSEWHERE, (facts, arrow) => facts.has('called', arrow)),
  },
  { callStatus: 'not-reached', status: 'unseen', textOf: () => NOT_REACHED },
];

/** The arrows with their reasons. Only the drawn calls keep a `callStatus`. */
export function withStatuses(contract: Contract, facts: Facts, arrows: readonly ArrowVerdict[]): ArrowVerdict[] {
  const layers = [...layersOf(contract).values()];
  const declared = callsAmong(contract, arrows).filter(({ status }) => status === 'unobservable');
  // Dashed prose that fits no call is data.
  const isCall = ({ index, style, callStatus }: ArrowVerdict): boolean =>
    layers.some(({ kind, drawn }) => kind === 'call' && drawn.index === index) &&
    (style !== 'dashed' || callStatus === 'checked' || facts.has('expected', index) || facts.has('unsettled', index));
  return withWaiting(
    contract,
    arrows.map((arrow) => withStatus(facts, arrow)),
  ).map((arrow, at) => {
    const { callStatus, ...plain } = arrow;
    if (declared.some(({ index }) => index === at)) return { ...plain, callStatus: 'unobservable' };
    return isCall(arrow) && callStatus !== undefined ? arrow : withoutDefaultReason(plain);
  });
}

const withoutDefaultReason = ({ reason, ...arrow }: ArrowVerdict): ArrowVerdict =>
  reason === undefined || reason === NOT_REACHED ? arrow : { ...arrow, reason };

function withStatus(facts: Facts, arrow: ArrowVerdict): ArrowVerdict {
  const { index, status, events } = arrow;
  // `update` keeps a missing arrow that has a reason, since a test with a mock says nothing about it.
  if (status === 'violates')
    return {
      ...arrow,
      callStatus: 'checked',
      ...(events === 0 && facts.has('mocked', index) && { reason: 'behind a mock in some tests' }),
    };
  const [rebound] = facts.of('rebound', index);
  if (rebound !== undefined)
    return { ...arrow, callStatus: 'needs-review', status: 'unobservable', reason: rebound.reason };
  if (status === 'conforms')
    return { ...(events > 0 && !facts.has('whole', index) && { reason: LAYERED }), ...arrow, callStatus: 'checked' };
  const [unchecked] = REASONS.flatMap(({ textOf, ...statuses }) =>
    [textOf(facts, arrow) ?? []].flat().map((reason) => ({ ...statuses, reason })),
  );
  return status === 'unseen' ? { ...arrow, ...unchecked } : arrow;
}

/** No run can show the calls and replies that are drawn directly inside an arrow which needs review. */
function withWaiting(contract: Contract, arrows: readonly ArrowVerdict[]): ArrowVerdict[] {
  const all = [...arrows];
  const layers = layersOf(contract);
  for (const { kind, drawn, parent } of layers.values()) {
    const arrow = all[drawn.index];
    const outer = all.find(({ index }) => index === layers.get(parent)?.drawn.index);
    if (arrow === undefined || outer?.callStatus !== 'needs-review' || arrow.events > 0) continue;
    // A known call begins runs of its own, so only its reply waits with it.
    const isOwnRun = kind === 'call' && outer.waitsFor !== undefined;
    if (isOwnRun || arrow.callStatus === 'needs-review' || arrow.status === 'violates') continue;
    const line = outer.waitsFor ?? outer.line;
    all[drawn.index] = {
      ...arrow,
      callStatus: 'needs-review',
      status: 'unobservable',
      reason: `waits for the review of line ${line}`,
      waitsFor: line,
    };
  }
  return all;
}
