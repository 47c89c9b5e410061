/** Finds whose code a recorded call entered. */
import { readFunction, type WrittenCall } from '../../../../core/contract/index.ts';
import type { CallsFacts } from '../../../../core/trace/index.ts';
import type { RecordedCall } from '../../../spans/conventions/index.ts';
import type { CallNode } from '../call-tree.ts';
import type { Project } from './arrows.ts';
import { foldIdentifier } from './names.ts';
import type { Participants } from './participants.ts';

/** What a function is to one diagram, as it is called at one call site. */
export interface Callee {
  readonly call: RecordedCall;
  /** The function's name, without case and separators. */
  readonly name: string;
  /** Equal for all calls of one function. */
  readonly id: string;
  /** The participant whose code ran. Without one, `standsFor` has the participants that the callee may stand for. */
  readonly owner: number | undefined;
  readonly standsFor: readonly number[];
  /** For a mock: the participants that declare the function which it replaces. */
  readonly replaces: readonly number[];
  /** The function is the owner's only because its class extends the owner's. */
  readonly isInSubclass: boolean;
  readonly written: WrittenCall | undefined;
  readonly registration: WrittenCall | undefined;
}

/** The participants that a call goes to. */
export const receiversOf = ({ owner, standsFor }: Callee): readonly number[] =>
  owner === undefined ? standsFor : [owner];

/** Equal for the calls that have the same `Callee`. */
export function calleeKeyOf({ call, start }: CallNode): string {
  const { name, file, line, owners, callerFile, receiver, module, library, isMock, written, registration } = call;
  const peers = start.event.span?.receiver.aliases;
  return [name, file, line, owners, callerFile, receiver, module, library, isMock, written, registration, peers].join(
    '\n',
  );
}

/** A mock that is called by the bare name of a function in its caller's file replaces that function. */
function withOwnModule(call: RecordedCall, participants: Participants): RecordedCall {
  const { isMock, module, receiver = [], callerFile, name = '' } = call;
  const isBare = isMock === true && module === undefined && receiver.length === 0;
  return isBare && participants.declares(callerFile, name) ? { ...call, module: callerFile } : call;
}

/** An ORM's model `Orders` extends `Model`, so it only shares its name with a class of the project that extends nothing. */
export function withoutNamesakes(call: RecordedCall, { classes = [] }: Pick<CallsFacts, 'classes'>): RecordedCall {
  const { file, isMock, owners: [own, ...bases] = [], callerFile = '' } = call;
  // In Java, a library may implement an interface with a proxy.
  if (file !== undefined || isMock === true || bases.length === 0 || callerFile.endsWith('.java')) return call;
  const declared = classes.filter(({ name }) => name === own);
  return declared.length > 0 && declared.every((one) => one.bases.length === 0) ? { ...call, owners: bases } : call;
}

/** A mock in `ordersRepo` is the OrdersRepositoryImpl that declares its function, and not the `orderRepo` behind that. */
function standIns(call: RecordedCall, participants: Participants, peers: readonly string[]): number[] {
  const byName = participants.standsFor(call, peers);
  const isConcept = byName.length > 0 && !byName.some((one) => participants.isFound(one));
  const declaring = call.isMock === true && isConcept ? participants.declaringFor(call) : [];
  return declaring.length > 0 ? declaring : byName;
}

/** Nothing stands for the `senders`, which receive no call: a variable called `client` is not the drawn Client. */
export function calleeOf(
  { call: recorded, start }: CallNode,
  { participants, facts }: Pick<Project, 'participants' | 'facts'>,
  senders: ReadonlySet<number | null>,
): Callee {
  const call = withoutNamesakes(recorded, facts);
  const { name = '', file, line, owners = [], written = '', registration = '' } = call;
  const owner = participants.ownerOf(call);
  const peers = start.event.span?.receiver.aliases ?? [];
  const placed = withOwnModule(call, participants);
  const standsFor = owner === undefined ? standIns(placed, participants, peers).filter((one) => !senders.has(one)) : [];
  const declares = (lifeline: number): boolean =>
    participants.unitsOf(lifeline).some(({ functions }) => functions.includes(name));
  return {
    call,
    name: foldIdentifier(name),
    id: [file, line, owners[0], owner, name].join(' '),
    owner,
    standsFor,
    replaces: call.isMock === true ? standsFor.filter(declares) : [],
    isInSubclass: owner !== participants.ownerOf({ ...call, owners: owners.slice(0, 1) }),
    written: readFunction(written),
    registration: readFunction(registration),
  };
}
