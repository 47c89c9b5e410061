/** Says why a call may be drawn. "What is drawn" in README.md describes the roles. */
import { hasBody, hasFailed, type CallNode } from '../../../extras/calls/checker/index.ts';
import { effectOfCall, isDiagnostics } from '../../../extras/spans/conventions/index.ts';
import { effectOfName } from '../../../core/operations/index.ts';
import type { FunctionOutline } from '../../../core/trace/index.ts';
import type { Callee } from './naming.ts';
import { hasMessageOnly, type Site } from './sites.ts';

/** From the least important to the most. A call that leads to a read or a write has that role too. */
export const ROLE = { none: 0, helper: 1, step: 2, command: 3, read: 4, guard: 5, write: 6 } as const;

/** A call in its source. */
export interface Subject {
  readonly node: CallNode;
  readonly callee: Callee;
  readonly site: Site;
  /** The source of the function that ran. */
  readonly definition: FunctionOutline | undefined;
}

/** What all calls of one function show about it. */
export interface Usage {
  /** The role of the most important effect that it is or leads to. */
  effect: number;
  /** Its own code threw. */
  throws: boolean;
  /** It calls other code of the project. */
  hasSteps: boolean;
}

const CHECK = /^_?(?:validat|verif|check|authenticat|authori[sz]|assert|ensure|compare$)/u;
/** The methods that run a query which other calls have built. */
const FETCH = /^(?:all|first|one|scalar|exec|paginate|open|stat)/u;

/** The first rule that applies gives the role. */
const RULES: readonly (readonly [keyof typeof ROLE, (call: Subject, usage: Usage) => boolean])[] = [
  ['none', (call) => call.callee.kind === 'none' || call.callee.name === undefined || isLogging(call)],
  ['none', ({ callee, node }) => callee.kind === 'library' && node.children.some(isSent)],
  ['write', (_, { effect }) => effect === ROLE.write],
  ['none', ({ site, node }) => site.outline?.use === 'thrown' || isConstructor(node)],
  ['guard', ({ node }) => throwsItself(node) || CHECK.test(node.call.name ?? '')],
  ['guard', ({ site }, { throws }) => throws && site.outline?.use === 'discarded'],
  ['read', (_, { effect }) => effect === ROLE.read],
  ['none', ({ site }) => site.isInMessage === true || hasMessageOnly(site.outline)],
  ['command', ({ site, callee }) => site.outline?.use === 'awaited' && callee.kind === 'code'],
  ['step', ({ site }) => site.outline?.use === 'awaited'],
  ['none', ({ callee, definition }) => callee.kind !== 'code' || definition?.isAccessor === true],
  [
    'command',
    ({ site, definition }) => !site.isInSource || site.outline?.use === 'discarded' || definition?.isAsync === true,
  ],
  ['step', (_, { hasSteps }) => hasSteps],
];

export const roleOf = (call: Subject, usage: Usage): number =>
  ROLE[RULES.find(([, applies]) => applies(call, usage))?.[0] ?? 'helper'];

export const throwsItself = (node: CallNode): boolean =>
  hasBody(node) && hasFailed(node) && !node.children.some(hasFailed);

export const isLogging = ({ node }: Subject): boolean => isDiagnostics(node.call, node.start.event);

/** The role of the call as an effect. A client has many methods that only describe a query, or look at a result. */
export function ownEffectOf({ node, site, callee }: Subject): number {
  const effect = effectOfCall(node.call, node.start.event);
  if (effect === undefined || callee.kind === 'none') return ROLE.none;
  if (effect.isWrite) return ROLE.write;
  if (isLookup(node)) return ROLE.none;
  return isSent(node) || site.outline?.use === 'awaited' || isQuery(node, site) ? ROLE.read : ROLE.none;
}

/** It reads a setting, or an item of a library's own kind of dictionary. */
const isLookup = ({ call: { receiver = [], owners = [] } }: CallNode): boolean =>
  /^_?(?:config\w*|env)$/iu.test(receiver.at(-1) ?? '') ||
  owners.some((one) => /Mapping$|^ColumnCollection$/u.test(one));

function isQuery(node: CallNode, { outline }: Site): boolean {
  const { name = '', isMock, receiver, library, written = '' } = node.call;
  // To open a file says as much as to read it.
  if (name.startsWith('_') || library === 'io') return name === 'open';
  const isAsked =
    isMock === true && !written.endsWith('()') && (outline === undefined || outline.resultName !== undefined);
  return [isAsked, hasBody(node), FETCH.test(name), receiver !== undefined && effectOfName(name) === 'read'].includes(
    true,
  );
}

/** The request or statement says more than the library's function that sends it. */
const isSent = ({ call, start }: CallNode): boolean =>
  call.role !== 'request' && start.event.span?.protocol !== 'other';

const isConstructor = ({ call: { name = '', owners = [] } }: CallNode): boolean =>
  /^\p{Lu}/u.test(name) && owners.includes(name);
