/** The usual ways to phrase a database, RPC or messaging operation on an arrow. They apply only to events made from spans. */
import { foldLabel, plainLabel, readPattern, wordsMatcher } from '../../contract/index.ts';
import { summarizeSql, type TraceEvent } from '../../trace/index.ts';
import { NO_VALUES, type Values } from './value-sets.ts';

type Test = (event: TraceEvent) => Values | null;

const MESSAGING_WORD =
  /^(?:publish(?:es)?|(?:send|emit|produce|enqueue|dequeue|consume|deliver|receive|handle|event|message)s?|process|push|topic|queue|exchange|to|from|on|via|an?|the):?$/iu;
const RPC_PREFIX = /^(?:g?rpc|call):?\s+/iu;
const NEVER: Test = () => null;

/** Compiles the text of an arrow into a test that depends on the event's protocol. */
export function spanPhrasing(text: string): Test {
  const plain = plainLabel(text);
  const withoutDetails = plain.replace(/\s?\(.*\)$/u, '');
  const tests = {
    database: databaseTest(plain, withoutDetails),
    rpc: labelTest(withoutDetails.replace(RPC_PREFIX, '')),
    messaging: messagingTest(MESSAGING_WORD.test(withoutDetails) ? plain.replace(/[()]|,.*/gu, ' ') : withoutDetails),
    http: NEVER,
    other: NEVER,
  };
  return (event) => (event.kind === 'reply' ? null : tests[event.span?.protocol ?? 'other'](event));
}

function labelTest(text: string): Test {
  const pattern = /[{*]/u.test(text) ? readPattern(text) : undefined;
  const folded = foldLabel(text);
  const match =
    pattern?.kind === 'words'
      ? wordsMatcher(pattern.words)
      : (label: string): Values | null => (label.toLowerCase() === folded ? NO_VALUES : null);
  return ({ label, span }) => (span?.labels ?? []).reduce((found, other) => found ?? match(other), match(label));
}

/** Only the verb and table of a statement count, or the command and key of a cache operation. */
function databaseTest(statement: string, withoutDetails: string): Test {
  const sql = summarizeSql(statement);
  const words = sql?.table === undefined ? withoutDetails.split(/\s+/u, 2) : [sql.verb, sql.table];
  // Some SDKs hide keys and statements. Such a span has the label `GET ?`.
  const [byTarget, byVerb] = [labelTest(words.join(' ')), labelTest(`${words[0] ?? ''} ?`)];
  return (event) => byTarget(event) ?? byVerb(event);
}

/** Apart from words such as `publish` and `to`, every word must be the topic, queue, exchange or routing key. */
function messagingTest(text: string): Test {
  const words = text.split(/[\s']+/u).filter((word) => word !== '');
  const names = words.filter((word) => !MESSAGING_WORD.test(word));
  // `publish events` names a topic, while a bare `publish` or `publish event` matches any message.
  const tests = (names.length > 0 ? names : words.filter((word) => /^(?:events|messages)$/iu.test(word))).map(
    labelTest,
  );
  return (event) => {
    const results = tests.map((test) => test(event));
    return results.includes(null) ? null : new Map(results.flatMap((captures) => [...(captures ?? [])]));
  };
}
