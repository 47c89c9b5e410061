/** Decides how much a call matters to a reader, by what it does and not by its name. */
import { hasBody, wordsOfName, type CallNode } from '../../../checking/checker/index.ts';
import { isComputingModule } from '../../../traces/conventions/index.ts';
import type { FunctionOutline, SiteOutline } from '../../../traces/trace/index.ts';
import { STORE_NAMES, type Callee } from './naming.ts';
import { hasMessageOnly } from './sites.ts';

/** What is known about one call. */
export interface Behavior {
  readonly node: CallNode;
  readonly callee: Callee;
  readonly site: SiteOutline | undefined;
  /** The source of its caller was read, so a call that is written there has a `site`. */
  readonly isInSource: boolean;
  /** Its result only goes into an error or a logged sentence. */
  readonly isInMessage: boolean;
  /** Its own code writes to a log. */
  readonly logs: boolean;
  readonly definition: FunctionOutline | undefined;
  /** The source of its file was read, and does not have it. A compiler made it, as for an enum or a record. */
  readonly isGenerated: boolean;
  /** Some call of this function reaches a store, a server or a mock, or waits for a library. */
  readonly reachesOutside: boolean;
  /** The most distinct calls that were made below it. */
  readonly size: number;
  /** The number of files that call it. */
  readonly callerCount: number;
}

/** Calls that weigh less are drawn only if a diagram has no others. */
export const WEIGHT_MIN = 1;

/** The weights of a call that only computes a value in several steps, and of one that reaches a store or a server. */
export const STEP_WEIGHT = 1.5;
export const OUTSIDE_WEIGHT = 3;

const UTILITY_CALLERS_MIN = 4;
const WRAPPER_CALLERS_MIN = 3;
const STEP_SIZE_MIN = 3;

/** The first rule that applies gives the weight. docs/reference/record-calls.md describes them. */
const RULES: readonly (readonly [name: string, weight: number, applies: (call: Behavior) => boolean])[] = [
  ['unnamed', 0, ({ callee }) => callee.kind === 'none' || callee.name === undefined],
  ['transaction', 0, isAroundQueries],
  ['handle', 0, isAboutHandle],
  ['query of a handle', 0.5, isQueryOfHandle],
  ['part of a query', 0.5, isPartOfQuery],
  ['file', 1.2, ({ callee, site }) => callee.participant === STORE_NAMES.filesystem && !hasMessageOnly(site)],
  [
    'outside',
    OUTSIDE_WEIGHT,
    ({ callee, site, node }) => callee.kind === 'outside' && (isSent(node) || !hasMessageOnly(site)),
  ],
  ['accessor', 0, ({ definition, size }) => definition?.isAccessor === true && size === 0],
  ['generated', 0, ({ isGenerated, reachesOutside }) => isGenerated && !reachesOutside],
  [
    'property',
    0,
    ({ site, isInSource, size, reachesOutside }) =>
      isInSource && site === undefined && size < STEP_SIZE_MIN && !reachesOutside,
  ],
  ['error', 0, ({ site, node }) => site?.use === 'thrown' || isErrorConstructor(node)],
  ['logger', 0, isLogger],
  ["project's logger", 0, isProjectLogger],
  ['part of a message', 0, ({ isInMessage, reachesOutside }) => isInMessage && !reachesOutside],
  ['client', 0, ({ callee, node }) => callee.kind === 'library' && node.children.some(isSent)],
  [
    'built-in',
    0,
    ({ node, site }) => (isComputingModule(node.call.library) || isCollection(node)) && site?.use !== 'awaited',
  ],
  ['constructor', 0, ({ node }) => isConstructor(node)],
  [
    'shared wrapper',
    1.2,
    (call) => call.reachesOutside && call.callerCount >= WRAPPER_CALLERS_MIN && !isMethod(call.node),
  ],
  ['reaches outside', OUTSIDE_WEIGHT, ({ callee, reachesOutside }) => callee.kind === 'code' && reachesOutside],
  ['awaited', 2, ({ site, definition }) => site?.use === 'awaited' || definition?.isAsync === true],
  ['utility', 0, ({ callerCount }) => callerCount >= UTILITY_CALLERS_MIN],
  ['mocked client', 2, isMockedClient],
  ['unknown object', 0, ({ callee }) => callee.kind === 'object'],
  ['Java library', 0.5, isJavaLibrary],
  ['command', 2, ({ site, definition }) => site?.use === 'discarded' || definition?.isVoid === true],
  ['step', STEP_WEIGHT, ({ size }) => size >= STEP_SIZE_MIN],
  [
    'library',
    1,
    ({ callee, site, node }) => callee.kind === 'library' && (site?.resultName ?? node.call.isMock) !== undefined,
  ],
  ['no source', 1, ({ node, site, definition }) => hasBody(node) && (site ?? definition) === undefined],
  ['pure helper', 0.5, () => true],
];

/** The weight of a call. One of weight 0 is never drawn. */
export const weightOf = (call: Behavior): number => RULES.find(([, , applies]) => applies(call))?.[1] ?? 0;

/** Whether the call itself leaves the project's code for something that matters. Tests mock what does. */
export function leavesProject({ node, callee, site }: Pick<Behavior, 'node' | 'callee' | 'site'>): boolean {
  if (hasMessageOnly(site)) return isSent(node);
  if (isAboutHandle({ node, callee })) return false;
  if (callee.kind === 'code') return node.call.isMock === true || (!hasBody(node) && site?.use === 'awaited');
  return callee.kind === 'outside' || (callee.kind !== 'none' && site?.use === 'awaited');
}

/** The queries that a transaction is given are drawn in its place. */
function isAroundQueries({ node: { call } }: Behavior): boolean {
  return /^\$?transaction$/u.test(call.name ?? '');
}

/** It only gets a session, as `Session()` does, closes a connection, or uses a file that is open. */
function isAboutHandle({ node: { call }, callee }: Pick<Behavior, 'node' | 'callee'>): boolean {
  const { name, receiver, written, library } = call;
  const getsSession = callee.participant === STORE_NAMES.database && receiver === undefined && written === `${name}()`;
  const usesFile = library === 'io' && receiver !== undefined && name !== 'open';
  return getsSession || usesFile || (name === 'close' && library !== undefined);
}

/** A test mocks what it cannot reach. The object is given a request, and its answer is kept. */
function isMockedClient({ node: { call }, callee, site }: Behavior): boolean {
  const isAsked = site?.resultName !== undefined && call.written?.endsWith('()') === false;
  return callee.kind === 'object' && call.isMock === true && isAsked;
}

/** The agent records what a library sends. A call that sends nothing only works on a request, a model or the like. */
function isJavaLibrary({ node: { call }, callee }: Behavior): boolean {
  return callee.kind === 'library' && call.isMock !== true && call.callerFile?.endsWith('.java') === true;
}

/** `path.exists()` and `file.read()` say less than the call that made the path or the file. */
function isQueryOfHandle({ node: { call }, site, callee }: Behavior): boolean {
  const isDatabase = callee.participant === STORE_NAMES.database || call.library === undefined;
  return callee.kind !== 'code' && !isDatabase && site?.use === 'value' && call.written?.endsWith('()') === true;
}

/** An ORM builds a query with several calls, and the one with the model stands for it. */
function isPartOfQuery({ node, site, callee }: Behavior): boolean {
  const isOrm = callee.participant === STORE_NAMES.database && !isSent(node);
  return isOrm && node.call.isMock !== true && site?.use === 'value' && !callee.hasModel;
}

/** A logger is given a sentence, and nothing waits for it or uses its result. */
function isLogger({ site, definition }: Behavior): boolean {
  return hasMessageOnly(site) && definition?.isAsync !== true;
}

/** The outline has no assignments, so only the name tells `logRequest()` from a `cancel()` that sets a field and logs. */
function isProjectLogger({ callee, site, logs, reachesOutside }: Behavior): boolean {
  const isLog = logs && wordsOfName(callee.key).includes('log');
  const isNamedSo = isLog || /(?:logger|logging)$/iu.test(callee.participant ?? '');
  return isNamedSo && (site?.use ?? 'discarded') === 'discarded' && !reachesOutside;
}

/** The request or statement says more than the library's function that sends it. */
const isSent = ({ call, start }: CallNode): boolean =>
  call.role !== 'request' && start.event.span?.protocol !== 'other';

const isConstructor = ({ call: { name = '', owners = [] } }: CallNode): boolean =>
  /^\p{Lu}/u.test(name) && owners.includes(name);

/** A library's own kind of dictionary, such as the headers of a request. */
const isCollection = ({ call: { library, owners = [] } }: CallNode): boolean =>
  library !== undefined && owners.includes('Mapping');

const isMethod = ({ call: { owners = [] } }: CallNode): boolean => owners.length > 0;

const isErrorConstructor = (node: CallNode): boolean =>
  isConstructor(node) && node.call.owners?.some((one) => /^(?:Error|Exception|Throwable)$/u.test(one)) === true;
