import { printableJson } from '../../core/base/diagnostics/index.ts';
import {
  decide,
  withJsonFields,
  type Finding,
  type InstanceVerdict,
  type RunVerdict,
  type SpecVerdict,
} from '../../core/verdict/index.ts';
import { shortened } from '../disclosure/long-text.ts';
import { OUTCOMES } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';

/** The most instances that are listed: for one spec that does not conform, and for all specs together. */
const LISTED_MAX = 1_000;
const LISTED_IN_ALL_MAX = 10_000;
/**
 * The most characters in all listed instances. Many instances with long texts could exceed the maximum string length.
 */
const LISTED_CHARACTERS_MAX = 50_000_000;

const NOT_IN_JSON = {
  unmatchedEvents: undefined,
  countRun: undefined,
  hasLostCalls: undefined,
  stages: undefined,
  edited: undefined,
  arrowsAboveExits: undefined,
};

/** The verdict as data: specs/verdict.schema.json. The same verdict always gives the same bytes. */
export function renderJson({ run, errors = [] }: ReportInput): string {
  const findings = errors.map(({ message }): Finding => ({ kind: 'partly-checked', text: message }));
  const { outcome } = decide(findings, run.outcome);
  const json = printableJson(
    inOrder({ ...bounded(run), ...(errors.length > 0 ? { outcome, exitCode: 2, errors } : {}) }),
  );
  return `${json}\n`;
}

/** Keeps the worst instances, in their order, and counts the omitted ones by outcome. */
function bounded(run: RunVerdict): RunVerdict {
  const room: Room = { instances: LISTED_IN_ALL_MAX, characters: LISTED_CHARACTERS_MAX };
  return {
    ...run,
    specs: run.specs.map((spec) => ({ ...withWorst(spec, room), ...NOT_IN_JSON })),
  };
}

/** The remaining budget for listing instances. */
interface Room {
  instances: number;
  characters: number;
}

function withWorst(spec: SpecVerdict, room: Room): SpecVerdict {
  const { instances } = spec;
  const rank = (index: number): number => OUTCOMES.indexOf(instances[index]?.outcome ?? 'conforms');
  const worst = new Set<number>();
  for (const index of [...instances.keys()].sort((a, b) => rank(a) - rank(b) || a - b)) {
    const characters = charactersOf(instances[index]);
    if (worst.size >= Math.min(LISTED_MAX, room.instances) || characters > room.characters) break;
    worst.add(index);
    room.characters -= characters;
  }
  room.instances -= worst.size;
  if (worst.size === instances.length) return spec;
  const omitted = OUTCOMES.flatMap((outcome) => {
    const count =
      (spec.omitted?.[outcome] ?? 0) +
      instances.filter((one, index) => one.outcome === outcome && !worst.has(index)).length;
    return count === 0 ? [] : [[outcome, count] as const];
  });
  return { ...spec, instances: instances.filter((_, index) => worst.has(index)), omitted: Object.fromEntries(omitted) };
}

const charactersOf = (instance: InstanceVerdict | undefined): number => JSON.stringify(instance, asPrinted, 2).length;

function asPrinted(this: object, name: string, value: unknown): unknown {
  const kept = withJsonFields.call(this, name, value);
  return typeof kept === 'string' ? shortened(kept) : kept;
}

/** The fields that a reader looks for first; the others follow by name. */
const FIRST = ['v', 'outcome', 'exitCode', 'kind', 'spec', 'name', 'reason', 'key', 'run', 'counts'];

const rank = (name: string): number => {
  const index = FIRST.indexOf(name);
  return index < 0 ? FIRST.length : index;
};

// Not localeCompare: the order must not depend on the machine.
const byRank = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  rank(a) - rank(b) || (a < b ? -1 : a > b ? 1 : 0);

/** Copies data with its keys in a fixed order, independent of insertion order, and shortens long strings. */
function inOrder(value: unknown): unknown {
  if (typeof value === 'string') return shortened(value);
  if (Array.isArray(value)) return value.map((one) => inOrder(withJsonFields.call(value, '', one)));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(byRank)
      .map(([name, inner]) => [name, inOrder(withJsonFields.call(value, name, inner))]),
  );
}
