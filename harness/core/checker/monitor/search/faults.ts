/** Describes the fault of a run as violations, with the counts and the names of the nodes. */
import { sentence, showAsIs, type ShownText } from '../../../base/secrets/index.ts';
import { foldName } from '../../../contract/index.ts';
import type { Violation } from '../../../verdict/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import { messageOf, sendOf } from '../../algebra/occurrence.ts';
import { tooManyIterationsText } from '../../violations/loop-hints.ts';
import { describeViolation, guardText, overtakingText, wrongCallText } from '../../violations/messages.ts';
import { wrongValueText } from '../iterations/wrong-values.ts';
import { NO_CAST } from '../members/nodes.ts';
import { messageAt, messagesOfOperand, scopeOf } from '../members/layout.ts';
import { checkOneOfMany, otherMember } from '../members/one-of-many.ts';
import { absenceText, forMembers, listMembers, nameMessage, violationOf } from '../members/texts.ts';
import { arrowOf, arrowsOf } from '../message-lookup.ts';
import { belongsTo, explainByNearMatch } from '../near-match.ts';
import type { InstanceContext } from '../trace-facts.ts';
import { countViolation } from './count-texts.ts';
import type { Obstacle } from './parts/part.ts';
import { hasPlace, type PlacedRun } from './placed-runs.ts';
import type { Fault } from './search.ts';
import type { Step } from './steps.ts';
import type { Value } from './variables.ts';
import { wrongField } from '../values/check-values.ts';
import { conditionViolation, listViolation } from './value-texts.ts';

/** The step that does not fit, with the message and the members that it is closest to. */
interface Culprit extends Pick<Step, 'event' | 'isReceipt' | 'time'> {
  readonly message: number;
  readonly members: readonly string[];
}

type Awaited = Extract<Obstacle, { readonly occurrence: unknown }>;

type OfOrder = Exclude<Obstacle, { readonly kind: 'status' | 'field' | 'condition' | 'list' }>;

const isOfOrder = (obstacle: Obstacle): obstacle is OfOrder =>
  !['status', 'field', 'condition', 'list'].includes(obstacle.kind);

/** The violations of a run with this fault. */
export function describeFault(context: InstanceContext, run: PlacedRun, { step, obstacles }: Fault): Violation[] {
  const describer = new Describer(context, run);
  const culprit = step && culpritOf(run, step);
  const [ofValues] = obstacles.flatMap((obstacle) => describer.ofValues(obstacle, culprit) ?? []);
  if (ofValues !== undefined) return [ofValues];
  // The rules describe a wrong status.
  if (obstacles.some(({ kind }) => kind === 'status')) return [];
  const merged = groupsOf(obstacles.filter(isOfOrder), (one) =>
    'occurrence' in one ? messageOf(one.occurrence) : one.kind,
  ).map(mergeMembers);
  if (culprit === undefined) return describer.unfinished(merged);
  const late = merged.every(({ kind }) => kind === 'pending')
    ? merged.filter((one) => describer.isMerelyLate(one, culprit))
    : [];
  const [first] = [...late, ...merged];
  return [first === undefined ? describer.unplaced(culprit) : describer.misplaced(culprit, first)];
}

function mergeMembers(alike: readonly [OfOrder, ...OfOrder[]]): OfOrder {
  const [first] = alike;
  const members = new Set(alike.flatMap((one) => ('members' in one ? one.members : [])));
  return 'members' in first ? { ...first, members: [...members] } : first;
}

function culpritOf({ placements }: PlacedRun, step: Step): Culprit {
  const placement = placements.find((one) => one.step === step && one.candidate !== undefined);
  const candidate = placement?.candidate ?? step.candidates[0];
  if (candidate === undefined) throw new Error('A step without candidates always fits.');
  return { ...step, message: candidate.message, members: [...(placement ?? candidate).cast.values()].slice(-1) };
}

class Describer {
  readonly #context: InstanceContext;
  readonly #run: PlacedRun;

  constructor(context: InstanceContext, run: PlacedRun) {
    this.#context = context;
    this.#run = run;
  }

  get #contract() {
    return this.#context.machine.contract;
  }

  /** The violation of a drawn value, if the obstacle is one. */
  ofValues(obstacle: Obstacle, culprit: Culprit | undefined): Violation | undefined {
    const contract = this.#contract;
    if (obstacle.kind === 'field') return wrongField(contract, obstacle.constraint, obstacle.difference);
    if (obstacle.kind === 'list') return listViolation(contract, obstacle, culprit);
    if (obstacle.kind !== 'condition') return undefined;
    const inside = messagesOfOperand(contract, { fragment: obstacle.fragment.fragment, operand: obstacle.operand });
    if (culprit !== undefined && inside.includes(culprit.message))
      return conditionViolation(contract, obstacle, culprit);
    // If its value came late, a branch is ruled out after it has happened. Nothing else is then in the way.
    const earlier =
      this.#run.fault?.obstacles.every(({ kind }) => kind === 'condition') === true
        ? this.#run.events.filter(hasPlace)
        : [];
    return conditionViolation(
      contract,
      obstacle,
      earlier.find(({ message }) => inside.includes(message)),
    );
  }

  /** The run has ended, and lacks one of these. A choice lacks one of its branches. */
  unfinished(obstacles: readonly Obstacle[]): Violation[] {
    const counts = obstacles.filter((one) => one.kind === 'count');
    if (counts.length > 0) return counts.map((count) => countViolation(this.#contract, count, undefined));
    const awaited = obstacles.filter((one) => 'occurrence' in one);
    return groupsOf(awaited, ({ members }) => members.join()).map((choices) => {
      const missing = this.#missing(choices[0], undefined);
      const expected = arrowsOf(
        this.#context.machine,
        choices.map(({ occurrence }) => messageOf(occurrence)),
      );
      return expected.length === 1
        ? missing
        : forMembers(this.#withText({ ...missing, expected, text: '' }), choices[0].members);
    });
  }

  /** The step has no place, whatever the order. An arrow outside the fan-outs may have gone to a second member. */
  unplaced(culprit: Culprit): Violation {
    const earlier = this.#earlierLike(culprit).map((one) => ({ ...one, message: culprit.message }));
    const isBroadcast = culprit.members.length === 0 && earlier.length > 0;
    const [broadcast] = isBroadcast ? checkOneOfMany(this.#contract, [...earlier, { ...culprit, cast: NO_CAST }]) : [];
    return broadcast ?? this.#surplus(culprit);
  }

  /** The other events of the run with the same message and members. */
  #earlierLike(culprit: Culprit): PlacedRun['events'] {
    return this.#run.events.filter(
      ({ event, message, cast }) =>
        event !== culprit.event &&
        message === culprit.message &&
        culprit.members.every((one) => [...cast.values()].includes(one)),
    );
  }

  #surplus(culprit: Culprit): Violation {
    const count = this.#earlierLike(culprit).length;
    const text = tooManyIterationsText(this.#contract, arrowOf(this.#context.machine, culprit.message), count) ?? '';
    const violation = violationOf(this.#contract, count > 0 ? 'repeated' : 'unexpected', culprit, { text });
    return forMembers(this.#withText(violation), culprit.members);
  }

  misplaced(culprit: Culprit, obstacle: OfOrder): Violation {
    const contract = this.#contract;
    const { members } = culprit;
    const name = nameMessage(contract, culprit.message);
    switch (obstacle.kind) {
      case 'pending':
        return this.#comesLater(obstacle, culprit)
          ? this.#early(culprit, obstacle, sentence`which must come first`)
          : (this.#secondReply(culprit, obstacle) ?? this.#missing(obstacle, culprit));
      case 'turn':
        return this.#early(culprit, obstacle, sentence`but the members take turns`);
      case 'lost':
        return this.#afterLoss(culprit, messageOf(obstacle.occurrence));
      case 'overtaken':
        return this.#early(
          culpritOf(this.#run, obstacle.by.step),
          { occurrence: sendOf(culprit.message), members },
          sentence`which must come first`,
        );
      case 'count':
        return countViolation(contract, obstacle, culprit);
      case 'value':
        return this.#otherValue(culprit, obstacle.earlier, obstacle.later);
      case 'guard':
        return forMembers(
          violationOf(contract, 'wrong-branch', culprit, { text: guardText(contract, obstacle.entry) }),
          members,
        );
      case 'break':
        return violationOf(contract, 'unexpected', culprit, {
          members,
          text: sentence`${name} happened for ${listMembers(members)}, although a break had ended the loop`,
        });
    }
  }

  /** A member, or the hub, went on without a message that was lost. */
  #afterLoss(culprit: Culprit, lost: number): Violation {
    const contract = this.#contract;
    const { members, isReceipt, event } = culprit;
    const fact = sentence`${isReceipt ? 'got' : 'sent'} ${nameMessage(contract, culprit.message)}, but never got ${nameMessage(contract, lost)}`;
    const violation = (text: ShownText): Violation =>
      violationOf(contract, 'out-of-order', { ...culprit, after: lost }, { members, text });
    const isMember = scopeOf(contract, lost).some(({ lifeline }) => lifeline === messageAt(contract, lost).to);
    if (isMember) return violation(sentence`${listMembers(members)} ${fact}`);
    return forMembers(
      violation(sentence`${showAsIs(event.sourced.event[isReceipt ? 'to' : 'from'])} ${fact}`),
      members,
    );
  }

  /** A reply that equals an earlier one is more likely doubled than the answer to a call that never happened. */
  #secondReply(culprit: Culprit, { occurrence }: Awaited): Violation | undefined {
    if (messageAt(this.#contract, culprit.message).replyOf !== messageOf(occurrence)) return undefined;
    const { from, to, label } = culprit.event.sourced.event;
    const first = this.#run.events.find(
      ({
        event: {
          index,
          sourced: { event },
        },
      }) => index < culprit.event.index && event.from === from && event.to === to && event.label === label,
    );
    if (first?.message === undefined) return undefined;
    const { message } = first;
    const text = sentence`${showAsIs(from)} sent ${nameMessage(this.#contract, message)} again, without another call`;
    const members = [...first.cast.values()].slice(-1);
    return violationOf(
      this.#contract,
      'repeated',
      { ...culprit, message },
      { text, ...(members.length > 0 && { members }) },
    );
  }

  /** Of the branches that a step waits for, the one that did happen explains it best. */
  isMerelyLate(obstacle: Obstacle, culprit: Culprit): boolean {
    return obstacle.kind === 'pending' && this.#comesLater(obstacle, culprit);
  }

  /** In a trace that goes on, it still may. */
  #comesLater({ occurrence, members }: Awaited, { time }: Culprit): boolean {
    const isAwaited = ({ step, candidate, cast }: PlacedRun['placements'][number]): boolean =>
      step.time.horizon >= time.offset &&
      step.time !== time &&
      candidate?.occurrence === occurrence &&
      (members.length === 0 || [...cast.values()].some((member) => members.includes(member)));
    return !this.#context.facts.complete || this.#run.placements.some(isAwaited);
  }

  #early(culprit: Culprit, awaited: Omit<Awaited, 'kind'>, why: ShownText): Violation {
    const contract = this.#contract;
    const after = messageOf(awaited.occurrence);
    const members = [...new Set([...awaited.members, ...culprit.members])];
    const violation = violationOf(
      contract,
      'out-of-order',
      { ...culprit, after },
      { text: after === culprit.message ? overtakingText(contract, after) : '' },
    );
    if (culprit.members.length === 0 || members.length === 1) return forMembers(this.#withText(violation), members);
    const early = sentence`${nameMessage(contract, culprit.message)} of ${listMembers(culprit.members)}`;
    return {
      ...violation,
      members,
      text: sentence`${early} happened before ${nameMessage(contract, after)} of ${listMembers(awaited.members)}, ${why}`,
    };
  }

  #missing({ occurrence, members }: Awaited, culprit: Culprit | undefined): Violation {
    const contract = this.#contract;
    const message = messageOf(occurrence);
    const violation = violationOf(contract, 'missing', { ...culprit, message, after: culprit?.message }, { text: '' });
    const fanOut = scopeOf(contract, message).at(-1);
    if (fanOut === undefined || members.length === 0)
      return explainByNearMatch(this.#context, this.#withText(violation), new Set());
    const despite = culprit === undefined ? '' : sentence`, though ${nameMessage(contract, culprit.message)} happened`;
    return {
      ...violation,
      members,
      text: sentence`${absenceText(contract, message, fanOut.lifeline, members)}${despite}${this.#lossText(message, members)}`,
    };
  }

  /** Says so if a message that a member lacks was sent, since the fault may then be the network's. */
  #lossText(message: number, members: readonly string[]): ShownText {
    const { facts, slice } = this.#context;
    const names = new Set(members.map(foldName));
    const lost = facts.misdirected?.().find((near) => {
      const { kind, from, to } = near.sourced.event;
      const isOwn = near.message === message && [from, to].some((name) => names.has(foldName(name)));
      return kind === 'lost' && isOwn && near.wanted === undefined && belongsTo(slice, near);
    });
    return lost === undefined
      ? ''
      : sentence`: it was sent (event in line ${lost.sourced.line}), and lost; to allow that, draw it with -x`;
  }

  #otherValue(culprit: Culprit, earlier: Value, later: Value): Violation {
    const contract = this.#contract;
    const { kind, subject } = later.variable;
    switch (kind) {
      case 'node':
        return otherMember(contract, culprit, subject, [earlier.text, later.text]);
      case 'call': {
        const call = this.#context.facts.eventAt?.(Number(later.text));
        const text = wrongCallText(contract, culprit.message, { why: 'other-run', call });
        return culprit.message === subject
          ? this.#surplus(culprit)
          : forMembers(violationOf(contract, 'unexpected', culprit, { text }), culprit.members);
      }
      case 'field':
        throw new Error('A field takes its latest value, so it has no conflict.');
      case 'placeholder': {
        const text = wrongValueText(contract, subject, earlier, later);
        return forMembers(
          violationOf(contract, 'wrong-value', { ...culprit, after: earlier.message }, { text }),
          culprit.members,
        );
      }
    }
  }

  #withText(violation: Violation): Violation {
    return { ...violation, text: describeViolation(violation, this.#contract.drawn) };
  }
}
