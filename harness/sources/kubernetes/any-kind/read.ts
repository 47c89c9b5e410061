/** Reads a diagram about any kind of object, with the kinds and callers of an audit log. */
import { drawingOf } from '../../../core/contract/arrows/drawing.ts';
import type { Bound } from '../../../core/contract/arrows/bound-arrows.ts';
import type { BindingContent } from '../../../core/contract/binding/binding.ts';
import type { Flow } from '../../../core/contract/flow-types.ts';
import type { Interpreted, Vocabulary } from '../../../core/contract/compile/sources.ts';
import type { Contract, Lifeline } from '../../../core/contract/types.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { stemOf } from '../audit/index.ts';
import { isAboutOtherKinds } from '../vocabulary/index.ts';
import { readArrows, writesOf, type ReadArrow } from './arrows.ts';
import { castsOf, sends, type Casts } from './callers.ts';
import { arrowOf, entryOf, readingOf } from './entries.ts';
import { withEvidence } from './evidence.ts';
import { withFlow } from './flow.ts';
import { newKind, type Inventory } from './inventory.ts';
import { assumptionOf, operatorOf, sharingNotes } from './operator.ts';
import { partyOf, type Party } from './parties.ts';
import { replicaReadingsOf, unreadWordsOf } from './read-words.ts';
import { inventoryOfSaved, type SavedInventory } from './saved-inventory.ts';

/** The kinds that the vocabulary for pods follows. It also knows their rollouts, replicas and containers. */
const POD_KINDS: readonly unknown[] = ['pods', 'replicasets', 'deployments', 'nodes'];

/** Each arrow is compared with all others. A longer diagram was generated. */
const ARROWS_MAX = 500;

/** Undefined unless the diagram starts with another kind than those, or draws a further controller that the log has. */
export function vocabularyOfLog(diagram: Diagram, saved: SavedInventory): Vocabulary | undefined {
  if (diagram.messages.length > ARROWS_MAX) return undefined;
  const inventory = withOpeningKind(inventoryOfSaved(saved), diagram);
  const drawing = drawingOf(diagram);
  const { arrows, casts } = understand({ drawing, lifelines: drawing.lifelines, bound: new Map() }, inventory);
  const [first] = arrows.flatMap(writesOf);
  const hasOwnController = arrows.some((one) => isOfFurtherController(one, casts));
  if (first === undefined || (POD_KINDS.includes(first.kind?.resource) && !hasOwnController)) return undefined;
  return {
    isNeededBy: () => true,
    read: (own, content) => (content.instance === undefined ? read(own, content, inventory) : own),
  };
}

/** An operator's diagram may be about a kind that this log does not have. It then has no run. */
function withOpeningKind(inventory: Inventory, diagram: Diagram): Inventory {
  const [, name] = /^\w+ (?:an? |the )?([A-Z][a-z]\w+)$/.exec(diagram.messages[0]?.text ?? '') ?? [];
  if (name === undefined || !isAboutOtherKinds(diagram)) return inventory;
  const kind = newKind(`${name.toLowerCase()}s`, true);
  return { ...inventory, kinds: new Map([[stemOf(name), kind], ...inventory.kinds]) };
}

/** A write of an operator, or one with which another controller of Kubernetes manages pods. */
function isOfFurtherController(one: ReadArrow, casts: Casts): boolean {
  const { role, component } = one.from;
  const { callers = [] } = casts.get(one.from) ?? {};
  if (role === 'controller')
    return writesOf(one).length > 0 && callers.some(({ participant }) => participant === 'User');
  return (
    role === 'component' && component.role === 'other' && writesOf(one).some(({ kind }) => kind?.resource === 'pods')
  );
}

interface Understood {
  readonly parties: readonly Party[];
  readonly all: readonly ReadArrow[];
  /** Those that the diagram's own binding gives no other meaning. */
  readonly arrows: readonly ReadArrow[];
  /** The requests that the diagram's own binding has an entry for. */
  readonly boundRequests: readonly ReadArrow[];
  readonly casts: Casts;
}

function understand({ drawing, lifelines, bound }: Interpreted, inventory: Inventory): Understood {
  const parties = withUser(
    lifelines.map((lifeline) => partyOf(lifeline, inventory)),
    drawing.arrows[0]?.from,
  );
  const all = readArrows(drawing.arrows, parties, inventory);
  const arrows = all.filter(({ arrow }) => keepsReading(bound.get(arrow.index)));
  const boundRequests = all
    .filter((one) => !arrows.includes(one) && one.to.role === 'api')
    .map((one): ReadArrow => ({ ...one, is: 'requests', requests: [{ verb: 'bound', kind: undefined }] }));
  return { parties, all, arrows, boundRequests, casts: castsOf(parties, all, inventory) };
}

/** `untested` says nothing about the meaning of an arrow. */
const keepsReading = (entry: Bound | undefined): boolean =>
  entry === undefined || Object.keys(entry.details).join() === 'untested';

/** A first sender with any other name, such as `Alice` or `Argo CD`, is the user. */
const withUser = (parties: readonly Party[], sender: unknown): readonly Party[] =>
  parties.map((one, index) => (index === sender && one.role === 'other' ? { ...one, role: 'user' } : one));

const API_SERVER: Lifeline = { id: 'ApiServer', label: 'ApiServer', traced: [{ name: 'ApiServer' }], isMapped: true };

function read(own: Interpreted, content: BindingContent, inventory: Inventory): Interpreted {
  const understood = understand(own, inventory);
  const { parties, casts } = understood;
  const untested = waiversOf(own);
  const arrows = withEvidence(
    understood.arrows,
    casts,
    inventory,
    untested.map(({ drawn }) => drawn),
  );
  const lifelines = parties.map((party) => lifelineOf(party, casts));
  const drawnApi = parties.findIndex(({ role }) => role === 'api');
  if (drawnApi < 0) lifelines.push(API_SERVER);
  const bound = new Map(own.bound);
  const sent = [...own.drawing.arrows];
  for (const one of arrows) {
    const details = entryOf(one, arrows);
    if (details !== undefined) bound.set(one.arrow.index, { details, path: ['vocabulary'] });
    sent[one.arrow.index] = arrowOf(one, drawnApi < 0 ? parties.length : drawnApi);
  }
  const textReadings = arrows.flatMap(replicaReadingsOf);
  return {
    bound,
    lifelines,
    drawing: { ...own.drawing, lifelines, arrows: sent },
    withRules: (contract, { plans }) => ({
      ...withFlow(contract, [...arrows, ...understood.boundRequests], plans, {
        ...findingsOf(understood, arrows, content),
        untested,
      }),
      readings: readingsOf(arrows, inventory),
      ...(textReadings.length > 0 && { textReadings }),
    }),
  };
}

function lifelineOf(party: Party, casts: Casts): Lifeline {
  const { lifeline, role } = party;
  const traced = role === 'api' ? API_SERVER.traced : (casts.get(party)?.callers ?? []).map(({ name }) => ({ name }));
  return lifeline.isMapped === true || traced.length === 0 ? lifeline : { ...lifeline, traced, isMapped: true };
}

const readingsOf = (arrows: readonly ReadArrow[], inventory: Inventory): NonNullable<Contract['readings']> =>
  arrows.flatMap((one) =>
    [readingOf(one) ?? []]
      .flat()
      .map((text) => ({ drawn: one.arrow.drawn, text, unread: unreadWordsOf(one, inventory) })),
  );

const waiversOf = ({ drawing, bound }: Interpreted): NonNullable<Flow['untested']> =>
  drawing.arrows.flatMap(({ index, drawn }) =>
    [bound.get(index)?.details.untested ?? []].flat().map((reason) => ({ drawn, reason })),
  );

/** What this log shows about the participants, and what it lacks. `arrows` are as `withEvidence` left them. */
function findingsOf(
  { all, casts }: Understood,
  arrows: readonly ReadArrow[],
  { closed }: BindingContent,
): Partial<Flow> {
  const reasonsOf = (is: ReadArrow['is']): readonly string[] =>
    arrows.flatMap((one) => (one.is === is && 'reason' in one ? one.reason : []));
  const [lack] = isUnexercised(arrows, casts) ? [] : reasonsOf('unrecorded');
  const assumption = assumptionOf(casts, all);
  const sharing = sharingNotes(casts, all);
  const checked = arrows.filter(({ is }) => is === 'requests');
  return {
    lack,
    confirmation: assumption?.line,
    operator: { ...operatorOf(casts, { all, checked }), allowsUndrawn: closed === false },
    notes: [
      ...(assumption === undefined ? [] : [assumption.note]),
      ...sharing.filter(({ isAccepted }) => !isAccepted).map(({ text }) => text),
      ...reasonsOf('not running'),
    ],
    accepted: sharing.filter(({ isAccepted }) => isAccepted).map(({ text }) => text),
  };
}

/** Without the user's first request there is no run, so nothing that the log lacks could matter. */
function isUnexercised(arrows: readonly ReadArrow[], casts: Casts): boolean {
  const first = arrows.find((one) => writesOf(one).length > 0);
  if (first?.from.role !== 'user') return false;
  return !writesOf(first).some((request) => casts.get(first.from)?.callers.some((one) => sends(one, request)));
}
