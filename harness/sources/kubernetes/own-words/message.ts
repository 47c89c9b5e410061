/** An event while it is being translated. Each pass of translate.ts fills in some of its fields. */
import type { Action } from '../../../core/contract/flow-types.ts';
import type { SourcedEvent } from '../../../core/trace/index.ts';
import { componentOf, type Component } from '../vocabulary/index.ts';
import { fieldsOf, textsOf, type Field } from './fields.ts';

/** Each kind owns objects of the next. */
export const KINDS = ['deployment', 'replicaset', 'pod'] as const;
export type Kind = (typeof KINDS)[number];

/** The names of an object and its owners. */
export type Names = Readonly<Partial<Record<Kind, string>>>;

/** A participant, with its name in docs/kubernetes/implementers.md. One that has none keeps its own. */
export interface Party extends Component {
  readonly name: string;
}

export interface Message {
  readonly sourced: SourcedEvent;
  readonly from: Party;
  readonly to: Party;
  /** `sender>receiver`, by role. */
  readonly route: string;
  readonly fields: readonly Field[];
  /** The values that may say what happens, the most telling first. */
  texts: readonly string[];
  names: Names;
  /** The kind of its object, which may be known without a name. No run follows an `other`, such as a node. */
  kind?: Kind | 'other' | undefined;
  action?: Action | 'delegate' | undefined;
  /** The vocabulary knows it as something that no arrow is checked against, such as a heartbeat. */
  isOutside?: boolean;
  isReply?: boolean;
  /** For a reply, its call. For a write to the store, its request. */
  cause?: Message | undefined;
  /** It may be about any of several objects. */
  isAmbiguous?: boolean;
  watchType?: 'ADDED' | 'MODIFIED' | 'DELETED';
  /**
   * Set for the hand-over and the list of a sync that no notification has caused. `working`: a list that the controller
   * acted on. `unnotified`: the controller has handled no notification of the last change, so nothing excuses the sync.
   * `late` is for the notification of a pod that its receiver had already found by listing.
   */
  timerSync?: 'idle' | 'working' | 'unnotified' | 'late' | undefined;
  /** Set for a further read or status report of a pod, with its write and replies: the sender's role and the action. */
  repeat?: string | undefined;
}

/** The participant that a name such as `kubelet-1` stands for. In a trace, a node is its kubelet. */
export function partyOf(recorded: string): Party {
  const component = componentOf({ label: recorded.replace(/[-_:#]\d+$/, ''), traced: [] });
  if (component.role === 'node') return partyOf('kubelet');
  if (component.role === 'workload')
    return { ...component, role: 'controller', name: String(component.traced[0]?.name) };
  return { ...component, name: component.traced[0]?.name ?? recorded };
}

/** The messages before any pass. */
export function messagesOf(events: readonly SourcedEvent[]): Message[] {
  const parties = new Map<string, Party>();
  const party = (name: string): Party => parties.getOrInsertComputed(name, () => partyOf(name));
  return events.map((sourced) => {
    const { event } = sourced;
    const from = party(event.from);
    const to = party(event.to);
    const route = `${from.role}>${from.name === to.name ? 'self' : to.role}`;
    const fields = fieldsOf(event);
    return { sourced, from, to, route, fields, texts: textsOf(event.label, fields), names: {} };
  });
}

/** The kind of the object that these names identify. The others are its owners. */
export const kindNamed = (names: Names): Kind | undefined => KINDS.findLast((kind) => names[kind] !== undefined);

/** Identifies that object, as in `pod/web`. Empty without a name. */
export function objectKey({ names }: Pick<Message, 'names'>): string {
  const kind = kindNamed(names);
  return kind === undefined ? '' : `${kind}/${names[kind]}`;
}

/** Whether the message has the name of its own object, and not only of an owner. */
export const isNamed = ({ names, kind = kindNamed(names) }: Message): boolean =>
  kind !== undefined && kind === kindNamed(names);
