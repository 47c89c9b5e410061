/** Splits a label into clauses, and finds the main verb of each. `reject Pod` does not mean what `new Pod` does. */
import { plainLabel } from '../../../core/contract/patterns/spellings.ts';
import { inEnglish } from './languages.ts';
import { LABEL_LENGTH_MAX, wordsOf } from './names.ts';
import { anyOf, DELETION_WORDS, STATE } from './phrases.ts';

/** Each verb with its synonyms. A word belongs to one verb. */
const VERBS = {
  create: anyOf('create|recreate|post|submit|add|make|provision|generate|instantiate'),
  apply: anyOf('apply|applie|deploy|ensure'),
  update: anyOf('update|patch|put|edit|modify|modifie|annotate|change|set|adjust'),
  store: anyOf('write|written|persist|store|save|txn|commit|record|insert'),
  report: anyOf('report|mark|confirm|sync|publish'),
  scale: anyOf('scale|resize|increase|decrease|reduce'),
  upgrade: anyOf('rolling update|roll ?out(?! (pause|resume|status|history))|roll ?back|revert|undo|upgrade'),
  delete: anyOf('delete|remove|removal|destroy|purge|clean ?up|rm|garbage collect'),
  stop: anyOf('stop|kill|terminate|sigterm|shut ?down'),
  evict: anyOf('evict'),
  bind: anyOf('bind|bound|assign|place|schedule'),
  select: anyOf('select|choose|chose|pick'),
  watch: anyOf('(list )?watch|watcher|informer|subscribe|listen|poll|monitor|detect|see|observe|notice|discover'),
  notify: anyOf('notify|notifie|notification|inform|reconcile'),
  get: anyOf('get|read|fetch|query|querie|retrieve|describe|check|look ?up|load|range'),
  list: anyOf('list(?! watch)'),
  wait: anyOf('wait|rollout (status|history)'),
  pull: anyOf('pull|download'),
  start: anyOf('start'),
  run: anyOf('run(?!n)|launch|spawn'),
  restart: anyOf('restart'),
  exit: anyOf('exit|die|died|crash|oom|oomkilled'),
  maintain: anyOf('heartbeat|drain|cordon|uncordon|taint|renew|register'),
} as const;

/** The words of all verbs. */
export const VERB_PATTERNS: readonly RegExp[] = Object.values(VERBS);

/** A clause without a verb, such as `Pod ready`, has the verb `is`. */
export type Verb = keyof typeof VERBS | 'is';

/** The words that select one meaning of a verb, as `replicas` does in `set replicas`. */
const TOPICS = {
  command: /^(set|remove)\b/,
  placement:
    /^((schedule|bind|assign|place)s? (the |a |each )?pods?( (to|on) (\w+ )*nodes?)?|(select|choose|pick)s? (\w+ ){0,2}node\b.*)$/,
  launch: /^(start|run|launch)s? (the |a )?containers?$/,
  status: anyOf(`${STATE}|phase|container creating`),
  replicas: anyOf('replicas|replica count'),
  image: anyOf('image|template|(?<!resource )version'),
  rollout: anyOf(String.raw`(new|updated)\b.* (image|template|(?<!resource )version)|rolling update|roll ?out|v2`),
  manifest: anyOf(`manifest|ya?ml|(^new|replacement)(?!.* (${STATE}))`),
  node: anyOf('node|binding|bound|assign|scheduled'),
  refusal: anyOf('unschedulable|failed scheduling'),
  ending: anyOf('terminated|stopped|killed|exit|died|crash'),
  deletion: DELETION_WORDS,
  marker: anyOf('deletion timestamp|terminating|mark'),
  eviction: anyOf('eviction'),
  event: anyOf('event|change|added|modified'),
  object: anyOf('pod|podspec|replicaset|deployment|spec|desired'),
  container: anyOf('container'),
  several: /\b(pods|nodes|deployments|replicasets)\b/,
  past: /\b(created|creating|done|success\w*)\b/,
} as const;

export type Topic = keyof typeof TOPICS;

/** The topics of these words, in the order of the text. */
export const topicsIn = (words: string): readonly string[] =>
  Object.entries(TOPICS)
    .filter(([, pattern]) => pattern.test(words))
    .sort(([, one], [, other]) => words.search(one) - words.search(other))
    .map(([topic]) => topic);

/** One statement of a label. `verb` is undefined if the vocabulary does not know it. */
export interface Clause {
  readonly verb: string | undefined;
  readonly words: string;
}

const REMARK = /(?<=\S\s*)[([]([^)\]]*)[)\]]?/g;
/** Paths, file names, assigned values, options, names or counts with a digit, and a pod's name with a hyphen. */
const DETAILS =
  /(?<![a-z])\/\S+|\S+\.ya?ml|=\s*\S+|(?<=\s)--?[a-z]+(?![\w=])|[\w-]*\d[\w-]*|(?<=\bpod )\w+(?:-\w+)+(?= is )/gi;
const CLAUSE_END = /[,;&+→/\n]|\\n| - |\b(?:and|then|or)\b/i;
/** `wordsOf` drops these letters, and would hide a verb of another language. */
const OTHER_LETTERS = /(?![a-z])\p{L}/giu;

/** The words that may stand before a verb, or make up a label that has none. */
const NOT_VERBS = [
  // An object with its name, as in `Pod web is ready`.
  String.raw`(pod|deployment|replicaset|container) (?!not |never )\w+(?= (is|was|has|needs|status|ready|running|pending|\w+ed)\b)`,
  'deletion timestamp|terminating|failed scheduling|unschedulable|container creating|(run|exec)s?(?= kubectl)',
  '(pod|podspec|deployment|replicaset|container|node|image|replica|object|resource|app|application|process|event)(e?s)?',
  '(spec|specification|state|phase|name|ip|template|version|manifest|ya?ml|definition|detail|info|data|metadata|reason|condition)s?',
  `${STATE}|not ready|back off|desired|actual|current|unscheduled|unassigned|unbound|replacement|graceful|found`,
  'restart count|(?<=(pod|replica) )count|(?<=pod )list|final|initial|first|second|last|next|no node|done|success',
  'there|here|being|gone|waiting|wants?|became|becomes?',
  'a|an|the|this|s|it|its|my|your|each|all|one|new|old|more|is|are|was|has|have|been|now|still|again|yet|only|re|to',
  String.raw`(with(out)?|on|in|at|from|by|for|of|via|about|below|above) (a |the |no |this |its )?\w+|\w{3,}(?<!p)ly`,
  'kubectl|helm|docker|cri|g rpc|grpc|https?|rest|api|server side|etcd|user|scheduler|kubelet|controller|runtime|step',
  // These verbs leave the meaning to the words after them.
  '(send|deliver|present|push|forward|return|receive|request|ask|tell|instruct|call|need|open|begin|initiate|continue|force)s?',
  '(trigger|perform|execute|issue|emit|stream|establish|finali[sz]e|cascade|await)s?|awaiting|cascading',
];
const BEFORE_VERB = new RegExp(`^(?:(?:${NOT_VERBS.join('|')})(?: |$))*`);

/** A label without the text in its brackets, and that text. */
export function splitRemarks(text: string): { readonly main: string; readonly remarks: string } {
  const plain = inEnglish(plainLabel(text.slice(0, LABEL_LENGTH_MAX)));
  const remarks = [...plain.matchAll(REMARK)].map(([, remark]) => remark);
  return { main: plain.replace(REMARK, ' '), remarks: remarks.join(', ') };
}

/**
 * The clauses that say what happens, without the words that `ignored` matches. What follows `update status:` is a
 * detail, and so is `assigned to no node` after a comma.
 */
export function clausesOf(text: string, ignored: RegExp): readonly Clause[] {
  const parts = text
    .replace(/\blist(?: and |[&/+ ]+)watch/gi, 'watch')
    .replace(DETAILS, ' ')
    .replace(OTHER_LETTERS, 'x')
    .split(':')
    .map((part) => part.split(CLAUSE_END).map((clause) => clauseOf(wordsOf(clause).replace(ignored, '').trim())));
  const clauses = parts.find((part) => part.some(hasVerb)) ?? parts.flat();
  return clauses.filter(
    ({ words }, at) => !(clauses.slice(0, at).some(hasVerb) && PARTICIPLE.test(predicateOf(words))),
  );
}

const PARTICIPLE = /^(\w+ed|bound|set$)\b/;

/** Whether the clause has a verb of the vocabulary. */
export const hasVerb = ({ verb = 'is' }: Clause): boolean => verb !== 'is';

const predicateOf = (words: string): string => words.replace(BEFORE_VERB, '');

function clauseOf(words: string): Clause {
  const predicate = predicateOf(words);
  const known = Object.entries(VERBS).find(([, pattern]) => predicate.search(pattern) === 0);
  return { verb: predicate === '' ? 'is' : known?.[0], words };
}
