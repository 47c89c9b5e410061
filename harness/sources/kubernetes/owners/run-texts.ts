/** Gives each run its notes, and its answer to what the operator did in place of an arrow. */
import type { SourceRun } from '../../../core/checker/monitor/source-run.ts';
import type { Flow } from '../../../core/contract/index.ts';
import type { RunInput } from '../../../core/source.ts';
import type { Claims, Strays } from './claims.ts';
import type { OwnerRun } from './excuses.ts';
import type { RootFinder } from './families.ts';
import { insteadOf, listWrites, notesOf, placeOf, strayNotes, surplusNotes } from './notes.ts';
import { did, type ApiObject, type ObjectRequest } from './objects.ts';
import type { Pass } from './periods.ts';
import { undrawnWritesOf } from './undrawn.ts';
import { asNotes } from '../../../core/verdict/index.ts';

/** What was found in a log. */
interface Found {
  readonly input: RunInput;
  readonly flow: Flow;
  readonly requests: readonly ObjectRequest[];
  readonly rootOf: RootFinder;
  readonly strays: Strays;
  /** Each with the claims of all its objects. */
  readonly passes: readonly (Pass & { readonly all: Claims })[];
}

type Texts = Pick<SourceRun, 'insteadOf' | 'notes' | 'lack'>;

/** Returns the function that writes the texts of one run. */
export function textsOf(found: Found): (run: OwnerRun) => Texts {
  const { input, flow, requests, strays, passes } = found;
  const { contract, events } = input;
  const undrawn = undrawnIn(found);
  const ofSameKind = insteadOf(requests, flow);
  const surplus = surplusNotes(
    contract,
    passes.map(({ all }) => all),
    flow,
  );
  const writes = listWrites([...undrawn.values()].flat(), events);
  const changesNothing = (one: ObjectRequest): boolean => did(one, 'same') && did(one, 'update');
  const kind = [...undrawn.values()].flat().every(changesNothing) ? 'assumed' : 'undrawn-write';
  const note = `the operator also sends ${writes}, which no arrow draws; if that is no bug, draw it, in an "opt" if only some runs have it`;
  const ofAll =
    flow.operator?.allowsUndrawn === true
      ? []
      : [...asNotes('undrawn-write', surplus), ...asNotes(kind, writes === '' ? [] : [note])];
  const claimed = new Set(passes.flatMap(({ all }) => all.flat().map(({ request }) => request)));
  const used = new Map([...strays].filter(([, own]) => own.some((one) => claimed.has(one))));
  const shared = passes.length > 1 ? strayNotes(contract, used) : [];
  return ({ root, claims, bodiless }) => ({
    notes: [...asNotes('unchecked-order', notesOf(contract, claims)), ...asNotes('shared-event', shared), ...ofAll],
    lack:
      bodiless &&
      `the entry in ${placeOf(bodiless, events)} has no body, which finalizers and states are read from; if it was truncated, raise --audit-log-truncate-max-event-size`,
    insteadOf({ index }) {
      const own = listWrites(undrawn.get(root) ?? [], events);
      const texts = [own && `in its place, the operator sent ${own}`, ofSameKind(root, index)];
      return texts.filter(Boolean).join('; ') || undefined;
    },
  });
}

/** A caller that is also the test sends many writes that are not the operator's. */
function undrawnIn({
  input,
  flow: { operator },
  requests,
  rootOf,
  strays,
  passes,
}: Found): ReadonlyMap<ApiObject | undefined, readonly ObjectRequest[]> {
  if (operator === undefined || operator.isShared) return new Map();
  const matched = new Set(input.matched.map(({ index }) => index));
  // An update of a shared object, such as a Node, may be drawn for another run.
  const repeats = requests.filter((one) => matched.has(one.index) && !did(one, 'create', 'delete') && !rootOf(one));
  const claimed = passes.flatMap(({ all }) => all.flat().map(({ request }) => request));
  const drawn = new Set([...claimed, ...[...strays.values()].flat(), ...repeats].map(({ index }) => index));
  return undrawnWritesOf(requests, { passes, rootOf, drawn }, operator);
}
