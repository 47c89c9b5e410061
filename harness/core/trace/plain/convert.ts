/** Rewrites one plain event as a native record, which the native reader then validates. */
import { getOrCompute } from '../../base/collections/index.ts';
import type { Finding } from '../findings.ts';
import { KIND_WORDS } from '../normalize-record.ts';
import { suspectedUnit, toMilliseconds, type TimeUnit } from '../time-units.ts';
import type { TraceEvent } from '../types.ts';
import type { JsonObject } from '../validate-record.ts';
import { candidatesFor, endIn, hasRole, isKind, REQUIRED_ROLES, type Role } from './fields.ts';
import { numberOfTime, textAt, type Column, type Layout, type Row } from './layout.ts';
import { changedReading, missingRole, twoReadings } from './messages.ts';
import { hasNativeEnds, type Reading } from './reading.ts';

/** How the events of one layout are converted. Numbers are places in a row, or -1. */
interface Recipe {
  readonly sender: number;
  readonly receiver: number;
  readonly text: number;
  /** The other native fields that these events have. */
  readonly optional: readonly Mapping[];
  /** The IDs and links. One that names no event is an attribute. */
  readonly links: readonly (Mapping & { readonly name: string })[];
  readonly attributes: readonly { readonly name: string; readonly at: number }[];
  /** Two fields with one role, which must have the same value. */
  readonly rivals: readonly (readonly [Role, Column, Column])[];
  readonly problems: readonly Finding[];
  readonly hasNativeEnds: boolean;
}

interface Mapping {
  readonly role: Role;
  readonly field: string;
  readonly at: number;
}

const OPTIONAL = { kind: 'kind', status: 'status', time: 'time', position: 'seq', 'trace ID': 'traceId' } as const;
const LINKS = { ID: 'id', parent: 'parent', call: 'replyTo' } as const;
const ROLES = ['kind', 'status', 'time', 'position', 'trace ID'] as const;
const LINK_ROLES = ['ID', 'parent', 'call'] as const;

/** Converts the events of one trace. */
export class Converter {
  /** The names of the fields that were read, by role. */
  readonly used = new Map<Role, Set<string>>();
  readonly #reading: Reading;
  readonly #timeUnit: TimeUnit | undefined;
  readonly #recipes = new WeakMap<Layout, Recipe>();

  constructor(reading: Reading, timeUnit: TimeUnit | undefined) {
    this.#reading = reading;
    this.#timeUnit = timeUnit;
  }

  /** Why the event has no reading, or two. */
  problemsOf({ layout, texts }: Row): readonly Finding[] {
    const { problems, rivals } = this.#recipeOf(layout);
    if (rivals.length === 0) return problems;
    const differing = rivals.filter(([, one, other]) => texts[one.at] !== texts[other.at]);
    return [...problems, ...differing.slice(0, 1).map(([role, one, other]) => twoReadings(role, one.name, other.name))];
  }

  /** `seq` is the event's position, unless the events have their own. */
  convert(row: Row, written: JsonObject, seq: number): JsonObject {
    const { texts, values } = row;
    const recipe = this.#recipeOf(row.layout);
    const attributes: JsonObject = {};
    for (const { name, at } of recipe.attributes) if (values[at] !== null) setOwn(attributes, name, values[at]);
    const event: JsonObject = {
      seq,
      from: texts[recipe.sender],
      to: texts[recipe.receiver],
      kind: 'call',
      label: textAt(texts, recipe.text) ?? '',
      attributes,
    };
    if (this.#reading.hasPositions) event['seq'] = null;
    if (recipe.optional[0]?.role !== 'kind') event['isKindInferred'] = true;
    for (const { role, field, at } of recipe.optional) event[field] = this.#valueOf(role, texts[at] ?? '');
    if (recipe.links.length > 0) this.#addLinks(event, attributes, row, recipe);
    return recipe.hasNativeEnds ? { ...nativeFieldsOf(written, attributes), ...event } : event;
  }

  /** Whether a converted event is valid as it is, which is much faster to tell than by validating each field. */
  isFinal(event: JsonObject, { layout }: Row): event is JsonObject & TraceEvent {
    const { seq, status = 0, time = 0 } = event;
    const hasNumbers = Number.isSafeInteger(seq) && typeof status === 'number' && typeof time === 'number';
    return hasNumbers && !this.#recipeOf(layout).hasNativeEnds;
  }

  #addLinks(event: JsonObject, attributes: JsonObject, { texts, values }: Row, { links }: Recipe): void {
    for (const { role, field, name, at } of links) {
      const isId = this.#reading.isId(role, texts[at] ?? '');
      if (isId) event[field] = texts[at];
      else attributes[attributeName(name)] = values[at];
      if (isId) this.#noteUse(role, name);
    }
  }

  /** The usual values get their final form here. The native reader normalizes the others. */
  #valueOf(role: Role, text: string): unknown {
    if (role === 'trace ID') return text;
    if (role === 'kind') return KIND_WORDS.get(text.toLowerCase());
    if (role === 'time') return this.#timeOf(text);
    return /^\d{1,3}$/.test(text) || (role === 'position' && /^\d+$/.test(text)) ? Number(text) : text;
  }

  /** The native reader applies a unit that the user gave. Otherwise the size of a number shows its unit. */
  #timeOf(text: string): string | number {
    const time = Number(text);
    if (this.#timeUnit !== undefined) return text;
    return Number.isNaN(time) ? numberOfTime(text) : toMilliseconds(time, suspectedUnit(time) ?? 'ms');
  }

  #noteUse(role: Role, name: string): void {
    getOrCompute(this.used, role, () => new Set()).add(name);
  }

  #recipeOf(layout: Layout): Recipe {
    let recipe = this.#recipes.get(layout);
    if (recipe === undefined) this.#recipes.set(layout, (recipe = this.#createRecipe(layout)));
    return recipe;
  }

  #createRecipe(layout: Layout): Recipe {
    const { names, fields, placeOf } = layout;
    const candidates = REQUIRED_ROLES.map((role) => this.#candidatesFor(role, fields));
    const problems = this.#findProblems(layout, candidates);
    const [sender = -1, receiver = -1, text = -1] = candidates.map(([first]) => first?.at ?? -1);
    const optional = ROLES.filter(
      (role) => placeOf(role) >= 0 && (role !== 'position' || this.#reading.hasPositions),
    ).map((role) => ({ role, field: OPTIONAL[role], at: placeOf(role) }));
    const links = LINK_ROLES.filter((role) => placeOf(role) >= 0).map((role) => ({
      role,
      field: LINKS[role],
      at: placeOf(role),
      name: names[placeOf(role)] ?? '',
    }));
    const read = [...REQUIRED_ROLES.map((role, at) => ({ role, at: candidates[at]?.[0]?.at })), ...optional];
    for (const { role, at } of read)
      for (const { name } of fields.filter((one) => one.at === at)) this.#noteUse(role, name);
    const taken = [...read, ...links].map(({ at }) => at);
    const kept = this.#reading.isOfControlPlane ? fields.find(isName)?.at : undefined;
    return {
      sender,
      receiver,
      text: text < 0 ? placeOf('status') : text,
      optional,
      links,
      attributes: attributesOf(names, new Set(taken.filter((at) => at !== kept))),
      rivals: REQUIRED_ROLES.flatMap((role, at) => rivalsOf(role, candidates[at] ?? [])),
      problems,
      hasNativeEnds: hasNativeEnds(names),
    };
  }

  /** In a control plane's `{ action, name }`, the name is the object's. Its `{ component, node }` is one participant. */
  #candidatesFor(role: Role, fields: readonly Column[]): readonly Column[] {
    const all = role === 'text' ? this.#textsOf(fields) : candidatesFor(role, fields);
    if (!this.#reading.isOfControlPlane) return all;
    const isDetail = ({ folded }: Column): number => Number(/(?:name|node)$/.test(folded));
    return all.toSorted((one, other) => isDetail(one) - isDetail(other)).slice(0, 1);
  }

  /** A constant of the logger, or a word such as `send`, is the text only if the event has no other. */
  #textsOf(fields: readonly Column[]): readonly Column[] {
    const { constants, hasBothEnds } = this.#reading;
    const possible = fields.filter((field) => !isKind(field));
    const isEnd = ({ folded, value }: Column): boolean =>
      hasBothEnds && hasRole(folded, 'kind') && endIn(value) !== undefined;
    const varying = possible.filter((field) => constants.get(field.name) !== field.value && !isEnd(field));
    const texts = candidatesFor('text', varying);
    return texts.length > 0 ? texts : candidatesFor('text', possible);
  }

  #findProblems(layout: Layout, candidates: readonly (readonly Column[])[]): readonly Finding[] {
    const missing = REQUIRED_ROLES.filter(
      (role, at) => candidates[at]?.length === 0 && (role !== 'text' || !this.#mayLackText(layout)),
    );
    const names = layout.fields.map(({ name }) => name);
    return [...missing.map((role) => missingRole(role, names)), ...this.#findChanges(layout)];
  }

  /** A reply needs no text, and a text may be empty. */
  #mayLackText({ names, fields }: Layout): boolean {
    if (this.#reading.isOfControlPlane) return true;
    return (
      [...(this.used.get('text') ?? [])].some((name) => names.includes(name)) ||
      candidatesFor('status', fields).length > 0 ||
      fields.some((field) => isKind(field) && KIND_WORDS.get(field.value.toLowerCase()) === 'reply')
    );
  }

  /** The ways in which these events contradict the reading of the first ones. */
  #findChanges({ fields, names, placeOf }: Layout): readonly Finding[] {
    const { constants, hasLinks } = this.#reading;
    const [text] = this.#textsOf(fields);
    const others = this.#textsOf(fields.filter(({ name }) => !constants.has(name)));
    const link = names[Math.max(placeOf('parent'), placeOf('call'))];
    if (text !== undefined && constants.has(text.name) && others.length > 0 && constants.get(text.name) !== text.value)
      return [changedReading(text.name, 'had one value in the first events, so it was not read as their text')];
    const isLateLink = !hasLinks && placeOf('ID') >= 0 && link !== undefined;
    return isLateLink ? [changedReading(link, 'is in none of the first events, so their IDs were not read')] : [];
  }
}

const isName = ({ folded }: Column): boolean => folded === 'name';

const rivalsOf = (role: Role, [first, ...others]: readonly Column[]): Recipe['rivals'] =>
  first === undefined ? [] : others.map((other) => [role, first, other] as const);

const attributeName = (name: string): string => name.replace(/^attributes\./, '');

/** A nested field stays an attribute although it has a role. Those in `attributes` win, so they come last. */
function attributesOf(names: readonly string[], read: ReadonlySet<number | undefined>): Recipe['attributes'] {
  const isOwn = ({ name }: { readonly name: string }): number => Number(name !== attributeName(name));
  return names
    .map((name, at) => ({ name, at }))
    .filter(({ name, at }) => name !== 'attributes' && (!read.has(at) || name.includes('.')))
    .sort((one, other) => isOwn(one) - isOwn(other))
    .map(({ name, at }) => ({ name: attributeName(name), at }));
}

function setOwn(object: JsonObject, name: string, value: unknown): void {
  if (name === '__proto__') Object.defineProperty(object, name, { value, enumerable: true });
  else object[name] = value;
}

/** The fields that no role has taken, as they were written. */
const nativeFieldsOf = (written: JsonObject, attributes: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(written).filter(([name]) => Object.hasOwn(attributes, name)));
