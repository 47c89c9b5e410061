import { pick } from '../../base/collections/index.ts';
import { type ForbidBinding } from '../binding/binding.ts';
import type { ShownStep } from '../arrows/steps.ts';
import type { BindingContent } from '../binding/binding.ts';
import type { DrawnOrder } from '../ordering/drawn-order.ts';
import { pairsOf } from '../ordering/order.ts';
import { eventPattern } from '../patterns/event-pattern.ts';
import { quoted } from '../patterns/names.ts';
import { millisecondsOf } from '../rules/durations.ts';
import { sectionOf } from '../rules/fragment-rules.ts';
import type { Rule } from '../rules/types.ts';
import type { Contract, Forbidden } from '../types.ts';
import { messagesOf, type ArrowPlan } from './arrow-plans.ts';
import type { Sources } from './sources.ts';

/** If a `within` entry covers more pairs of arrows than this, it is not compared with the diagram's order. */
const PAIRS_MAX = 100;

/** `exclusive: true` means what `one at a time` means on each `critical` fragment. */
export function exclusiveRules({ content, findings }: Sources, drawn: Pick<Contract, 'drawn' | 'fragments'>): Rule[] {
  const { fragments = [] } = content.exclusive === true ? drawn : {};
  return fragments
    .filter(({ kind }) => kind === 'critical')
    .map((one) => ({
      text: 'exclusive: true',
      ...findings.placeOf(['exclusive']),
      ...sectionOf(one, 1, drawn),
      per: [],
    }));
}

/** An entry of `within`, such as `"a .. b": 30s`, means what `within 30 s of a` means below each `b`. */
export function withinRules({ content, addresses, findings }: Sources, drawnOrder: DrawnOrder): Rule[] {
  return Object.entries(content.within ?? {}).flatMap(([key, duration]) => {
    const [from = [], to = []] = key.split(' .. ').map((address) => {
      const found = addresses.find(address);
      if (found === null) findings.atKey(['within', key], addresses.notFound(address));
      return found?.arrows ?? [];
    });
    const pairs = pairsOf(from, to);
    if (
      pairs.length > 0 &&
      pairs.length <= PAIRS_MAX &&
      pairs.every(([one, other]) => drawnOrder.demandsOverOthers(other, one))
    )
      findings.atKey(['within', key], {
        code: 'BND142',
        severity: 'warning',
        message: `${quoted(key)}: the second message always comes before the first, so this limit has no effect`,
        hint: `put the earlier message first: ${quoted(key.split(' .. ').toReversed().join(' .. '))}`,
      });
    const said = { text: `${key}: ${duration}`, ...findings.placeOf(['within', key]), per: [] };
    return to.map((arrow): Rule => ({ ...said, kind: 'within', from, arrow, maxMs: millisecondsOf(duration) }));
  });
}

/** The entries of `forbid`. */
export function forbiddenEvents(sources: Sources): readonly Forbidden[] {
  return Object.entries(sources.content.forbid ?? {}).flatMap(([name, binding]) =>
    typeof binding === 'string'
      ? { name, ...eventPattern(binding, ['forbid', name], sources) }
      : forbiddenByMap(name, binding, sources),
  );
}

/** With both `match` and `line`, one binding serves a trace and a log. */
function forbiddenByMap(name: string, { line, unlessDrawn, ...event }: ForbidBinding, sources: Sources): Forbidden[] {
  const rule = { name, ...(unlessDrawn === true && { unlessDrawn }) };
  const ofEvents = { ...rule, ...eventPattern(event, ['forbid', name], sources) };
  if (line === undefined) return [ofEvents];
  const phrases = [line].flat();
  const { match, ...ends } = eventPattern(pick(event, ['when']), ['forbid', name], sources);
  const ofLines = { ...rule, ...ends, match: { ...match, label: phrases.join(' | ') }, phrases };
  return event.match === undefined ? [ofLines] : [ofLines, ofEvents];
}

/** The binding's `runs`, `errors`, `skew` and `since` settings, where they differ from the default. */
export function switches(content: BindingContent): Pick<Contract, 'runs' | 'errors' | 'skewMs' | 'since'> {
  return {
    ...(content.since && { since: content.since.line }),
    ...(content.runs === 'once' ? { runs: content.runs } : {}),
    ...(content.errors === 'violate' ? { errors: content.errors } : {}),
    ...(content.skew === undefined ? {} : { skewMs: millisecondsOf(String(content.skew)) }),
  };
}

/** An entry that no longer fits only gives a warning, so that editing the diagram does not stop the check. */
export function checkedArrows({ content: { checked }, addresses, findings }: Sources): Pick<Contract, 'checked'> {
  if (checked === undefined) return {};
  const groups = new Map<string, { arrows: readonly number[]; count: number }>();
  for (const [at, address] of checked.entries()) {
    const { arrows = [] } = addresses.find(address) ?? {};
    const count = (groups.get(arrows.join())?.count ?? 0) + 1;
    if (count <= arrows.length) groups.set(arrows.join(), { arrows, count });
    else
      findings.atValue(['checked', at], {
        code: 'BND146',
        severity: 'warning',
        message: `the diagram no longer has the arrow ${quoted(address)}`,
        hint: 'correct or remove this line',
      });
  }
  return { checked: [...groups.values()] };
}

/** Each precondition must occur before the first message of the next step that has one. */
export function standingMessages(steps: readonly ShownStep[], plans: readonly ArrowPlan[]): Contract['standing'] {
  const firstOf = ({ arrows }: ShownStep): number | null => messagesOf(plans, arrows)[0] ?? null;
  return steps.flatMap((step, position) => {
    const message = firstOf(step);
    if (step.standing === null || message === null) return [];
    const next = steps.slice(position + 1).find((one) => one.standing === null && firstOf(one) !== null);
    return [{ message, before: next === undefined ? null : firstOf(next) }];
  });
}
