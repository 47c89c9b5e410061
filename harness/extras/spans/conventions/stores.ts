import { withSpacedWords } from '../../../core/base/words/index.ts';

/** Recognizes the stores that people draw as participants, and the libraries through which code reaches them. */

/** A kind of store. The name is also the word that a diagram uses most for it. */
export type Store = 'database' | 'cache' | 'filesystem';

/** `drawn`: the words of a participant's name. `clients`: the words of a library, or of a variable that holds a client. */
const STORES: readonly { readonly store: Store; readonly drawn: RegExp; readonly clients: readonly string[] }[] = [
  {
    store: 'database',
    drawn: /^(?:db|database|datastore|\w*sql\w*|postgre\w*|mongo\w*|dynamo\w*|oracle|mariadb|h2|rd[bs])$/u,
    clients: [
      ...['db', 'database', 'cursor', 'pg', 'postgres', 'psycopg', 'psycopg2', 'asyncpg', 'mysql', 'mysql2', 'pymysql'],
      ...[
        'sqlite',
        'sqlite3',
        'aiosqlite',
        'mongodb',
        'pymongo',
        'jdbc',
        'firestore',
        'prisma',
        'knex',
        'kysely',
        'sequelize',
      ],
      ...['typeorm', 'drizzle', 'mongoose', 'supabase', 'sqlalchemy', 'sqlmodel', 'peewee', 'jpa', 'hibernate'],
    ],
  },
  {
    store: 'cache',
    drawn: /^(?:cache|redis|valkey|memcached?)$/u,
    clients: ['redis', 'ioredis', 'memcached', 'jedis'],
  },
  {
    store: 'filesystem',
    drawn: /^(?:fs|file|filesystem|disk)$/u,
    clients: ['fs', 'io', 'pathlib', 'shutil', 'aiofiles'],
  },
];

/** Python's functions that read or write a file, which its recorder sees only by name. */
export const FILE_FUNCTIONS: readonly string[] = ['open', 'read_text', 'write_text', 'read_bytes', 'write_bytes'];

const COMPUTING_MODULE =
  /^(?:assert|async_hooks|buffer|console|crypto|diagnostics_channel|events|module|os|path|perf_hooks|process|querystring|stream|string_decoder|timers|tty|url|util|v8|vm|zlib)(?:\/|$)/u;

/** Whether a library is a module of the runtime that reaches no store and no other process. */
export const isComputingModule = (library = ''): boolean => COMPUTING_MODULE.test(library);

/** The store that a word of a participant's name stands for. */
export const storeNamed = (word: string): Store | undefined => STORES.find(({ drawn }) => drawn.test(word))?.store;

/** The names of the libraries and variables that reach a store. */
export const clientsOf = (wanted: Store | undefined): readonly string[] =>
  STORES.find(({ store }) => store === wanted)?.clients ?? [];

/** Django is no store's client, but its managers and query sets are. */
export const isQuerySet = ({ owners = [] }: { readonly owners?: readonly string[] | undefined }): boolean =>
  owners.some((one) => one.endsWith('QuerySet'));

/** The stores that a call reaches, by its library, its class or the names at its call site. */
export function storesOf(code: {
  readonly owners?: readonly string[] | undefined;
  readonly library?: string | undefined;
  readonly receiver?: readonly string[] | undefined;
}): Store[] {
  const { library = '', receiver = [] } = code;
  if (isQuerySet(code)) return ['database'];
  // A variable called `io` is usually a socket server.
  const names = [library, ...receiver.filter((name) => name !== 'io')].join(' ');
  const words = withSpacedWords(names)
    .toLowerCase()
    .replace(/socket\.io/u, '')
    .split(/[^a-z0-9]+/u);
  return STORES.flatMap(({ store, clients }) => (words.some((word) => clients.includes(word)) ? store : []));
}
