/** A reply arrow in prose takes any text. But `error` is not `copy_ok`, even if no event has that name. */
import { partsOfName, plainLabel, suggestsError } from '../../contract/index.ts';
import { RPC_ERROR, type TraceEvent } from '../../trace/index.ts';
import { readStatus } from './status.ts';

const REFUSAL = /\b(?:err|error|fail|failed|failure|fatal|nak|nack|reject|rejected|refused|denied)\b/u;
const NEGATION = /\b(?:no|not|without|false|null|nil|none|0|ok)\b/u;
const SUCCESS = /\b(?:ok|ack|success|accept|accepted|granted)\b/u;
/** These stand for either outcome. */
const EITHER = /\b(?:result|response|resp|res|reply|answer|status|outcome|decision)\b/u;
/** `copy_done`, `ServerHello`, `Server Hello` and `DHCPACK`. */
const NAME = /^(?:\w+_\w+|\p{L}\p{Ll}*(?: ?\p{Lu}\p{Ll}*)+)$/u;
/** Later words are details, which may mention anything. */
const LEADING_WORDS = 3;

/** Whether an event's text says that its call was refused, while the arrow names a success or one certain message. */
export function refusesDrawn(event: TraceEvent, drawn: string): boolean {
  if (!/err|fa[it]|nac?k|re[jf]|denied/iu.test(event.label)) return false;
  // In JSON-RPC, a result is the opposite of an error.
  if (event.attributes?.['status.text'] === RPC_ERROR) return namesSuccess(drawn.replace(/result/iu, ' ok '));
  const own = partsOfName(event.label);
  const isRefusal = REFUSAL.test(own.slice(0, LEADING_WORDS).join(' ')) && !NEGATION.test(own.join(' '));
  // The rules for statuses decide on a reply that has one.
  return isRefusal && readStatus(event) === undefined && namesSuccess(drawn);
}

function namesSuccess(drawn: string): boolean {
  const name = plainLabel(drawn).replace(/\(.*/su, '');
  const words = partsOfName(drawn).join(' ');
  if (REFUSAL.test(words) || suggestsError(words) || /\b(?:or|not?)\b/u.test(words)) return false;
  return SUCCESS.test(words) || (NAME.test(name) && !EITHER.test(words));
}
