/** Generates a small program and its true diagram from a seed. */
import { Random } from '../../../../testing/generators/random.ts';
import * as flow from './control-flow.ts';
import * as exits from './exits.ts';
import * as frameworks from './frameworks.ts';
import * as handOffs from './hand-offs.ts';
import * as runs from './runs.ts';
import { join, Scope, type Draft, type Fault, type Fragment, type Lines } from './scope.ts';
import * as turns from './turns.ts';

interface Construct {
  readonly build: (scope: Scope) => Fragment;
  /** It must be a statement of the entry. Any other construct may be one layer down. */
  readonly isEntryOnly?: true;
  /** A program has at most one construct of a group. */
  readonly group?: string;
}

const TABLE = {
  opt: { build: flow.opt },
  alt: { build: flow.alt },
  loop: { build: flow.loop },
  par: { build: flow.par },
  guard: { build: flow.guard, isEntryOnly: true },
  innerGuard: { build: flow.innerGuard },
  drawnReturn: { build: flow.drawnReturn },
  helper: { build: flow.helper },
  getters: { build: flow.getters },
  twice: { build: flow.twice },
  recover: { build: flow.recover },
  errorBranch: { build: flow.errorBranch },
  // Without an entry arrow, nothing says that a call of `handle()` starts again from the top.
  recursion: { build: runs.recursion, isEntryOnly: true, group: 'entry' },
  undrawnRecursion: { build: runs.undrawnRecursion, isEntryOnly: true, group: 'entry' },
  noEntryArrow: { build: runs.noEntryArrow, isEntryOnly: true, group: 'entry' },
  hook: { build: runs.hook },
  mockedHelper: { build: runs.mockedHelper },
  mockedLayer: { build: runs.mockedLayer },
  middleware: { build: handOffs.middleware },
  callback: { build: handOffs.callback },
  queuedData: { build: handOffs.queuedData },
  queuedFunction: { build: handOffs.queuedFunction },
  background: { build: handOffs.background },
  lazyQuery: { build: handOffs.lazyQuery },
  generator: { build: turns.generator },
  transaction: { build: turns.transaction },
  listener: { build: turns.listener },
  routerMiddleware: { build: frameworks.routerMiddleware },
  nestedReturn: { build: exits.nestedReturn },
  databaseHook: { build: frameworks.databaseHook },
  databaseTransaction: { build: frameworks.databaseTransaction },
  event: { build: frameworks.event },
  nestedThrow: { build: exits.nestedThrow },
} as const satisfies Record<string, Construct>;

export type ConstructName = keyof typeof TABLE;

export const isConstructName = (name: string): name is ConstructName => Object.hasOwn(TABLE, name);
export const CONSTRUCT_NAMES: readonly ConstructName[] = Object.keys(TABLE).filter(isConstructName);

const CONSTRUCTS: Readonly<Record<ConstructName, Construct>> = TABLE;
/** Seeds choose from a fixed list, so that a seed keeps its program. `--constructs` combines the later ones. */
const SEEDED = CONSTRUCT_NAMES.slice(0, CONSTRUCT_NAMES.indexOf('lazyQuery') + 1);
/** The constructs that decide what a recorded diagram must show, and those that a seed combines with them. */
export const APPLICATION_CONSTRUCTS = CONSTRUCT_NAMES.slice(CONSTRUCT_NAMES.indexOf('routerMiddleware'));
const COMPANIONS: readonly ConstructName[] = [
  'opt',
  'alt',
  'loop',
  'par',
  'helper',
  'middleware',
  'transaction',
  'listener',
];
const CONSTRUCTS_PER_PROGRAM = 3;
const VERBS = [
  'weigh',
  'stamp',
  'seal',
  'route',
  'price',
  'pack',
  'sign',
  'file',
  'rank',
  'quote',
  'notify',
  'reserve',
];
const NOUNS = ['Parcel', 'Invoice', 'Label', 'Crate', 'Permit', 'Manifest'];

/** What determines a program. The fault changes only its code. */
export interface Recipe {
  readonly seed: number;
  readonly constructs: readonly ConstructName[];
  readonly fault?: Fault;
  /** Each method that calls no other makes a write. */
  readonly hasWrites?: boolean;
}

/** A program whose entry is `Desk.handle`, in all languages. */
export interface Program extends Pick<
  Draft,
  'classes' | 'flags' | 'sequences' | 'beforeEntry' | 'afterEntry' | 'writes' | 'exits'
> {
  readonly arrows: Lines;
}

/** The constructs that a seed combines. */
export function constructsOf(seed: number): ConstructName[] {
  const random = new Random(~seed);
  const groupOf = (name: ConstructName): string => CONSTRUCTS[name].group ?? name;
  const chosen: ConstructName[] = [];
  while (chosen.length < CONSTRUCTS_PER_PROGRAM) {
    const name = random.of(SEEDED);
    if (name !== undefined && !chosen.map(groupOf).includes(groupOf(name))) chosen.push(name);
  }
  return chosen;
}

/** A program with writes. Any three seeds in a row have all constructs of an application. */
export function recipeWithWrites(seed: number): Recipe {
  const first = (2 * seed) % APPLICATION_CONSTRUCTS.length;
  const companion = new Random(~seed).of(COMPANIONS) ?? 'opt';
  return { seed, constructs: [...APPLICATION_CONSTRUCTS.slice(first, first + 2), companion], hasWrites: true };
}

/** The entry makes a few plain calls, with the constructs between them or one layer down. */
export function generate(recipe: Recipe): Program {
  const draft = emptyDraft(recipe);
  const desk = new Scope(draft, 'Desk');
  const sequence = desk.sequence();
  const middle = recipe.constructs.map((name) => place(CONSTRUCTS[name], desk));
  middle.splice(draft.random.below(middle.length + 1), 0, sequence);
  const body = join(flow.nestedCall(desk), ...middle, desk.call());
  desk.method('Desk', 'handle', body);
  const entry = draft.hasEntryArrow ? ['actor Clerk', 'Clerk->>Desk: handle()'] : [];
  return { ...draft, arrows: [...entry, ...body.arrows, ...draft.lastArrows.flat()] };
}

function place({ build, isEntryOnly }: Construct, desk: Scope): Fragment {
  if (isEntryOnly === true || desk.draft.random.oneIn(2)) return build(desk);
  return desk.call((inner) => join(inner.call(), build(inner)));
}

const emptyDraft = ({ seed, fault, hasWrites = false }: Recipe): Draft => ({
  random: new Random(seed),
  fault,
  unusedNames: VERBS.flatMap((verb) => NOUNS.map((noun) => verb + noun)),
  classes: new Map(),
  flags: [],
  sequences: [],
  beforeEntry: [],
  afterEntry: [],
  lastArrows: [],
  hasEntryArrow: true,
  hasWrites,
  writes: [],
  writeCount: 0,
  exits: [],
});
