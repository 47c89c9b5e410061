/** Reads the status of a reply and compares it with the status on an arrow. HTTP and gRPC codes are kept apart. */
import { REPORTED } from '../../base/words/index.ts';
import {
  GRPC_ERRORS,
  readStatusRule,
  statusOfPhrase,
  type BranchCondition,
  type Matcher,
  type SingleStatusRule,
  type StatusRule,
} from '../../contract/index.ts';
import { GRPC_STATUS_KEYS, grpcStatusOf } from '../../operations/index.ts';
import type { TraceEvent } from '../../trace/index.ts';

/** The result of a call. A database call or a timeout has no code. HTTP status 0 means that no response arrived. */
export interface Status {
  readonly http?: number | undefined;
  readonly grpc?: number | undefined;
  readonly failed: boolean;
  /** The trace states a success in words, such as `OK`, which rules out every gRPC error. */
  readonly isStatedOk?: true;
}

/** Every attribute that can affect the status of an event. */
export const STATUS_ATTRIBUTES: readonly string[] = [
  'http.response.status_code',
  'http.status_code',
  'status.text',
  ...GRPC_STATUS_KEYS,
];

/** The status at the start of a label such as `401 Unauthorized`. */
export const LEADING_STATUS = /^\s*([1-5]\d\d)(?!\d)/u;
const GRPC_CODE_MAX = 16;
const GRPC_LABELS = new Map(
  [...GRPC_ERRORS].flatMap(([code, { name, http }]) => (http === undefined ? [] : [[name, code] as const])),
);

/** Reads the `status` field, then the attributes, then the label. Undefined if none of them has a status. */
export function readStatus(event: TraceEvent): Status | undefined {
  const status = recordedStatus(event);
  // GraphQL and JSON-RPC send their errors under HTTP 200. Some clients mark a redirect as an error, which it is not.
  const isHidden = event.span?.failed === true && status?.failed === false && (status.http ?? 200) < 300;
  return isHidden ? { ...status, failed: true } : status;
}

function recordedStatus({ status, attributes, label, span }: TraceEvent): Status | undefined {
  const recorded = attributes?.['http.response.status_code'] ?? attributes?.['http.status_code'];
  const parsed = typeof recorded === 'string' ? Number.parseInt(recorded, 10) : recorded;
  const http = typeof parsed === 'number' && !Number.isNaN(parsed) ? parsed : undefined;
  const grpc = grpcStatusOf(attributes);
  if (status !== undefined)
    return isGrpcCode(status) && status !== http ? withCodes(http, status) : withCodes(status, grpc);
  if (http !== undefined || grpc !== undefined) return withCodes(http, grpc);
  if (span !== undefined) return span.failed === undefined ? undefined : { failed: span.failed };
  const text = attributes?.['status.text'];
  const code = LEADING_STATUS.exec(label)?.[1] ?? GRPC_LABELS.get(label);
  const ofText = typeof text === 'string' ? statusOfText(text) : undefined;
  const ofLabel = code === undefined ? undefined : statusOfCode(Number(code));
  return ofText === undefined || ofText.failed === ofLabel?.failed ? ofLabel : ofText;
}

const isGrpcCode = (code: number): boolean => code >= 0 && code <= GRPC_CODE_MAX;

const withCodes = (http: number | undefined, grpc: number | undefined): Status => ({
  http,
  grpc,
  failed: (grpc ?? 0) > 0 || http === 0 || (http ?? 0) >= 400,
});

const statusOfCode = (code: number): Status =>
  isGrpcCode(code) ? withCodes(undefined, code) : withCodes(code, undefined);

const ERROR_ALONE = new RegExp(`^(?:${REPORTED.error}|refused)$`, 'iu');

function statusOfText(text: string): Status | undefined {
  const grpc = grpcStatusOf({ 'rpc.status_code': text });
  if (grpc !== undefined && grpc > 0) return withCodes(GRPC_ERRORS.get(grpc)?.http?.[0], grpc);
  const kind = readStatusRule(text.replaceAll('_', ' '))?.kind;
  if (kind === 'success') return { failed: false, isStatedOk: true };
  const http = statusOfPhrase(text);
  if (http !== undefined) return withCodes(http, undefined);
  return kind === 'error' || ERROR_ALONE.test(text) ? { failed: true } : undefined;
}

/** The status code to report. A gRPC error takes priority over the HTTP 200 that carried it. */
export function statusOf(event: TraceEvent): number | undefined {
  const { http, grpc } = readStatus(event) ?? {};
  return grpc !== undefined && grpc > 0 ? grpc : (event.status ?? http ?? grpc);
}

/** The HTTP status of a reply, unless HTTP only carried a gRPC status. */
export function httpStatusOf(event: TraceEvent): number | undefined {
  const { http, grpc } = readStatus(event) ?? {};
  return grpc === undefined ? http : undefined;
}

/** Whether the event has the arrow's status. An unknown status is accepted, and reported through `isStatusChecked`. */
export function statusFits({ status, httpStatus, orReply, branch }: Matcher, event: TraceEvent): boolean {
  if (branch !== undefined && event.kind === 'reply' && !leadsToBranch(branch, event)) return false;
  if (httpStatus !== undefined) return (httpStatusOf(event) ?? httpStatus) === httpStatus;
  const rule = event.kind === 'reply' ? (status ?? orReply?.status) : status;
  return rule === undefined || compareStatus(rule, readStatus(event)) !== 'differs';
}

/** Whether the status of the event allows a branch. An unknown status allows any. */
export function leadsToBranch({ only, except, isSuccess }: BranchCondition, event: TraceEvent): boolean {
  const status = readStatus(event);
  if (status === undefined) return true;
  if (isSuccess === true && status.failed && compareGrpc(GRPC_NOT_FOUND, status) !== 'fits') return false;
  if (except !== undefined && compareStatus(except, status) === 'fits') return false;
  if (only === undefined || compareStatus(only, status) !== 'differs') return true;
  // A status cannot be compared with the rule of another protocol. After a query or an RPC, `alt 404` must refer to
  // some other reply, so it does not exclude the branch.
  const isGrpcRule = rulesIn(only).some((rule) => rule.kind === 'exact' && isGrpcCode(rule.status));
  const isComparable = status.grpc === undefined ? status.http !== undefined : isGrpcRule;
  return !isComparable && (!status.failed || status.grpc !== undefined || canAgree(only, { kind: 'error' }));
}

const GRPC_NOT_FOUND = 5;

/** Whether the event records enough of its status to compare it with the rule. */
export const isStatusChecked = (rule: StatusRule, event: TraceEvent): boolean =>
  compareStatus(rule, readStatus(event)) !== 'unknown';

/** Whether the rule names the event's status by its code. A word such as `OK` is too general to identify a message. */
export const namesStatusCode = (rule: StatusRule | undefined, event: TraceEvent): boolean =>
  rule !== undefined &&
  rulesIn(rule).some(
    (one) => (one.kind === 'exact' || one.kind === 'class') && compareStatus(one, readStatus(event)) === 'fits',
  );

/** Whether one status can satisfy both rules: `ok` and `201` can, `failed` and `201` cannot. */
export const canAgree = (one: StatusRule, other: StatusRule): boolean =>
  acceptsExample(one, other) || acceptsExample(other, one);

const acceptsExample = (rule: StatusRule, other: StatusRule): boolean =>
  rulesIn(other).some((one) => compareStatus(rule, statusOfCode(exampleOf(one))) === 'fits');

/** The alternatives of a rule. */
export const rulesIn = (rule: StatusRule): readonly SingleStatusRule[] => (rule.kind === 'anyOf' ? rule.rules : [rule]);

function exampleOf(rule: SingleStatusRule): number {
  switch (rule.kind) {
    case 'exact':
      return rule.status;
    case 'class':
      return 100 * rule.hundreds;
    case 'success':
      return 200;
    case 'error':
      return 500;
  }
}

type Comparison = 'fits' | 'differs' | 'unknown';

const fitsIf = (condition: boolean): Comparison => (condition ? 'fits' : 'differs');

/** Compares a status with a rule. Of several alternatives, any one may fit. */
function compareStatus(rule: StatusRule, status: Status | undefined): Comparison {
  if (status === undefined) return 'unknown';
  switch (rule.kind) {
    case 'anyOf': {
      const results = rule.rules.map((one) => compareStatus(one, status));
      return results.includes('fits') ? 'fits' : results.includes('unknown') ? 'unknown' : 'differs';
    }
    case 'success':
      return fitsIf(!status.failed && Math.floor((status.http ?? 200) / 100) === 2);
    case 'error':
      return fitsIf(status.failed);
    case 'class':
      return compareHttp(100 * rule.hundreds, 100 * rule.hundreds + 99, status);
    case 'exact':
      return isGrpcCode(rule.status) ? compareGrpc(rule.status, status) : compareHttp(rule.status, rule.status, status);
  }
}

function compareHttp(lowest: number, highest: number, { http, grpc, failed }: Status): Comparison {
  // A failed span with HTTP status 200 still matches a drawn `200`. Its failure is reported separately, as an error
  // that the diagram does not mention.
  const isError = http === undefined || grpc !== undefined ? failed : http >= 400 || http === 0;
  if (isError !== lowest >= 400) return 'differs';
  if (http === undefined) return grpc === undefined ? 'unknown' : 'differs';
  return fitsIf(http >= lowest && http <= highest);
}

function compareGrpc(code: number, { http, grpc, isStatedOk }: Status): Comparison {
  if (isStatedOk === true) return fitsIf(code === 0);
  if (grpc !== undefined) return fitsIf(grpc === code);
  const equivalents = GRPC_ERRORS.get(code)?.http;
  return http === undefined || equivalents === undefined ? 'unknown' : fitsIf(equivalents.includes(http));
}
