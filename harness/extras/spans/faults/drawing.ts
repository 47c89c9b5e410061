/** What a diagram says about the failure of a call: what depends on it, and which branches handle it. */
import { anyWordOf, DRAWN } from '../../../core/base/words/index.ts';
import { messagesIn, type Contract, type ContractMessage, type StatusRule } from '../../../core/contract/index.ts';

/** One branch of a fragment, with the messages directly inside it. */
export interface Branch {
  readonly fragment: number;
  readonly kind: string;
  readonly text: string;
  readonly messages: readonly ContractMessage[];
}

const FAILURE_WORDS = anyWordOf(DRAWN.outage, DRAWN.silence, 'down|fallback');
const REFUSAL_WORDS = anyWordOf(DRAWN.refusal, DRAWN.cancellation, DRAWN.shortage, 'not?|roll ?back|compensat\\w*');
const OPTIONAL_WORDS = /\b(?:best[ -]effort|fire[ -]and[ -]forget)\b/iu;
/** `DEADLINE_EXCEEDED`, `INTERNAL` and `UNAVAILABLE`. */
const GRPC_FAILURES = [4, 13, 14];
const CHOICES = ['alt', 'opt', 'break', 'critical'];

export class Drawing {
  readonly contract: Contract;
  /** The contract without `entryStatus`, which would exclude the requests that a fault made fail. */
  readonly unscoped: Contract;
  /** The messages that can occur, in diagram order. */
  readonly messages: readonly ContractMessage[];
  /** The calls that can be faulted. */
  readonly calls: readonly ContractMessage[];
  readonly #branches: readonly Branch[];
  /** By arrow: the branches around it, innermost first. */
  readonly #around = new Map<number, readonly Branch[]>();

  constructor(contract: Contract) {
    const { entryStatus, ...unscoped } = contract;
    this.contract = contract;
    this.unscoped = entryStatus === undefined ? contract : unscoped;
    this.messages = [...new Set(messagesIn(contract.term))].flatMap((index) => contract.messages[index] ?? []);
    const { fragments = [] } = contract;
    const branches = fragments.map(({ kind, operands }, fragment) =>
      operands.map(({ text, arrows }) => {
        return { fragment, kind, text, messages: this.messages.filter(({ drawn }) => arrows.includes(drawn)) };
      }),
    );
    const outward = (branch: Branch | undefined): Branch[] => {
      const outer = fragments[branch?.fragment ?? -1]?.outer;
      return branch === undefined ? [] : [branch, ...outward(branches[outer?.fragment ?? -1]?.[outer?.operand ?? -1])];
    };
    this.#branches = branches.flat();
    for (const branch of this.#branches)
      for (const { drawn } of branch.messages) this.#around.set(drawn, outward(branch));
    this.calls = this.#findCalls();
  }

  /** Leaves out the actions of people, and the entry request that the whole diagram handles. */
  #findCalls(): readonly ContractMessage[] {
    const requests = this.messages.filter(
      (one) => one.kind !== 'reply' && one.from !== one.to && one.from !== null && !this.#isSolidReply(one),
    );
    const own = requests.filter(({ from }) => from === requests[0]?.from);
    return requests.filter((one) => !this.isByActor(one) && (own.length > 1 || one !== own[0]));
  }

  isByActor({ from }: ContractMessage): boolean {
    return this.contract.lifelines[from ?? -1]?.isActor === true;
  }

  nameOf(lifeline: number | null): string {
    return this.contract.lifelines[lifeline ?? -1]?.label ?? '';
  }

  /** Names an arrow in a message: `"POST /charges" (line 14)`. */
  quote(message: ContractMessage): string {
    const arrow = this.contract.drawn[message.drawn];
    return `"${arrow?.text ?? ''}" (line ${arrow?.line ?? 0})`;
  }

  repliesTo(call: ContractMessage): readonly ContractMessage[] {
    return this.messages.filter(
      ({ replyOf, match }) => replyOf === call.index || match.orReply?.calls?.includes(call.index) === true,
    );
  }

  isInside({ drawn }: ContractMessage, branch: Branch): boolean {
    return this.#around.get(drawn)?.includes(branch) === true;
  }

  /** Whether the message is drawn in the same fragment as `branch`, but in a different branch. */
  isBeside(message: ContractMessage, branch: Branch): boolean {
    return this.#branchesAround(message).some((one) => one.fragment === branch.fragment && one !== branch);
  }

  isInLoop(message: ContractMessage): boolean {
    return this.#branchesAround(message).some(({ kind }) => kind === 'loop');
  }

  /** Whether the message is sent once to each member of its receiver. */
  isFannedOut(message: ContractMessage): boolean {
    const { fanOuts = [] } = this.contract;
    const around = this.#branchesAround(message).map(({ fragment }) => fragment);
    return fanOuts.some(({ fragment, lifeline }) => lifeline === message.to && around.includes(fragment));
  }

  shareLoop(one: ContractMessage, other: ContractMessage): boolean {
    return this.#branchesAround(one).some((branch) => branch.kind === 'loop' && this.isInside(other, branch));
  }

  /** Whether `later` is drawn below `earlier` on one path, and not in parallel with it. */
  follows(later: ContractMessage, earlier: ContractMessage): boolean {
    const leaves = (branch: Branch): boolean =>
      this.isBeside(later, branch) || (branch.kind === 'break' && !this.isInside(later, branch));
    return (
      later.index > earlier.index &&
      !this.#branchesAround(earlier).some(leaves) &&
      !this.contract.unordered.some(([first, second]) => first === earlier.index && second === later.index)
    );
  }

  /** Whether the sender is drawn as not caring about the result. */
  isOneWay(call: ContractMessage): boolean {
    return call.oneWay === true || (call.kind === 'send' && this.contract.unawaited === 'allow');
  }

  /** Whether the arrow or a fragment around it is labelled as best effort. */
  isBestEffort(call: ContractMessage): boolean {
    return [this.#textOf(call), ...this.#branchesAround(call).map(({ text }) => text)].some((text) =>
      OPTIONAL_WORDS.test(text),
    );
  }

  /** Whether this reply arrow stands for a failure of its call. A declined request, such as 404, is not a failure. */
  isFailureReply(reply: ContractMessage): boolean {
    const { status, httpStatus } = reply.match;
    if (status !== undefined && status.kind !== 'error') return namesFailureStatus(status);
    if (status === undefined && httpStatus !== undefined) return httpStatus >= 500;
    return FAILURE_WORDS.test(this.#textOf(reply));
  }

  /** Whether the message is drawn in a branch for any error, including a refusal. */
  isOnErrorPath(message: ContractMessage): boolean {
    const isErrorReply = (one: ContractMessage): boolean =>
      one.kind === 'reply' && (this.isFailureReply(one) || isErrorStatus(one.match.status));
    return this.#branchesAround(message).some(
      ({ kind, text, messages }) =>
        CHOICES.includes(kind) && (FAILURE_WORDS.test(text) || REFUSAL_WORDS.test(text) || messages.some(isErrorReply)),
    );
  }

  /**
   * The branches that handle a failure of this call: those that contain its failure reply, and those next to the call
   * whose label names a failure.
   */
  failureBranches(call: ContractMessage): readonly Branch[] {
    const replies = this.repliesTo(call);
    const next = this.messages.find(
      (one) => one.from === call.from && !replies.includes(one) && this.follows(one, call),
    );
    const near = new Set([call, ...replies, next].flatMap((one) => (one ? this.#branchesAround(one) : [])));
    const fragments = new Set([...near].map(({ fragment }) => fragment));
    return this.#branches.filter((branch) => {
      if (!CHOICES.includes(branch.kind) || this.isInside(call, branch)) return false;
      const reply = replies.find((one) => branch.messages.includes(one));
      if (reply !== undefined && (this.isFailureReply(reply) || reply.match.status !== undefined))
        return this.isFailureReply(reply);
      return fragments.has(branch.fragment) && FAILURE_WORDS.test(branch.text) && !this.#answersOther(branch, call);
    });
  }

  /**
   * Whether the branch begins with the reply to a different call. In `alt ok: A, B … else failed: B's reply`, the
   * failure branch handles B and not A.
   */
  #answersOther({ messages }: Branch, call: ContractMessage): boolean {
    const [first] = messages;
    return first?.replyOf !== undefined && first.to === call.from && first.replyOf !== call.index;
  }

  #isSolidReply({ match: { orReply } }: ContractMessage): boolean {
    return orReply?.status !== undefined;
  }

  #textOf({ drawn }: ContractMessage): string {
    return this.contract.drawn[drawn]?.text ?? '';
  }

  #branchesAround({ drawn }: ContractMessage): readonly Branch[] {
    return this.#around.get(drawn) ?? [];
  }
}

/** Whether the rule names a status that a failing callee returns, such as 503 or 5xx. */
export function namesFailureStatus(rule: StatusRule | undefined): boolean {
  if (rule?.kind === 'anyOf') return rule.rules.some(namesFailureStatus);
  if (rule?.kind === 'exact') return rule.status >= 500 || GRPC_FAILURES.includes(rule.status);
  return rule?.kind === 'class' && rule.hundreds === 5;
}

function isErrorStatus(rule: StatusRule | undefined): boolean {
  if (rule?.kind === 'anyOf') return rule.rules.every(isErrorStatus);
  if (rule?.kind === 'exact') return rule.status >= 400 || (rule.status > 0 && rule.status < 100);
  return rule?.kind === 'error' || (rule?.kind === 'class' && rule.hundreds >= 4);
}
