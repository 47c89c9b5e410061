/** The parts from which a generated program is built: calls, methods, and the inputs of its tests. */
import type { Random } from '../../../../testing/generators/random.ts';

/** Lines of text. A nested list is indented by one more level. */
export type Lines = readonly (string | Lines)[];

/** The same code in each language. Python's names are converted to snake case when its files are written. */
export interface Code {
  readonly node: Lines;
  readonly python: Lines;
}

export type Language = keyof Code;

/** Statements, and the Mermaid lines that are true of them. */
export interface Fragment extends Code {
  readonly arrows: Lines;
}

/** One call of a new method. Its code is a statement that awaits it. */
export interface Call extends Fragment {
  readonly to: string;
  readonly name: string;
  /** The call without its `await`. */
  readonly expression: Readonly<Record<Language, string>>;
}

/** Changes to code that the diagram rules out. `skip` drops a call in half of the tests. */
export const CHANGES = ['drop', 'double', 'swap', 'skip'] as const;

/** `hide` puts a call behind a condition that no test meets. Only a remedy, which reads the source, tells it from `drop`. */
export const REMEDIED_CHANGES = [...CHANGES, 'hide'] as const;

/** A change to one of a program's sequences, which are numbered from 0. */
export interface Fault {
  readonly change: (typeof REMEDIED_CHANGES)[number];
  readonly sequence: number;
}

/** A condition that two tests turn on. `setup` is code that they run first. */
interface Flag {
  readonly name: string;
  readonly setup: Code;
}

/** A method of `sender` returns or throws after its call of `last`, and so does not make the `skipped` calls. */
export interface Exit {
  readonly sender: string;
  readonly last: string;
  readonly skipped: readonly string[];
}

/** Everything that the scopes of one program collect. */
export interface Draft {
  readonly random: Random;
  readonly fault: Fault | undefined;
  readonly unusedNames: string[];
  /** By class: its members. */
  readonly classes: Map<string, Code[]>;
  readonly flags: Flag[];
  /** For each sequence: the names of its first two calls, which a fault changes. */
  readonly sequences: (readonly [string, string])[];
  /** Code that every test runs before and after it calls the entry. */
  readonly beforeEntry: Code[];
  readonly afterEntry: Code[];
  /** Arrows that follow those of the entry. */
  readonly lastArrows: Lines[];
  hasEntryArrow: boolean;
  readonly hasWrites: boolean;
  /** The names of the writes that the entry can reach, and the number of all writes. */
  readonly writes: string[];
  writeCount: number;
  readonly exits: Exit[];
}

export const NOTHING: Fragment = { node: [], python: [], arrows: [] };

const CLASSES = ['Ledger', 'Vault', 'Courier', 'Scale', 'Printer', 'Archive'];

/** Puts fragments one after the other. */
export const join = (...parts: readonly Fragment[]): Fragment => ({
  node: parts.flatMap(({ node }) => node),
  python: parts.flatMap(({ python }) => python),
  arrows: parts.flatMap(({ arrows }) => arrows),
});

/** The body of a method that calls no other. */
const leaf = (scope: Scope): Fragment => (scope.draft.hasWrites ? scope.write() : NOTHING);

/** Builds the statements of one method of the class `self`. Each method takes the test's input, `o`. */
export class Scope {
  readonly draft: Draft;
  readonly self: string;
  /** The classes whose calls enclose this method. */
  readonly #callers: readonly string[];

  constructor(draft: Draft, self: string, callers: readonly string[] = []) {
    this.draft = draft;
    this.self = self;
    this.#callers = callers;
  }

  /** The scope of a method of `to` that this one calls. */
  inside(to: string): Scope {
    return new Scope(this.draft, to, [...this.#callers, this.self]);
  }

  /** A function name that the program does not have yet. */
  name(): string {
    const { unusedNames, random } = this.draft;
    const [name] = unusedNames.splice(random.below(unusedNames.length), 1);
    if (name === undefined) throw new Error('A program has fewer functions than there are names.');
    return name;
  }

  /** A class that has no call in progress, so that the diagram shows which call an arrow is inside. */
  receiver(): string {
    const idle = CLASSES.filter((name) => name !== this.self && !this.#callers.includes(name));
    const name = this.draft.random.of(idle);
    if (name === undefined) throw new Error('A program has fewer layers than there are classes.');
    return name;
  }

  /** The name of a new condition. */
  flag(setup: Code = NOTHING): string {
    const name = `when${this.draft.flags.length + 1}`;
    this.draft.flags.push({ name, setup });
    return name;
  }

  /** Adds members to a class. */
  define(owner: string, members: Code): void {
    const { classes } = this.draft;
    classes.set(owner, [...(classes.get(owner) ?? []), members]);
  }

  /** Adds an asynchronous method, which lets other work run before its body. */
  method(owner: string, name: string, body: Code): void {
    this.define(owner, {
      node: [`async ${name}(o) {`, ['await null;'], body.node, '}'],
      python: [`async def ${name}(self, o):`, ['await asyncio.sleep(0)'], body.python],
    });
  }

  /** A call of a method of another class, whose body `build` makes. Half of all calls have a drawn reply. */
  call(build: (inner: Scope) => Fragment = leaf, hasReply = this.draft.random.oneIn(2)): Call {
    const to = this.receiver();
    const name = this.name();
    const body = build(this.inside(to));
    this.method(to, name, body);
    const target = `${to.toLowerCase()}.${name}(o)`;
    return {
      to,
      name,
      expression: { node: target, python: `self.${target}` },
      node: [`await ${target};`],
      python: [`await self.${target}`],
      arrows: [`${this.self}->>${to}: ${name}()`, ...body.arrows, ...(hasReply ? [`${to}-->>${this.self}: done`] : [])],
    };
  }

  /** A write to an object of the library. */
  write(target = 'db', name = `saveRow${++this.draft.writeCount}`): Fragment {
    this.draft.writes.push(name);
    const statement = `await ${target}.${name}(o)`;
    return { node: [`${statement};`], python: [statement], arrows: [`${this.self}->>${target}: ${name}()`] };
  }

  /** Three calls in a row. The program's fault, if it is in this sequence, changes the code but not the arrows. */
  sequence(): Fragment {
    const firstWrite = this.draft.writes.length;
    const [first, second, last] = [this.call(), this.call(), this.call()];
    const { fault, sequences } = this.draft;
    const isChanged = fault?.sequence === sequences.length;
    if (isChanged && fault.change === 'drop') this.draft.writes.splice(firstWrite, 1);
    sequences.push([first.name, second.name]);
    const calls = isChanged ? changed(first, second, fault.change) : [first, second];
    return { ...join(...calls, last), arrows: join(first, second, last).arrows };
  }
}

function changed(first: Fragment, second: Fragment, change: Fault['change']): Fragment[] {
  const above = (count: number): Fragment => ({
    node: [`if (o.count > ${count}) {`, first.node, '}'],
    python: [`if o.count > ${count}:`, first.python],
    arrows: [],
  });
  return {
    drop: [second],
    double: [first, first, second],
    swap: [second, first],
    skip: [above(1), second],
    hide: [above(9), second],
  }[change];
}
