/** Code words its messages more tersely than a diagram does. These tables turn such a text into a label's words. */
import { wordsOf } from '../vocabulary/index.ts';
import { valuesAt } from './fields.ts';
import type { Message } from './message.ts';

/** These only say what sort of message or object it is. */
const NO_PHRASE = /^(?:pods?|replica_?sets?|deployments?|request|response|call|reply|send|rpc|http|a?sync|message)$/i;
/** A prefix such as `kv.` or `RuntimeService/` names the interface. */
const INTERFACE =
  /^\/?(?:[\w.]*(?:service|kv)|v\d\w*|k8s|kube|core|apps|api_?server|rpc|req|msg|db|storage|sched|rsc|cm|client|dev|dockerd|exec)[./:_ ](?=[a-z])/i;
const METHOD = /^(?:get|post|put|patch|delete)(?= \/)/;

/** By route and words. The first row that fits applies. */
const REWORDINGS: readonly (readonly [RegExp, string])[] = [
  [/^api>etcd (?:etcd |pod )?(?:upsert|cas|compare and swap)\b/, 'write'],
  [/^api>etcd (?:etcd |pod )?(?:del|erase|drop)\b/, 'delete'],
  [/^api>etcd (?:write|persist|store|txn) (?:pod )?(?:del|delete|deletion|remove|removal)\b(?! timestamp)/, 'delete'],
  [/^api>etcd (?:store|post v3 kv) (get|read|list|range|put|txn|delete)/, '$1'],
  [/^(?:api|etcd)>(?:scheduler|kubelet|controller) .*\b(?:watch|notify|event)\b/, 'watch event'],
  [/^(?:api|etcd)>(?:scheduler|kubelet|controller) (?:announce|dispatch|broadcast|enqueue|post)\b/, 'watch event'],
  [/^controller>api pods? list\b/, 'list Pods'],
  [/^scheduler>api (?:post|put|patch) .*\b(?:bind|binding|assign|pods x node)$/, 'bind Pod'],
  [/^kubelet>api post .*\bstatus\b/, 'update status'],
  [/^kubelet>runtime post .*\bimages (?:create|pull)\b/, 'pull image'],
  [/^kubelet>runtime post .*?\b(create|start|run|stop|kill)\b/, '$1 container'],
  [/^kubelet>runtime post .*\bcontainers$/, 'create container'],
  [/^kubelet>runtime delete .*\bcontainers\b/, 'remove container'],
];

/** The texts to look up for a message, the most telling first. */
export function phrasesOf({ texts, fields, route }: Message): readonly string[] {
  const [subresource = ''] = valuesAt(fields, /resource$|kind$/).flatMap(
    (value) => /\b(?:binding|status|eviction)$/i.exec(value) ?? [],
  );
  return texts
    .filter((text) => !NO_PHRASE.test(text))
    .map((text) => text.replace(INTERFACE, '').replace(METHOD, (method) => method.toUpperCase()))
    .map((text) => reworded(`${text} ${subresource}`.trim(), route))
    .flatMap((text) => [text, text.replace(/(?:[,;{]|->|→| - ).*/s, '')]);
}

function reworded(text: string, route: string): string {
  const line = `${route} ${wordsOf(text)}`;
  for (const [pattern, words] of REWORDINGS) {
    const match = pattern.exec(line);
    if (match !== null) return words.replace('$1', String(match[1]));
  }
  return text;
}

/** By route and words: what no diagram of a pod draws, although the message may name a pod. */
const HOUSEKEEPING = [
  /^\S+ (?:\w+ )?(?:ping|heartbeat|health\w*|keep ?alive|bookmark|compact\w*|stats|metrics?|logs?|audit)\b/,
  /^kubelet>runtime (?:\w+ )?(?:inspect|ps|info|version|wait|status|get)\b/,
  /^(?!etcd)\w+>(?:api|etcd) (?:(?:write|persist|store|put)(?: registry)? )?events?\b/,
  /^(?:kubelet>api|api>etcd) (?:\w+ )?node status\b/,
  /^\w+>api (?:(?:get|list|watch) nodes?|nodes? (?:get|list))\b/,
  // The grid's own request, which a server without that route may record.
  /^user>api put .*\bdelays$/,
  // `write skipped` records that nothing was sent.
  /\b(?:skip\w*|dropped|ignored|omitted|never|dry run|cannot|(?:could|will) not|not (?:sent|stored|written|done))\b/,
  /^(?!kubelet>api)\S+ (?:failed|unable) to\b/,
];

/** Whether the message is known to be none of those that the vocabulary checks. */
export const isHousekeeping = ({ route, texts }: Message): boolean =>
  texts
    .filter((text) => !/^event$/i.test(text))
    .some((text) => HOUSEKEEPING.some((pattern) => pattern.test(`${route} ${wordsOf(text)}`)));
