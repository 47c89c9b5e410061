import { BINDING_SCHEMA, type CompileOptions } from '../../core/contract/index.ts';
import { FAULT_KINDS, FIELD_KEYS, type FieldMap } from '../../core/trace/index.ts';
import type { CustomSecrets } from '../../core/base/secrets/index.ts';

/** The file that `asdrawn check` looks for in the current folder. */
export const CONFIG_FILE = 'asdrawn.config.yaml';

/** The contents of a config file. `CONFIG_SCHEMA` describes each key. */
export interface Config extends NonNullable<CompileOptions['rules']> {
  readonly version: 1;
  readonly specs?: string | readonly string[];
  readonly exclude?: string | readonly string[];
  readonly trace?: string | readonly string[];
  readonly endpoint?: string;
  readonly fields?: FieldMap;
  readonly command?: string | readonly string[];
  readonly conformance?: {
    readonly target?: string;
    readonly nodes?: Readonly<
      Record<
        string,
        | string
        | {
            readonly command: string;
            readonly count?: number | string;
            readonly ready?: string | { readonly command: string };
            readonly trace?: string | boolean;
            readonly endpoint?: string;
            readonly faults?: string | readonly string[];
            readonly files?: Readonly<Record<string, string>>;
            readonly before?: string;
            readonly after?: string | readonly string[];
            readonly roles?: readonly string[];
            readonly alias?: string;
          }
      >
    >;
    readonly client?: string | { readonly command: string; readonly count?: number; readonly trace?: 'stdout' };
    readonly read?: string | { readonly command: string; readonly eventually?: boolean };
    readonly fresh?: boolean;
    readonly setup?: string;
    readonly trace?: 'wire' | 'logs';
    readonly addresses?: 'shared';
    readonly lists?: Readonly<Record<string, { readonly of: string; readonly item: string; readonly join?: string }>>;
    readonly faults?: string | readonly string[];
    readonly endpoint?: string;
    readonly command?: string | readonly string[];
  };
  readonly calls?: boolean;
  readonly capture?: boolean;
  readonly proxy?: Readonly<Record<string, string>>;
  readonly reports?: {
    readonly html?: string;
    readonly junit?: string;
    readonly junitNames?: 'fixed' | 'diagram';
    readonly sarif?: string;
    readonly markdown?: string;
    readonly svg?: string;
    readonly badge?: string;
    readonly github?: boolean;
    readonly traceUrl?: string;
  };
  readonly mask?: CustomSecrets;
  readonly minCoverage?: number;
  readonly sure?: boolean;
  readonly partial?: boolean;
  readonly participants?: Readonly<Record<string, string | readonly string[]>>;
  readonly allowUnexercised?: readonly string[];
  readonly expectedFailures?: readonly { readonly diagram: string; readonly reason: string }[];
  readonly alternatives?: readonly (readonly string[])[];
}

const TEXT = { type: 'string', minLength: 1, maxLength: 10_000 };
const text = (description: string): object => ({ description, ...TEXT });
const flag = (description: string): object => ({ description, type: 'boolean' });
const list = (description: string, items: object): object => ({ description, type: 'array', items });
const oneOrMore = (description: string): object => ({
  ...text(description),
  type: ['string', 'array'],
  items: TEXT,
  minItems: 1,
});
const mapping = (description: string, properties: object, required: readonly string[] = []): object => ({
  description,
  type: 'object',
  additionalProperties: false,
  required,
  properties,
});

const FAULT = `^(all|none|${FAULT_KINDS.join('|')})$`;
function faults(meaning: string): object {
  const description = `${meaning}: all, none, or a list of ${FAULT_KINDS.join(', ')}.`;
  return {
    description,
    type: ['string', 'array'],
    pattern: FAULT,
    items: { description, type: 'string', pattern: FAULT },
  };
}

const commandOr = (description: string, others: object): object => ({
  ...mapping(description, { command: text('A shell line.'), ...others }, ['command']),
  type: ['string', 'object'],
});

/** A key of bindings that the config sets for all diagrams. */
function rule(key: keyof NonNullable<CompileOptions['rules']>, values: string): object {
  const schema = BINDING_SCHEMA.properties[key];
  return { ...schema, description: `${schema.description} ${values} A binding overrides it.` };
}

const DIAGRAM = text('A file, folder or glob, optionally followed by "#" and the name of one diagram.');

/** The JSON Schema of the config file, published as `specs/config.schema.json`. */
export const CONFIG_SCHEMA = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: CONFIG_FILE,
  ...mapping(
    'Settings for "asdrawn check" and "asdrawn conformance", as a mapping that starts with "version: 1". Paths are relative to this file.',
    {
      version: { description: 'The version of this format. This release of asdrawn reads version 1.', const: 1 },
      specs: oneOrMore('Files, folders or globs that contain the diagrams.'),
      exclude: { ...oneOrMore('Files, folders or globs to leave out, or FILE#NAME for one diagram.'), minItems: 0 },
      trace: oneOrMore('Trace files or folders to check.'),
      endpoint: text('The URL of the trace endpoint of a running system.'),
      fields: mapping(
        'Says which field of a log is which, for example "text: body.type".',
        Object.fromEntries(
          FIELD_KEYS.map((key) => [
            key,
            { ...text("A field's path, a CEL expression, or '' for none."), minLength: 0 },
          ]),
        ),
      ),
      command: {
        ...oneOrMore('A command whose OpenTelemetry spans are checked: a shell line, or a list of arguments.'),
        items: { type: 'string' },
      },
      conformance: mapping(
        'What "asdrawn conformance" tests: a server, for example "target: http://127.0.0.1:8001", or "nodes" and "client".',
        {
          target: text("The URL of the server's API."),
          endpoint: text("The URL of the server's trace."),
          command: {
            ...oneOrMore('The command that starts the server: a shell line, or a list of arguments.'),
            items: { type: 'string' },
          },
          nodes: {
            description: 'Maps a participant to the shell line that starts it, or to its "command" and further keys.',
            type: 'object',
            minProperties: 1,
            additionalProperties: commandOr('The shell line that starts a node, or a mapping with its "command".', {
              count: {
                description: 'The number of nodes, or a range such as 1..5.',
                type: ['integer', 'string'],
                minimum: 0,
                pattern: '^\\d+(\\.\\.\\d+)?$',
              },
              ready: {
                ...TEXT,
                ...commandOr(
                  'A phrase that the node prints when it is ready, or a mapping with a "command" that then exits with 0. By default, its port is open.',
                  {},
                ),
              },
              trace: {
                ...text("The file with the node's log, or false if it has none. By default, it is its output."),
                type: ['string', 'boolean'],
              },
              endpoint: text("The URL of the node's trace, such as '{url}/trace'."),
              faults: faults('What this node should survive, in place of the "faults" of the system'),
              files: {
                description: "Maps the name of a file in the node's {dir} to its text, which may have placeholders.",
                type: 'object',
                additionalProperties: { description: 'The text of the file, as a string.', type: 'string' },
              },
              before: text("A shell line that runs to its end once, before the node's first start."),
              after: oneOrMore('The keys of the nodes that must be ready before this one starts.'),
              roles: { ...list('A list of the participants that any of its members may be.', TEXT), minItems: 1 },
              alias: text("A phrase of the node's log, such as 'member {alias}'. That value is read as its name."),
            }),
          },
          client: commandOr('The shell line that starts one run, or a mapping with its "command".', {
            count: { description: 'The most clients at a time.', type: 'integer', minimum: 1 },
            trace: { description: "Write stdout if the client's output is a part of the trace.", const: 'stdout' },
          }),
          read: commandOr('The shell line that prints what the system has of {run}, or a mapping with its "command".', {
            eventually: flag('Read only when the system is quiet, for replicas that may lag and reads that consume.'),
          }),
          setup: text("A shell line with the client's placeholders that runs once, when all nodes are ready."),
          trace: {
            description: 'Take the arrows from the wire, or from the logs. By default, the first scenario decides.',
            enum: ['wire', 'logs'],
          },
          fresh: flag('Start new nodes for each scenario, and check their start too.'),
          faults: faults('What the nodes should survive'),
          addresses: {
            description: 'Write shared if all nodes must know a node by the same address.',
            const: 'shared',
          },
          lists: {
            description: 'Maps the name of a placeholder to a list with one item for each member.',
            type: 'object',
            additionalProperties: mapping(
              "A list, such as { of: Node, item: '{name}={url}', join: ',' }.",
              {
                of: text('A key of "nodes".'),
                item: text("The text for one member, in quotes, such as '{name}={url}'."),
                join: { description: 'The text between two items. Default: a comma.', type: 'string' },
              },
              ['of', 'item'],
            ),
          },
        },
      ),
      calls: flag('Record the function calls between the participants.'),
      capture: flag("Record the HTTP requests of the command's Node.js processes."),
      proxy: {
        description: 'Maps a variable to a URL. The command gets the address of a recording proxy in that variable.',
        type: 'object',
        propertyNames: { description: 'The name of an environment variable.', pattern: '^[A-Za-z_][\\w.]*$' },
        additionalProperties: {
          ...text('A URL, such as http://localhost:8080.'),
          pattern: '^[A-Za-z][A-Za-z\\d+.-]*://[^\\s/?#]\\S*$',
        },
      },
      reports: mapping('The reports to write, for example "html: reports/asdrawn.html".', {
        html: text('The path of the HTML report.'),
        junit: text('The path of the JUnit XML report.'),
        junitNames: {
          description:
            'With "fixed", each test case is called "as drawn", and its class is the diagram. Default: diagram.',
          enum: ['fixed', 'diagram'],
        },
        sarif: text('The path of the SARIF report.'),
        markdown: text('The path of the Markdown summary.'),
        svg: text('The folder for an SVG of each diagram, or a path that ends in .svg for one picture of all.'),
        badge: text('The path of the SVG badge.'),
        github: flag('When running in GitHub Actions, print annotations and write the job summary.'),
        traceUrl: {
          ...text('A link to your trace viewer: an http or https URL that contains {traceId}.'),
          pattern: '^https?://[^/{]+/.*\\{traceId\\}',
        },
      }),
      mask: mapping('What reports and result files show of a trace. Expressions are JavaScript regular expressions.', {
        values: list('A list of expressions. Every match is masked.', TEXT),
        attributes: list('A list of expressions. An attribute whose name contains a match is masked entirely.', TEXT),
        show: {
          ...list(
            'The names of undrawn fields whose values are shown, in which * stands for any text. For test data, write all.',
            TEXT,
          ),
          type: ['array', 'string'],
          pattern: '^all$',
        },
      }),
      minCoverage: {
        description: 'Fail if diagram coverage is below this percentage (0 to 100).',
        type: 'integer',
        minimum: 0,
        maximum: 100,
      },
      sure: flag('Report inconclusive if a note says that something was not checked.'),
      partial: flag('The trace may continue: report missing messages as incomplete.'),
      participants: {
        description: 'For all diagrams, maps a participant to its name in the trace. A binding overrides it.',
        type: 'object',
        additionalProperties: oneOrMore('The name in the trace, or a list of names.'),
      },
      errors: rule('errors', 'Write note or violate.'),
      unawaited: rule('unawaited', 'Write warn, violate or allow.'),
      accept: rule('accept', 'Write a map from kinds of finding to lists.'),
      retry: rule('retry', 'Write a number from 0 to 100.'),
      retryOn: rule('retryOn', 'Write a list.'),
      skew: rule('skew', 'Write 0, or a time such as 50ms.'),
      closed: rule('closed', 'Write it as in a binding.'),
      allowUnexercised: list('A list of diagrams that may match no event.', DIAGRAM),
      expectedFailures: list(
        'A list of diagrams that are known to be violated. If one conforms, the run fails.',
        mapping(
          'Each entry has a "diagram" and a "reason".',
          { diagram: DIAGRAM, reason: text('Why the failure is accepted. Reports show this text.') },
          ['diagram', 'reason'],
        ),
      ),
      alternatives: list('A list of groups of diagrams. A request must conform to one diagram of its group.', {
        ...list('Each group is a list, for example [docs/success.md, docs/declined.md].', DIAGRAM),
        minItems: 1,
      }),
    },
    ['version'],
  ),
};
