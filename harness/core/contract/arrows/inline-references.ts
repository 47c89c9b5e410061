import type { Read } from '../../base/diagnostics/index.ts';
import { append } from '../../base/collections/index.ts';
import {
  walkDiagram,
  type Activation,
  type Diagram,
  type Fragment,
  type Item,
  type Message,
  type Note,
  type Participant,
  type Place,
} from '../../diagram/index.ts';
import { Findings } from '../findings.ts';
import { foldName, quoted } from '../patterns/names.ts';

/** Limits on the number of inlined messages and fragments, and on the depth of references. */
const INLINED_MAX = 10_000;
const DEPTH_MAX = 50;

/**
 * Replaces each reference with the diagram in `library` whose name, title or file name matches its text. Participants are
 * merged by name, and messages keep their source locations. An unresolved reference stays in place and is not checked.
 */
export function inlineReferences(diagram: Diagram, library: readonly Diagram[]): Read<Diagram> {
  const findings = new Findings(diagram.file, null);
  if (!diagram.fragments.some(isReference)) return { value: diagram, diagnostics: [] };
  const value = new Inliner(diagram, byNames(library), findings).inline();
  return { value, diagnostics: findings.diagnostics };
}

/** Only an empty `ref` with a name is a reference. One that contains arrows is an ordinary frame. */
const isReference = ({ kind, operands }: Fragment): boolean =>
  kind === 'ref' && operands.every(({ items }) => items.length === 0) && (operands[0]?.guard ?? '').trim() !== '';

/** A diagram being inlined, with maps from its participant IDs and message indexes to those of the result. */
interface Copy {
  readonly diagram: Diagram;
  /** The chain of references from the root diagram to this one. */
  readonly chain: readonly Diagram[];
  readonly ids: ReadonlyMap<string, string>;
  readonly messages: Map<number, number>;
}

class Inliner {
  readonly #root: Diagram;
  readonly #named: ReadonlyMap<string, readonly Diagram[]>;
  readonly #findings: Findings;
  readonly #participants: Participant[] = [];
  readonly #messages: Message[] = [];
  readonly #fragments: Fragment[] = [];
  readonly #notes: Note[] = [];
  readonly #activations: Activation[] = [];
  /** Participants that more than one diagram creates or destroys. Their lifetimes are not checked. */
  readonly #reborn = new Set<string>();
  #inlined = 0;
  #isFull = false;

  constructor(root: Diagram, named: ReadonlyMap<string, readonly Diagram[]>, findings: Findings) {
    this.#root = root;
    this.#named = named;
    this.#findings = findings;
  }

  inline(): Diagram {
    const items: Item[] = [];
    this.#participants.push(...this.#root.participants.map(withoutLifetime));
    const ids = new Map(this.#root.participants.map(({ id }) => [id, id]));
    this.#copy({ diagram: this.#root, chain: [this.#root], ids, messages: new Map() }, items);
    return {
      ...this.#root,
      participants: this.#participants,
      messages: this.#messages,
      fragments: this.#fragments,
      items,
      notes: this.#notes.sort((a, b) => a.before - b.before),
      activations: this.#activations.sort((a, b) => a.before - b.before),
    };
  }

  #copy(copy: Copy, top: Item[]): void {
    const operandsOf = new Map<number, readonly { readonly items: Item[] }[]>();
    for (const event of walkDiagram(copy.diagram)) {
      const { fragment = -1, operand = 0 } = event.inside ?? {};
      const out = operandsOf.get(fragment)?.[operand]?.items ?? top;
      if (event.kind === 'message') this.#addMessage(copy, event.message, event.index, out);
      else if (event.kind === 'enter') operandsOf.set(event.index, this.#addFragment(copy, event.fragment, out));
    }
    this.#finish(copy);
  }

  #addMessage(copy: Copy, message: Message, index: number, out: Item[]): void {
    this.#count(copy);
    const added = this.#messages.length;
    this.#messages.push({
      ...message,
      from: idOf(copy, message.from),
      to: idOf(copy, message.to),
      at: this.#placeIn(copy.diagram, message.at),
      ...arrivalAt(message.received, added - index),
    });
    copy.messages.set(index, added);
    out.push({ message: added });
  }

  /** Returns the operands of the copy. They are still empty, unless the fragment is a reference. */
  #addFragment(copy: Copy, fragment: Fragment, out: Item[]): readonly { readonly items: Item[] }[] {
    this.#count(copy);
    const operands = fragment.operands.map(({ guard, at }) => ({
      guard,
      at: this.#placeIn(copy.diagram, at),
      items: [] as Item[],
    }));
    const at = this.#placeIn(copy.diagram, fragment.at);
    const target = isReference(fragment) ? this.#targetOf(copy, fragment, at) : null;
    const inlined = target === null ? {} : { inlined: { name: target.name, file: target.file } };
    out.push({ fragment: this.#fragments.push({ ...fragment, at, operands, ...inlined }) - 1 });
    const [first] = operands;
    if (target !== null && first !== undefined) {
      const ids = this.#joined(target);
      this.#copy({ diagram: target, chain: [...copy.chain, target], ids, messages: new Map() }, first.items);
    }
    return operands;
  }

  /** The diagram that a reference names. Null if there is none, or if it cannot be inlined. */
  #targetOf({ diagram, chain }: Copy, { operands }: Fragment, at: Place): Diagram | null {
    const text = operands[0]?.guard ?? '';
    const called = this.#named.get(foldName(text)) ?? [];
    const inFile = called.filter(({ file }) => file === diagram.file);
    const [target, second] = inFile.length === 1 ? inFile : called;
    if (target === undefined) return null;
    if (second !== undefined && inFile.length !== 1) {
      const places = called.slice(0, 3).map(({ name, file }) => `${quoted(name)} in ${file}`);
      this.#findings.inDrawing(at, {
        code: 'CON110',
        severity: 'warning',
        message: `${called.length} diagrams are named ${quoted(text)}, so the reference is not checked`,
        hint: `give them distinct names: ${places.join(', ')}`,
      });
      return null;
    }
    return this.#isPossible(target, chain, at) ? target : null;
  }

  #isPossible(target: Diagram, chain: readonly Diagram[], at: Place): boolean {
    if (target.dialect === 'steps') {
      this.#findings.inDrawing(at, {
        code: 'CON113',
        severity: 'warning',
        message: `${quoted(target.name)} is a list of steps without arrows, so the reference is not checked`,
        hint: 'refer to a sequence diagram, or draw the messages here',
      });
      return false;
    }
    const first = chain.findIndex((one) => nameInAll(one) === nameInAll(target));
    if (first >= 0) {
      const way = [...chain.slice(first), target].map(({ name }) => quoted(name));
      this.#findings.inDrawing(at, {
        code: 'CON111',
        message: `circular reference: ${way.join(' refers to ')}`,
        hint: 'remove one of the references, or use a loop',
      });
      return false;
    }
    if (chain.length <= DEPTH_MAX && this.#inlined <= INLINED_MAX) return true;
    if (this.#isFull) return false;
    this.#isFull = true;
    this.#findings.inDrawing(at, {
      code: 'CON112',
      message: `references are nested more than ${DEPTH_MAX} levels deep, or add more than ${INLINED_MAX} arrows and fragments`,
      hint: 'check the diagrams separately',
    });
    return false;
  }

  #count({ chain }: Copy): void {
    if (chain.length > 1) this.#inlined++;
  }

  /** Maps the participant IDs of `target` to those of the result, adding new participants. */
  #joined(target: Diagram): ReadonlyMap<string, string> {
    const ids = new Map<string, string>();
    for (const participant of target.participants) {
      const known = this.#participants.find((one) => isSame(one, participant));
      if (known !== undefined) {
        ids.set(participant.id, known.id);
        continue;
      }
      const id = this.#freeId(participant);
      const at = this.#placeIn(target, participant.at);
      this.#participants.push(withoutLifetime({ ...participant, id, label: labelOf(participant), at }));
      ids.set(participant.id, id);
    }
    return ids;
  }

  #freeId({ id, label }: Participant): string {
    const isTaken = (name: string): boolean => this.#participants.some((one) => one.id === name);
    if (!isTaken(id)) return id;
    let free = label;
    for (let count = 2; isTaken(free); count++) free = `${label} (${count})`;
    return free;
  }

  /** Copies a diagram's notes, activations and lifetimes, once all its messages have been copied. */
  #finish(copy: Copy): void {
    const { diagram, messages } = copy;
    const before = (index: number): number => messages.get(index) ?? this.#messages.length;
    for (const note of diagram.notes)
      this.#notes.push({
        ...note,
        participants: note.participants.map((id) => copy.ids.get(id) ?? id),
        at: this.#placeIn(copy.diagram, note.at),
        before: before(note.before),
      });
    for (const activation of diagram.activations)
      this.#activations.push({
        ...activation,
        participant: copy.ids.get(activation.participant) ?? activation.participant,
        before: before(activation.before),
      });
    for (const participant of diagram.participants) this.#setLifetime(copy, participant);
  }

  #setLifetime({ ids, messages }: Copy, { id, createdBy, destroyedBy }: Participant): void {
    const created = messages.get(createdBy ?? -1);
    const destroyed = messages.get(destroyedBy ?? -1);
    const position = this.#participants.findIndex((one) => one.id === ids.get(id));
    const known = this.#participants[position];
    if (known === undefined || (created === undefined && destroyed === undefined)) return;
    const isAgain = known.createdBy !== undefined || known.destroyedBy !== undefined || this.#reborn.has(known.id);
    if (isAgain) this.#reborn.add(known.id);
    this.#participants[position] = isAgain
      ? withoutLifetime(known)
      : {
          ...known,
          ...(created === undefined ? {} : { createdBy: created }),
          ...(destroyed === undefined ? {} : { destroyedBy: destroyed }),
        };
  }

  /** Adds the file name to a location, unless it is in the root diagram's file. */
  #placeIn({ file }: Diagram, at: Place): Place {
    return file === this.#root.file ? at : { file, ...at };
  }
}

const idOf = ({ ids }: Copy, id: string | null): string | null => (id === null ? null : (ids.get(id) ?? id));

/**
 * Shifts the position of a receipt that is drawn below its send. A plain shift is enough, because no fragment, and so
 * no inlined reference, can lie between the two.
 */
const arrivalAt = (received: Message['received'], shift: number): Pick<Message, 'received'> =>
  received === undefined ? {} : { received: { ...received, after: received.after + shift } };

const withoutLifetime = ({ id, label, kind, at }: Participant): Participant => ({ id, label, kind, at });

/** Compares participants by label. A shared ID is not enough, because it may be an alias: `A as Api`, `A as Auth`. */
function isSame(one: Participant, other: Participant): boolean {
  const label = foldName(labelOf(other));
  return (
    foldName(labelOf(one)) === label || foldName(one.id) === label || foldName(labelOf(one)) === foldName(other.id)
  );
}

const labelOf = ({ id, label }: Participant): string => (label === '' ? id : label);

/** Indexes diagrams by name (with and without extension), by title, and by file name if the file has only one. */
function byNames(library: readonly Diagram[]): ReadonlyMap<string, readonly Diagram[]> {
  // A file may be listed twice: directly, and through its folder.
  const drawings = [...new Map(library.map((one) => [nameInAll(one), one])).values()];
  const inFile = Map.groupBy(drawings, ({ file }) => file);
  const named = new Map<string, Diagram[]>();
  for (const drawing of drawings) {
    const { name, title, file } = drawing;
    const stem = inFile.get(file)?.length === 1 ? [withoutExtension(file.slice(file.search(/[^/\\]*$/u)))] : [];
    const names = [name, withoutExtension(name), ...(title === undefined ? [] : [title]), ...stem].map(foldName);
    for (const called of new Set(names)) append(named, called, drawing);
  }
  return named;
}

const withoutExtension = (name: string): string => name.replace(/\.\w+$/u, '');

const nameInAll = ({ file, name }: Diagram): string => JSON.stringify([file, name]);
