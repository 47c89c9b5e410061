/** Stores that take a command and a key instead of queries. */
import {
  firstText,
  secondWord,
  isCache,
  effectOfCacheCommand,
  type Attributes,
  type Convention,
} from '../../../core/operations/index.ts';
import { BATCH_PREFIX, withStatements } from './database.ts';

const CONNECTION_COMMAND =
  /^(?:PING|AUTH|HELLO|SELECT|CLIENT|INFO|QUIT|COMMAND|CONFIG|CLUSTER|READONLY|SCRIPT|MULTI|EXEC|VERSION)$/u;

/** Labels a command by its name and key. */
export const cache: Convention = {
  name: 'cache',
  protocol: 'database',
  peer: 'store',
  recognizes: isCache,
  labels(attributes, spanName) {
    const { command, key, statement } = commandOf(attributes, spanName);
    return key === undefined ? [command, `${command} ?`] : [`${command} ${key}`, command, statement];
  },
  peerNames: (attributes) => ({ own: [firstText(attributes, ['db.system.name'])], generic: ['cache'] }),
  effect: (_, label) => effectOfCacheCommand(label.split(' ', 1)[0] ?? ''),
  internalSpan: 'call',
  absorbsHttp: true,
  isSameOperation: (outer, inner) =>
    inner['db.query.text'] !== undefined && cache.labels(outer, '')[0] === cache.labels(inner, '')[0],
  isHousekeeping: (attributes, spanName) => CONNECTION_COMMAND.test(commandOf(attributes, spanName).command),
  // A value may contain line breaks too, so each line must start with a command.
  split: (attributes) => withStatements(attributes, (query) => query.split(/[\n;](?=[A-Z]{3,}\b|[a-z]{3,} \S)/u)),
  /** The arguments after the key are not compared. */
  phrasing(_, withoutDetails) {
    const [command = '', key] = withoutDetails.split(/\s+/u, 2);
    return key === undefined ? [] : [[`${command} ${key}`], [`${command} ?`]];
  },
  targetIn: secondWord,
  hidesTarget: (attributes, spanName) => commandOf(attributes, spanName).key === undefined,
  isCommand: (word) => effectOfCacheCommand(word) !== 'unknown',
  hidesUrl: true,
};

function commandOf(attributes: Attributes, spanName: string): { command: string; key?: string; statement: string } {
  const operation = firstText(attributes, ['db.operation.name'])?.replace(BATCH_PREFIX, '');
  const statement = firstText(attributes, ['db.query.text']) ?? operation ?? spanName;
  const [word = '', key] = statement.trim().split(/\s+/u, 2);
  const command = word.toUpperCase();
  // SDKs replace hidden arguments with `?` or `[2 other arguments]`.
  return key === undefined || /^[?[]/u.test(key) ? { command, statement } : { command, key, statement };
}
