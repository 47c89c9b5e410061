/** Reports the arrows that name a function which the code no longer has. */
import { sentence, showAsIs, type ShownText } from '../../../../core/base/secrets/index.ts';
import { NEEDS_REVIEW } from '../../../../core/contract/index.ts';
import { EMPTY_RUN, withViolations, type InstanceVerdict } from '../../../../core/verdict/index.ts';
import { quote } from '../../../../core/checker/violations/excerpt.ts';
import { nameArrow } from '../../../../core/checker/violations/messages.ts';
import { callSiteOf, type CallNode } from '../call-tree.ts';
import type { CallArrow } from './arrows.ts';
import { foldIdentifier } from './names.ts';
import type { Resolution, ResolvedCall } from './resolution.ts';

/** A call that was made where a stale arrow is drawn, without the calls inside it. */
export interface Replacement {
  readonly node: CallNode;
  readonly test: string | undefined;
}

/** An arrow whose function is gone. */
interface Stale {
  readonly arrow: CallArrow;
  readonly replacement: Replacement | undefined;
  /** Only the binding is out of date, and the diagram may still be true. */
  readonly isBinding: boolean;
}

/** By entry arrow: the function of its receiver that makes the calls which are drawn inside. */
export type StartsByArrow = ReadonlyMap<CallArrow | undefined, Replacement>;

/** Collects what the tests call in place of each stale name. */
export class StaleNames {
  readonly #resolution: Resolution;
  /** By arrow, then by function name. */
  readonly #replacements = new Map<CallArrow, Map<string, Replacement>>();
  readonly #called = new Set<CallArrow | undefined>();

  constructor(resolution: Resolution) {
    this.#resolution = resolution;
  }

  /** A recorded call outranks the search of the source, which cannot see generated or inherited functions. */
  noteCall({ matches, callee }: ResolvedCall): void {
    for (const { arrow } of matches.filter(({ fit }) => fit === 'exact'))
      if (arrow.absent === undefined || callee.name === foldIdentifier(arrow.absent.name)) this.#called.add(arrow);
  }

  /** Whether some call has the name that the arrow gives. */
  isCalled(arrow: CallArrow | undefined): boolean {
    return this.#called.has(arrow);
  }

  /** Takes note of a call that an arrow consumed in a conforming run. */
  noteTaken({ node, callee }: ResolvedCall, arrow: CallArrow, test: string | undefined): void {
    const { name = '' } = node.call;
    if (!this.#isSuspect(arrow) || (name !== arrow.absent?.renamedTo && arrow.names.includes(callee.name))) return;
    const known = this.#replacements.getOrInsertComputed(arrow, () => new Map<string, Replacement>());
    known.getOrInsertComputed(name, () => ({ node: { ...node, children: [] }, test }));
  }

  /** One violation for each stale arrow, whether or not a test reaches it. */
  violations(starts: StartsByArrow): InstanceVerdict[] {
    return this.#found(starts)
      .filter(({ isBinding }) => !isBinding)
      .map((stale) => this.#violation(stale));
  }

  /** By arrow: why the binding is stale. */
  bindings(starts: StartsByArrow): { arrow: number; reason: string }[] {
    return this.#found(starts)
      .filter(({ isBinding }) => isBinding)
      .map(({ arrow: { message, drawn, drawnName, absent }, replacement }) => {
        const name = absent?.renamedTo ?? replacement?.node.call.name;
        const old = new RegExp(`${drawnName.replaceAll('$', '[$]')}(?=\\(|$)`, 'u');
        const fix =
          name &&
          `; if it is now ${name}, write ${JSON.stringify(drawn.text)}: ${message.pattern?.replace(old, () => name)}`;
        return {
          arrow: drawn.index,
          reason: `${NEEDS_REVIEW}: the binding names ${drawnName}, which is gone${fix ?? ''}`,
        };
      });
  }

  /** Without code at either end, the arrow is about something else, such as a browser and its storage. */
  #isSuspect({ kind, unsettled, mayBeRenamed, message: { from, to } }: CallArrow): boolean {
    const isStale = kind === 'stale' && [from, to].some((end) => this.#resolution.participants.isFound(end));
    return unsettled === undefined && kind !== 'unrecorded' && (isStale || mayBeRenamed);
  }

  #found(starts: StartsByArrow): Stale[] {
    const uncalled = [...this.#resolution.arrows.values()].filter((arrow) => !this.isCalled(arrow));
    return uncalled.flatMap((arrow) => this.#staleOf(arrow, starts.get(arrow)) ?? []);
  }

  /** An entry is stale too if its receiver does not declare the name, and another of its functions begins the runs. */
  #staleOf(arrow: CallArrow, start: Replacement | undefined): Stale | undefined {
    const calls = this.#replacements.get(arrow) ?? new Map<string, Replacement>();
    const [only] = calls.size === 1 ? calls.values() : [];
    const replacement = calls.get(arrow.absent?.renamedTo ?? '') ?? only ?? start;
    if (arrow.kind === 'named') {
      const isFound = arrow.mayBeRenamed ? calls.size > 0 : start !== undefined;
      return isFound ? { arrow, replacement, isBinding: arrow.mayBeRenamed } : undefined;
    }
    if (!this.#isSuspect(arrow)) return undefined;
    return {
      arrow,
      replacement,
      isBinding: arrow.mayBeRenamed && this.#isRenamed(arrow, calls.size > 0 || start !== undefined),
    };
  }

  /** If the receiver is certain and no new call took its place, the call was dropped with its function. */
  #isRenamed({ absent, isLocked, message }: CallArrow, hasNewCall: boolean): boolean {
    return (
      absent?.renamedTo !== undefined ||
      (isLocked && (hasNewCall || !this.#resolution.participants.isCertain(message.to)))
    );
  }

  /** Its event is the call that replaced the arrow, if that is known. */
  #violation({ arrow, replacement }: Stale): InstanceVerdict {
    const { drawn, absent, drawnName } = arrow;
    const { name = drawnName, commit } = absent ?? {};
    const since = commit === undefined ? '' : sentence` since commit ${showAsIs(commit)}`;
    const problem = sentence`${absent === undefined ? showAsIs(drawn.to) : 'the source'} has no function ${showAsIs(name)}${since}`;
    const text = sentence`${nameArrow(this.#resolution.contract.drawn, drawn.index)} never happens: ${problem}${this.#hint(arrow, name, replacement)}`;
    const event = replacement === undefined ? null : quote(replacement.node.start);
    const site = replacement && callSiteOf(replacement.node);
    return {
      ...withViolations(EMPTY_RUN, [
        { kind: 'missing', arrow: drawn.index, event, mustFollow: null, expected: [], text },
      ]),
      key: replacement?.test === undefined ? { function: name } : { test: replacement.test },
      excerpt: event === null ? [] : [{ event, arrow: null, violating: true }],
      ...(site && { codeSites: [site] }),
    };
  }

  #hint({ absent, message }: CallArrow, name: string, replacement: Replacement | undefined): ShownText {
    if (absent?.renamedTo !== undefined) return sentence`; it was renamed to ${showAsIs(absent.renamedTo)}`;
    if (replacement?.node.call.name !== undefined)
      return sentence`; the code calls ${showAsIs(replacement.node.call.name)} here`;
    const [similar] = [message.to, message.from]
      .flatMap((end) => this.#resolution.participants.unitsOf(end).flatMap(({ functions }) => functions))
      .filter((other) => other !== name && (name.startsWith(other) || other.startsWith(name)))
      .sort((one, other) => Math.abs(one.length - name.length) - Math.abs(other.length - name.length));
    return similar === undefined ? '' : sentence`; it has ${showAsIs(similar)}`;
  }
}
