/** Decides which objects each message is about, and which messages have no order. */
import type { ArrowPlan } from '../../../core/contract/compile/arrow-plans.ts';
import { enclosingOperands, type PlacedOperand } from '../../../core/contract/drawn-operands.ts';
import type { Flow, FlowStep, RequestStep } from '../../../core/contract/flow-types.ts';
import { pairsOf } from '../../../core/contract/ordering/order.ts';
import type { Contract } from '../../../core/contract/types.ts';
import { isWithin, timesOf, withLoopsOfRun } from '../vocabulary/index.ts';
import { requestsOf, type ReadArrow } from './arrows.ts';
import type { Request } from './labels.ts';

/** A request with its place in the diagram. */
interface Placed extends Request {
  readonly message: number;
  readonly read: ReadArrow;
  readonly operands: readonly PlacedOperand[];
}

/** The contract with runs that follow an object and what it owns. */
export function withFlow(
  contract: Contract,
  arrows: readonly ReadArrow[],
  plans: readonly ArrowPlan[],
  findings: Partial<Flow>,
): Contract {
  const around = enclosingOperands(contract.fragments ?? []);
  const all = arrows.flatMap((read) =>
    requestsOf(read).flatMap((request, part): Placed[] => {
      const message = plans[read.arrow.index]?.messages[part];
      return message === undefined ? [] : [{ ...request, message, read, operands: around(read.arrow.drawn) }];
    }),
  );
  all.sort((one, other) => one.message - other.message);
  const impossible = arrows.filter(({ is }) => is === 'impossible').map(({ arrow }) => arrow.drawn);
  const steps = contract.messages.map(({ index, drawn }): FlowStep => {
    const placed = all.find(({ message }) => message === index);
    if (placed !== undefined) return stepOf(placed, all);
    return impossible.includes(drawn) ? { objects: 'old', action: 'message', isOptional: true } : { objects: 'old' };
  });
  const ofOtherRuns = all.filter((one) => isInput(one) || !isForAll(one, all)).map(({ message }) => message);
  const { term, uncounted } = withLoopsOfRun(contract, steps, ofOtherRuns);
  return {
    ...contract,
    key: [],
    instance: 'key',
    runs: 'once',
    term,
    unordered: [...contract.unordered, ...unorderedPairs(contract, all)],
    flow: {
      ...findings,
      isOfAnyKind: true,
      isForEachPod: false,
      steps,
      start: startOf(all)?.message,
      uncounted: uncounted.filter((loop) => !isOfOneRun(contract.fragments?.[loop], all)),
    },
  };
}

/** One run has all iterations of its operator's loop, also if that is over Nodes. */
const isOfOneRun = (loop: PlacedOperand['fragment'] | undefined, all: readonly Placed[]): boolean =>
  all
    .filter((one) => loopsOf(one).some(({ fragment }) => fragment === loop))
    .every(
      (one) => isForAll(one, all) && !isInput(one) && loopsOf(one).every(({ operand }) => !/\d/.test(operand.text)),
    );

const isInput = ({ read, verb }: Placed): boolean => read.from.role === 'user' && verb !== 'status';

/** A read or a plain status update does not show which flow it belongs to, so a later arrow is preferred. */
const startOf = (all: readonly Placed[]): Placed | undefined =>
  all.find((one) => isInput(one) || onceOf(one).length > 0) ?? all.find(({ verb }) => verb !== 'get');

const ONCE: Partial<Record<Request['verb'], readonly string[]>> = {
  apply: ['create'],
  bound: ['create', 'delete', 'binding'],
  update: [],
  get: [],
  wait: [],
};

const onceOf = ({ verb, states = [] }: Request): readonly string[] =>
  verb === 'status' ? states.flat() : (ONCE[verb] ?? [verb]);

function stepOf(one: Placed, all: readonly Placed[]): FlowStep {
  const above = all.slice(0, all.indexOf(one));
  const [count = one.count] = loopsOf(one).flatMap(({ operand }) => timesOf(operand.text) ?? []);
  const isCounted = count !== undefined && ['create', 'delete'].includes(one.verb) && !isInput(one);
  return {
    objects: 'old',
    request: requestStepOf(one, all),
    isInput: isInput(one),
    input: above.findLast((other) => isInput(other) && isWithin(one.operands, other.operands))?.message,
    isOptional: one.verb === 'get',
    count: isCounted ? { min: count, max: count, per: 'change' } : undefined,
  };
}

const requestStepOf = (one: Placed, all: readonly Placed[]): RequestStep => ({
  resource: one.kind?.resource,
  once: onceOf(one),
  name: nameOf(one, all),
  qualifiers: one.qualifiers ?? [],
  follows: creationOf(one, all)?.message,
  isForAll: isForAll(one, all),
  isSingle: isSingle(one),
  needsBody: needsBody(one),
  isConditional: one.operands.some(({ fragment }) => fragment.kind !== 'par'),
  isAwaited: one.verb === 'wait',
  isIfNeeded: one.verb === 'apply' && /^(ensur|appl|reconcil|sync|creat|get)/i.test(one.read.text),
});

const FOR_SEVERAL = /\b(each|every|all|per|several|multiple)\b|\(e?s\)/i;

/** Kubernetes' own controllers create as many pods as they are asked for, and a binding may match anything. */
const isSingle = (one: Placed): boolean =>
  ![
    one.isPlural === true,
    one.count !== undefined,
    loopsOf(one).length > 0,
    FOR_SEVERAL.test(one.read.text),
    one.read.from.role === 'component',
    !['create', 'apply', 'delete'].includes(one.verb),
  ].includes(true);

const needsBody = ({ verb, states = [], types = [] }: Request): boolean =>
  states.length + types.length > 0 || verb.endsWith('finalizer');

/** `<name>`, `{i}`, `$name`, `*` and `xxxxx` stand for any text. */
const PLACEHOLDER = /<[^>]*>|\$?\{[^}]*\}|\$\w+|[*"]|\b(x{3,}|[ni](-1)?|name|hash|random|suffix|abc\w*|xyz\w*)\b/gi;

/** The name of the opening object is an example. Only what a child's name adds to it is compared. */
function nameOf({ name = '' }: Placed, [first]: readonly Placed[]): string | undefined {
  const example = first !== undefined && isInput(first) ? (first.name ?? '') : '';
  const own = name.replace(example.replaceAll('"', ''), '').replace(PLACEHOLDER, '').toLowerCase();
  return /[a-z\d]/.test(own) ? own.replace(/^-+|-+$/g, '') : undefined;
}

/**
 * `bind Pod` and `wait for the Job` are about the object that was last created above them. A plain `update status`
 * is about the user's object, even if a child has the same kind.
 */
function creationOf(one: Placed, all: readonly Placed[]): Placed | undefined {
  if (!['binding', 'status', 'wait'].includes(one.verb) || nameOf(one, all) !== undefined) return undefined;
  const creations = all
    .slice(0, all.indexOf(one))
    .filter((other) => other.kind === one.kind && onceOf(other).includes('create'));
  const isNamed = ({ qualifiers = [] }: Placed): boolean =>
    qualifiers.some((word) => one.read.text.includes(` ${word} `));
  const ofUser = one.verb === 'status' ? creations.filter(isInput) : [];
  return creations.findLast(isNamed) ?? [...creations, ...ofUser].at(-1);
}

const loopsOf = ({ operands }: Placed): readonly PlacedOperand[] =>
  operands.filter(({ fragment }) => fragment.kind === 'loop');

/** One controller goes through its loop in turn. If others act in it too, the iterations overlap. */
function isForAll(one: Placed, all: readonly Placed[]): boolean {
  const inLoop = all.filter((other) =>
    loopsOf(other).some(({ operand }) => loopsOf(one).some((own) => own.operand === operand)),
  );
  return inLoop.length > 0 && inLoop.every(({ read }) => read.from === one.read.from);
}

/** The objects of one arrow have no order. A state may be written long before a controller waits for it. */
function unorderedPairs({ messages }: Contract, all: readonly Placed[]): Contract['unordered'] {
  const withReplies = ({ message }: Placed): readonly number[] =>
    messages.filter(({ index, replyOf = index }) => replyOf === message).map(({ index }) => index);
  return all.flatMap((one, at) => {
    const earlier = all.slice(0, at).filter((other) => other.read === one.read || one.verb === 'wait');
    return pairsOf(earlier.flatMap(withReplies), withReplies(one));
  });
}
