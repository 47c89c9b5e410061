/** Words that several rules of the vocabulary share. */

/** Matches one of these words or phrases, in any inflection. A final `e` may be dropped, as in `creating`. */
export const anyOf = (list: string): RegExp =>
  new RegExp(String.raw`\b(?:${list.replace(/(?<=\w{3})e(?=\||$)/g, 'e?')})(?:e?s|[pt]?ed|[pnt]?ing|ion|ment)?\b`);

/** The words that describe the state of an object. */
export const STATE = 'status|running|ready|pending|failed|succeeded|healthy|started|available|complete|crash loop';

/** Words of a watch event, which a reply does not have. */
export const EVENT_WORDS = anyOf(
  'watch|watcher|notify|notifie|notification|informer|detect|see|observe|notice|subscribe|listen|event|added|modified',
);
export const DELETION_WORDS = anyOf(
  'delete|remove|removal|terminate|kill|destroy|purge|clean ?up|evict|gone|^stop|sigterm',
);

/** The parts of a kubelet's work that a trace does not have, each with the verb before it. */
export const UNRECORDED_WORK =
  /(\b\w+ (up |down )?)?(the |a )?(pod )?\b(sandbox|(pause|init|infra) containers?|network\w*|cni|volumes?|cgroups?|(liveness |readiness |startup )?probes?|liveness|readiness|health ?\w*|(pre ?stop|post ?start)( hooks?)?|sigkill)\b/g;

/** The phase that the words of a status or a watch event name. */
export const PHASES: readonly (readonly [RegExp, string | undefined])[] = [
  [anyOf('not ready|not running|no longer|ready false|unready|crash|back ?off|terminate|desired'), undefined],
  [anyOf('running|ready|healthy|started'), 'Running'],
  [anyOf('pending|container creating'), 'Pending'],
  [anyOf('failed(?! sched)|evicted'), 'Failed'],
  [anyOf('succeeded|completed'), 'Succeeded'],
  [anyOf('unknown'), 'Unknown'],
];
