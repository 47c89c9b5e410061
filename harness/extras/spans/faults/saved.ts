/** The file format of a saved finding. */
import { FAULT_KINDS, type RequestPlan } from '../inject/index.ts';
import type { FaultFinding } from './types.ts';

const FORMAT = 'asdrawn-faults';
const VERSION = 1;
const DELAY_MAX_MS = 600_000;

/** What to save for a finding. Only `plans` is read again. */
export const savedFormOf = ({ spec, message, plans }: FaultFinding): object => ({
  format: FORMAT,
  v: VERSION,
  spec,
  message,
  plans,
});

/** The plans in the parsed content of a saved file, or what is wrong with it. */
export function readSavedPlans(json: unknown): readonly RequestPlan[] | string {
  if (!isRecord(json) || json['format'] !== FORMAT) return 'it is not a failure saved by fuzz -- COMMAND';
  if (json['v'] !== VERSION)
    return `it has version ${JSON.stringify(json['v'])}, and this release reads version ${VERSION}`;
  const { plans } = json;
  return Array.isArray(plans) && plans.every(isPlan) ? plans : '"plans" is not a list of requests and their faults';
}

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) > 0;

function isPlan(plan: unknown): plan is RequestPlan {
  if (!isRecord(plan)) return false;
  const { request, faults } = plan;
  const hasRequest = isRecord(request) && typeof request['entry'] === 'string' && isCount(request['ordinal']);
  return hasRequest && Array.isArray(faults) && faults.every(isFault);
}

function isFault(fault: unknown): boolean {
  if (!isRecord(fault)) return false;
  const { kind, delayMs, call, everyAttempt = true } = fault;
  return (
    FAULT_KINDS.some((known) => known === kind) &&
    (kind !== 'delay' || (isCount(delayMs) && delayMs <= DELAY_MAX_MS)) &&
    everyAttempt === true &&
    isRecord(call) &&
    ['service', 'protocol', 'label'].every((name) => typeof call[name] === 'string') &&
    isCount(call['occurrence'])
  );
}
