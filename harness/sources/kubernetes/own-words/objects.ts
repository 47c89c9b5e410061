/** Finds the object that each event names, in its fields, in a path or in its text. */
import { nounIn, wordsOf } from '../vocabulary/index.ts';
import { valuesAt, withoutIds, type Field } from './fields.ts';
import { kindNamed, KINDS, type Kind, type Message, type Names } from './message.ts';

/** The kinds of the objects with each name so far, the latest last. */
type Known = ReadonlyMap<string, readonly Kind[]>;

/** A field wins over the text. A later source can only add a pod to the workload that an earlier one found. */
const SOURCES: readonly ((message: Message, known: Known) => Names)[] = [
  fromKindFields,
  fromKindsWithNames,
  ({ fields }) => fromReferences(fields.map(({ value }) => value)),
  fromBareNames,
  ({ texts }) => fromReferences(texts),
  fromProse,
];

/** Sets `names` and `kind`, and takes the names out of `texts`, so that a pod `delete-me` adds no verb. */
export function readObjects(messages: readonly Message[]): void {
  const known = new Map<string, readonly Kind[]>();
  for (const message of messages) {
    message.kind = statedKind(message);
    if (message.kind === 'other') continue;
    const own = namesOf(message, known);
    message.names = { ...ownerOf(message, known), ...own };
    message.texts = message.texts.map((text) => withoutNames(text, message.names)).filter((text) => text !== '');
    message.kind = own.pod === undefined ? impliedKind(message) : 'pod';
    for (const kind of KINDS) remember(known, kind, message.names[kind]);
  }
}

function namesOf(message: Message, known: Known): Names {
  let names: Names = {};
  for (const source of SOURCES) {
    if (names.pod !== undefined) break;
    const found = source(message, known);
    if (depthOf(found) > depthOf(names)) names = { ...found, ...names };
  }
  return names;
}

const depthOf = (names: Names): number => KINDS.findLastIndex((kind) => kind in names);

function remember(known: Map<string, readonly Kind[]>, kind: Kind, name: string | undefined): void {
  if (name !== undefined) known.set(name, [...(known.get(name) ?? []).filter((other) => other !== kind), kind]);
}

const TOKEN = /\w(?:[\w.-]*\w)?/g;

function withoutNames(text: string, names: Names): string {
  const own = Object.values(names).filter((name) => kindIn(name) === undefined);
  const replace = (token: string, at: number): string => {
    if (!own.some((name) => `-${token}-`.includes(`-${name}-`))) return token;
    return text[at - 1] === '/' ? 'x' : '';
  };
  return withoutIds(text.replace(TOKEN, replace)).trim();
}

const KIND_WORDS: Readonly<Record<Kind, RegExp>> = {
  pod: /^(?:pods?|bindings?)$/i,
  replicaset: /^(?:replica[ _-]?sets?|rs)$/i,
  deployment: /^(?:deployments?|deploy)$/i,
};

const kindIn = (word = ''): Kind | undefined => KINDS.find((kind) => KIND_WORDS[kind].test(word));

const KIND_FIELD = /^(?!.*owner).*[. ](?:kind|type|resource|res|object)$/;
const OTHER_KIND = /^(?:(?:node|lease|service|namespace|endpoint|configmap|secret)s?|events)(?:\/|$)/i;

function statedKind({ fields }: Message): Message['kind'] {
  const values = valuesAt(fields, KIND_FIELD);
  const [kind] = values.flatMap((value) => kindIn(value.split('/')[0]) ?? []);
  return kind ?? (values.some((value) => OTHER_KIND.test(value)) ? 'other' : undefined);
}

/** The kind that a field or the words give. Schedulers and kubelets work on pods. */
function impliedKind({ kind, texts, route }: Message): Message['kind'] {
  if (kind !== undefined) return kind;
  const [noun] = texts.flatMap((text) => nounIn(wordsOf(text)) ?? []);
  return kindIn(noun) ?? (/scheduler|kubelet/.test(route) ? 'pod' : undefined);
}

/** `my-pod-xxx` is the placeholder of a diagram, and `pods/status` is no pod. */
const NAME = /^(?!(?:status|binding|scale|eviction|true|false|null|none|my-pod-xxx)$)\w[\w.-]*$/i;

/** The name may follow its namespace or its kind, as in `default/web`. */
function named(kind: Kind | undefined, value = ''): Names {
  const name = value.replace(/^.*[/:]/, '');
  return kind !== undefined && NAME.test(name) ? { [kind]: name } : {};
}

/** Of two names of one kind, the first counts. */
const merged = (all: readonly Names[]): Names => all.reduce((names, later) => ({ ...later, ...names }), {});

const KIND_FIELDS = [
  /[. ](pod|replicaset|rs|deployment|deploy)(?:(?:\.metadata)?[. ]?name)?$/,
  /[. ](pod|replicaset|rs|deployment|deploy)[. ]?(?:key|ref|id)$/,
];

/** `{ pod: "web" }`, `{ podName: "web" }` or `{ pod: { metadata: { name: "web" } } }`. */
function fromKindFields({ fields }: Message): Names {
  return merged(
    KIND_FIELDS.flatMap((pattern) => fields.map(({ path, value }) => named(kindIn(pattern.exec(path)?.[1]), value))),
  );
}

/** `{ kind: "Pod", name: "web" }`. */
function fromKindsWithNames({ fields }: Pick<Message, 'fields'>): Names {
  const beside = ({ path, value }: Field): Names => {
    const prefix = /^(.*[. ])(?:kind|type|resource)$/.exec(path)?.[1];
    const name = fields.find((field) => [`${prefix}name`, `${prefix}metadata.name`].includes(field.path));
    return named(kindIn(value), name?.value);
  };
  return merged(fields.map(beside));
}

/** A key of the store has a namespace before the name, and a path of the API may have a subresource after it. */
const REFERENCE =
  /(?<![\w-])(pod|replicaset|rs|deployment)s?(?:\.apps)?[/:]([\w.-]*\w)(?:\/(?!(?:status|bind|binding|scale|eviction|log)(?![\w-]))([\w.{}<>:*-]*[\w}>*]))?/gi;

/** `pod/web`, `/registry/pods/default/web` or `/api/v1/namespaces/default/pods/web/status`. */
function fromReferences(values: readonly string[]): Names {
  const found = values.filter((value) => !value.startsWith('[')).flatMap((value) => [...value.matchAll(REFERENCE)]);
  const isObject = ([, , first, name = first]: RegExpExecArray): boolean => !/^(?:default$|:)/.test(String(name));
  return merged(found.filter(isObject).map(([, kind, first, name = first]) => named(kindIn(kind), name)));
}

const BARE_NAME =
  /^(?!.*\b(?:owner|node|container|image|event|op|logger)\b[^.]*\.?name).*\.(?:name|(?:object|obj|resource|subject|entity|target|about|ref|key)(?:[. ](?:name|id|key|ref))?)$/;

/** `{ name: "web" }`, whose kind the words or an earlier event give. */
function fromBareNames(message: Message, known: Known): Names {
  const names = valuesAt(message.fields, BARE_NAME).map((value) => value.replace(/^[\w-]+\//, ''));
  // An event's only text says what happens, also if its field is `name`.
  const isText = (name: string): boolean => message.texts.join() === name && !known.has(name);
  const name = names.find((one) => /^[a-z\d][a-z\d.-]*$/.test(one) && kindIn(one) === undefined && !isText(one));
  if (name === undefined || NODE_NAME.test(name)) return {};
  const texts = message.texts.map((text) => withoutNames(text, { pod: name }));
  return named(kindOfName(name, { ...message, texts }, known), name);
}

const NODE_NAME = /^(?:node|worker)-?\w?\d*$/;

function kindOfName(name: string, message: Message, known: Known): Kind | undefined {
  const implied = kindIn(impliedKind(message));
  const kinds = known.get(name);
  if (kinds === undefined) return implied ?? (hasWorkloadPrefix(name, known) ? 'pod' : undefined);
  if (message.route === 'user>api') return implied ?? kinds.at(-1);
  return kinds.find((kind) => kind === implied) ?? kinds.at(-1);
}

const workloadNamed = (name: string, known: Known): Kind | undefined =>
  known.get(name)?.findLast((kind) => kind !== 'pod');

const hasWorkloadPrefix = (name: string, known: Known): boolean =>
  [...name.matchAll(/-/g)].some(({ index }) => workloadNamed(name.slice(0, index), known) !== undefined);

const PROSE =
  /^(?:object|spec|status|request|req|manifest|details|list|with|from|for|to|in|on|via|and|by|of|up|down|replicas|watch|create|delete|update|scale|created|deleted)$/;

/** `bind pod web-1`. A word is a name if it follows a kind, is a known name, or begins with a workload's name. */
function fromProse(message: Message, known: Known): Names {
  const details = valuesAt(message.fields, /\.(?:details?|info|note|args|data|payload|body)$/);
  const text = [...message.texts, ...details].join(' ').replace(/\bimage[ =:]+\S+|\b(?:default\/|named )/g, '');
  const tokens = text.match(TOKEN) ?? [];
  // Only the user can give an object a name that looks like any other word.
  const newName = message.route === 'user>api' ? /^[a-z][a-z\d-]*$/ : /^[a-z][a-z\d]*[-\d][a-z\d-]*$/;
  const isNew = (token: string): boolean =>
    newName.test(token) && !PROSE.test(token) && !NODE_NAME.test(token) && kindIn(token) === undefined;
  const introduced = tokens.map((token, at) =>
    isNew(token) && !known.has(token) ? named(kindIn(tokens[at - 1]), token) : {},
  );
  const mentioned = tokens
    .filter((token) => known.has(token) || hasWorkloadPrefix(token, known) || /^pod-\w*\d/.test(token))
    .sort((one, other) => other.length - one.length)
    .map((token) => named(kindOfName(token, message, known), token));
  return merged([...introduced, ...mentioned]);
}

const OWNER = /[. ](?:owner\w*|owned by|workload|controller|parent)\b/;

function ownerOf({ fields }: Message, known: Known): Names {
  const values = valuesAt(fields, OWNER);
  const bare = values.map((name) => named(workloadNamed(name, known), name));
  const withKinds = fromKindsWithNames({ fields: fields.filter(({ path }) => OWNER.test(path)) });
  const isWorkload = (names: Names): boolean => (kindNamed(names) ?? 'pod') !== 'pod';
  return [withKinds, fromReferences(values), ...bare].find(isWorkload) ?? {};
}
