import { EXCEPTIONS_SCHEMA } from './exceptions-schema.ts';
import { DURATION } from '../rules/durations.ts';
import { BLOCKING_KINDS } from './blocking-kinds.ts';

/**
 * The JSON Schema of a binding. It validates bindings and, as specs/binding.schema.json, documents them in editors. A
 * keyword for one type ignores values of other types, so alternatives need no `oneOf`, whose errors list every branch
 * instead of the mistake.
 */

const cel = {
  type: 'string',
  minLength: 1,
  description:
    'A CEL expression over one event: seq, from, to, kind, label, status, time, and each attribute by its dotted name. A condition on a missing attribute does not match.',
} as const;

const pattern = {
  type: 'string',
  minLength: 1,
  description:
    'A request (METHOD /path?query), a label, or a CEL condition. In a request or label, * matches any value and {name} captures a parameter.',
} as const;

const why = { type: 'string', minLength: 3, description: 'The reason, which is shown with every verdict.' } as const;

const address = {
  type: 'string',
  minLength: 1,
  description:
    'An arrow: its label, the first words of its label, From -> To, From --> To, or From -> To: label. 2nd before any of them selects one of several.',
} as const;

/**
 * Forbids these keys. It is used under `dependencies`, which applies only to maps, so an entry that is a plain string
 * is unaffected.
 */
const excludes = (others: readonly string[]) => ({ not: { anyOf: others.map((other) => ({ required: [other] })) } });

const WAYS_TO_SHOW = [
  'match',
  'line',
  'or',
  'when',
  'fold',
  'via',
  'link',
  'inside',
  'times',
  'erratum',
  'lost',
  'retry',
] as const;

const retries = {
  retry: {
    type: 'integer',
    minimum: 0,
    maximum: 100,
    description:
      'How many times a call may be retried after no reply or a retryable status. The last attempt is checked.',
  },
  retryOn: {
    type: 'array',
    minItems: 1,
    maxItems: 100,
    items: { type: 'integer', minimum: 0 },
    description: 'The retryable statuses. Default: 409, 429, 502, 503, 504.',
  },
} as const;

const phrase = { type: 'string', minLength: 1, maxLength: 1000 } as const;
const phrases = { ...phrase, type: ['string', 'array'], minItems: 1, maxItems: 100, items: phrase } as const;

const ways = {
  match: { $ref: '#/definitions/pattern' },
  line: {
    ...phrases,
    description:
      "In a log without senders and receivers: the phrase that this arrow's lines contain, or a list of them. * is any text, and {name} is a value.",
  },
  or: {
    $ref: '#/definitions/pattern',
    description: 'A second pattern that matches too. "as drawn" stands for the label and the sender in the diagram.',
  },
  when: { $ref: '#/definitions/cel' },
  fold: {
    type: 'array',
    minItems: 2,
    maxItems: 100,
    items: { $ref: '#/definitions/part' },
    description: 'The calls that this one arrow stands for, in order. Its reply is the reply to the last call.',
  },
  via: {
    type: ['string', 'array'],
    minLength: 1,
    minItems: 1,
    maxItems: 10,
    items: { type: 'string', minLength: 1 },
    description: 'The participants that relay this message, in order. The arrow matches the last hop.',
  },
  link: {
    type: 'string',
    minLength: 1,
    default: 'etcd.revision',
    description: 'The attribute that has the same value on every hop.',
  },
  inside: {
    type: ['string', 'boolean'],
    minLength: 1,
    description:
      'The arrow that must have caused this message, or false to allow any cause. Default: the open call to its sender.',
  },
  times: { enum: [1, '0..1', '1+', '0+'], default: 1, description: 'How many times the message occurs here.' },
  lost: { type: 'boolean', default: false, description: 'The message must be sent but not received.' },
  ...retries,
  idempotent: { type: 'boolean', default: false, description: 'A retry may repeat this write without harm.' },
  mayFail: { ...why, description: 'Why the caller may carry on if fuzz makes this call fail.' },
  erratum: { ...why, description: 'Why the arrow is wrong. Its label is replaced by match and when.' },
} as const;

const reply = {
  type: 'boolean',
  description:
    'true: a solid arrow is the reply to the latest open call. false: a dashed arrow is a message, not a reply.',
} as const;

const statuses = { type: ['integer', 'string', 'array'], minItems: 1, items: { type: ['integer', 'string'] } } as const;

const status = {
  ...statuses,
  description: 'The status that a reply must have: 201, 2xx, OK, error, or a list of them. It replaces a drawn status.',
} as const;

const call = {
  enum: [true],
  description: 'A dashed or async arrow is a call, so a later arrow may be its reply.',
} as const;

const omitted = {
  absent: { ...why, description: 'Why this system never sends the message. The arrow and its ordering are removed.' },
  unobservable: {
    ...why,
    description:
      'Why the trace cannot record the message. The arrow is removed, but the order that it implies is still checked.',
  },
} as const;

const untested = {
  ...why,
  description: 'Why no run takes this arrow. It is checked where it occurs, but a pass does not need it.',
} as const;

const drawn = {
  type: 'string',
  description: 'The whole text that this entry was written for. If the diagram says anything else, it cannot pass.',
} as const;

const WAY_CONFLICTS = { fold: excludes(['match', 'via', 'line']) };
const MESSAGE_CONFLICTS = {
  ...WAY_CONFLICTS,
  call: excludes(['reply']),
  lost: excludes(['via', 'retry']),
  absent: excludes(['unobservable', ...WAYS_TO_SHOW]),
  unobservable: excludes(WAYS_TO_SHOW),
  untested: excludes(['absent', 'unobservable']),
};

const STEP_CONFLICTS = {
  absent: excludes(['unobservable', 'while', 'standing', 'show']),
  unobservable: excludes(['while', 'standing', 'show']),
  while: { required: ['show'], ...excludes(['standing']) },
  standing: { required: ['show'] },
  drawn: { if: excludes(['absent', 'unobservable']), then: { required: ['show'] } },
  show: {
    anyOf: [
      { required: ['drawn'] },
      { required: ['while'] },
      { required: ['standing'] },
      { required: ['absent'] },
      { required: ['unobservable'] },
    ],
  },
};

/** The `From -> To` key of a message in a step. The arrow style gives the kind of message. */
const STEP_ARROW = String.raw`^\s*\S.*?\s(->|->>|-->|-->>|-x|-\))\s+\S`;

const PARAMETER_NAME = String.raw`^[A-Za-z_][A-Za-z0-9_.-]*$`;

const times = {
  type: ['integer', 'string'],
  minimum: 0,
  pattern: String.raw`^[0-9]+(\.\.[0-9]*|\+)?$`,
  description: 'The number of iterations: 3, 1..5 or 1+.',
} as const;

const textOrMap = { type: ['string', 'object'], minLength: 1, minProperties: 1, additionalProperties: false } as const;

const part = {
  ...textOrMap,
  properties: { match: { $ref: '#/definitions/pattern' }, when: { $ref: '#/definitions/cel' } },
} as const;

const forbidden = {
  ...part,
  properties: {
    ...part.properties,
    line: {
      ...phrases,
      description: 'In a log without senders and receivers: a phrase that no line may have, or a list.',
    },
    unlessDrawn: { type: 'boolean', description: 'Allows the message if it matches an arrow of the diagram.' },
  },
  description: 'From -> To: pattern, or just a pattern to match any participants.',
} as const;

const message = {
  ...textOrMap,
  properties: { ...ways, ...omitted, untested, reply, call, status, drawn },
  dependencies: MESSAGE_CONFLICTS,
} as const;

const selector = {
  type: ['string', 'object'],
  minLength: 1,
  required: ['is', 'when'],
  additionalProperties: false,
  properties: { is: { type: 'string', minLength: 1 }, when: { $ref: '#/definitions/cel' } },
} as const;

const shownMessages = {
  type: 'array',
  minItems: 1,
  maxItems: 100,
  items: {
    type: 'object',
    minProperties: 1,
    maxProperties: 1,
    propertyNames: { pattern: STEP_ARROW },
    additionalProperties: { $ref: '#/definitions/shown' },
  },
} as const;

/** Lets a string or a map also be a list of them. */
const orListOf = (definition: string) =>
  ({ type: ['string', 'object', 'array'], minItems: 1, items: { $ref: `#/definitions/${definition}` } }) as const;

const names = {
  type: ['string', 'array'],
  minLength: 1,
  minItems: 1,
  items: { type: 'string', minLength: 1 },
} as const;

const members = {
  type: 'array',
  minItems: 1,
  items: { type: ['string', 'integer'], minLength: 1 },
  description: 'All members, whether or not the trace has them.',
} as const;

/** JSON Schema (draft 7) of one YAML document. */
export const BINDING_SCHEMA = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  $id: 'asdrawn-binding',
  title: 'asdrawn binding',
  description: 'Maps the participants and arrows of a sequence diagram to the events of a trace.',
  type: 'object',
  additionalProperties: false,
  definitions: {
    cel,
    pattern,
    why,
    address,
    eventPattern: { ...part, description: 'From -> To: pattern, or just a pattern to match any participants.' },
    part,
    shown: { ...textOrMap, properties: ways, dependencies: WAY_CONFLICTS },
    message,
    messageOrOccurrences: { ...message, ...orListOf('message') },
    selector,
    participant: { ...selector, ...orListOf('selector') },
    parameter: {
      ...textOrMap,
      properties: {
        example: {
          type: 'string',
          minLength: 1,
          description: 'The text that stands for this parameter in the diagram.',
        },
        from: { ...cel, description: 'A CEL expression that reads the value from an event.' },
        same: { type: 'boolean', description: 'Whether all arrows with this placeholder must have the same value.' },
      },
      description: 'A CEL expression that reads the value from an event, or a map with example and from.',
    },
    shownMessages,
    step: {
      ...shownMessages,
      type: ['array', 'object'],
      minProperties: 1,
      additionalProperties: false,
      properties: {
        ...omitted,
        drawn,
        while: {
          type: 'integer',
          minimum: 0,
          description: 'The number of an earlier step that runs concurrently with this one.',
        },
        standing: {
          ...why,
          description: 'Why this step is a precondition. One matching event at any earlier time satisfies it.',
        },
        show: { $ref: '#/definitions/shownMessages' },
      },
      dependencies: STEP_CONFLICTS,
    },
  },
  properties: {
    diagram: {
      type: 'string',
      minLength: 1,
      description: 'The heading or file name of the diagram, if the document has several.',
    },
    order: {
      enum: ['lifeline', 'causal', 'strict'],
      default: 'lifeline',
      description: 'Which pairs of messages must occur in the order of the diagram.',
    },
    only: { ...cel, description: 'A CEL condition. Only events that satisfy it are checked.' },
    unordered: {
      type: 'array',
      items: { type: 'array', minItems: 2, items: { $ref: '#/definitions/address' } },
      description: 'Lists [a, b, c]: a need not come before b or c, although the diagram orders them.',
    },
    ordered: {
      type: 'array',
      items: { type: 'array', minItems: 2, maxItems: 100, items: { $ref: '#/definitions/address' } },
      description: 'Lists [a, b, c]: a must come before b, and b before c, although the diagram does not order them.',
    },
    instance: {
      ...names,
      description:
        'The parameters that identify an instance, outermost first, or traceId. Default: the last declared parameter.',
    },
    join: {
      ...names,
      description:
        'Joins requests into runs by the values of these query parameters, headers, cookies or body fields, or of a path.',
    },
    parameters: {
      type: 'object',
      propertyNames: { pattern: PARAMETER_NAME },
      additionalProperties: { $ref: '#/definitions/parameter' },
      description: 'Named values that vary between instances, such as an order ID.',
    },
    participants: {
      type: 'object',
      additionalProperties: { $ref: '#/definitions/participant' },
      description:
        'Maps each participant of the diagram to its name in the trace. With *, it is a pattern for members.',
    },
    groups: {
      type: 'object',
      additionalProperties: {
        ...members,
        type: ['array', 'object'],
        minProperties: 1,
        additionalProperties: false,
        properties: {
          members,
          examples: {
            type: 'array',
            minItems: 2,
            items: names.items,
            description: 'Numbered participants of the diagram that stand for any number of members.',
          },
          until: {
            type: ['string', 'integer'],
            minLength: 1,
            minimum: 1,
            description: 'Makes each stretch of its arrows a fan-out that waits for all, a majority or a number.',
          },
          by: { ...cel, description: 'The attribute, or a CEL expression, that tells the members apart.' },
          size: { type: 'integer', minimum: 1, maximum: 100_000, description: 'The number of members.' },
          per: { enum: ['trace', 'run'], default: 'trace', description: 'run: each run has its own group.' },
        },
      },
      description: 'Describes the nodes that a participant stands for.',
    },
    messages: {
      type: 'object',
      additionalProperties: { $ref: '#/definitions/messageOrOccurrences' },
      description: 'Maps each arrow to the events that it matches. A list has one entry per occurrence, top to bottom.',
    },
    steps: {
      type: 'object',
      propertyNames: { pattern: '^[0-9]+$' },
      additionalProperties: { $ref: '#/definitions/step' },
      description: 'Maps each step number to its messages.',
    },
    concurrent: {
      type: 'array',
      minItems: 2,
      items: { $ref: '#/definitions/address' },
      description: 'The labels of loops that run concurrently and never end, such as controllers.',
    },
    loops: {
      type: 'object',
      additionalProperties: {
        ...times,
        type: ['integer', 'string', 'object'],
        minProperties: 1,
        additionalProperties: false,
        properties: {
          times,
          required: {
            type: 'boolean',
            description: 'For a concurrent loop: it must handle every instance that the previous loop handled.',
          },
          parallel: { type: 'boolean', description: 'Whether iterations may overlap. Overrides the label.' },
          each: {
            type: 'string',
            minLength: 1,
            description: 'A parameter. Iterations for different values of it may run concurrently.',
          },
        },
      },
      description: 'Maps the label of a loop to its number of iterations: 3, 1..5 or 1+.',
    },
    optional: {
      type: 'array',
      items: { $ref: '#/definitions/address' },
      description: 'The alt fragments that may be skipped, each named by the label of one branch.',
    },
    guards: {
      type: 'object',
      additionalProperties: {
        if: { type: 'object' },
        then: {
          type: 'object',
          additionalProperties: false,
          required: ['reply'],
          properties: { reply: { $ref: '#/definitions/cel' }, of: { $ref: '#/definitions/address' } },
        },
        else: { $ref: '#/definitions/cel' },
      },
      description:
        'Maps the label of a branch to a CEL condition on its first event, or to { reply: CEL } for the reply above the fragment. `of` selects one of several replies.',
    },
    ends: { $ref: '#/definitions/eventPattern' },
    exceptions: EXCEPTIONS_SCHEMA,
    within: {
      type: 'object',
      propertyNames: { pattern: String.raw`^\s*\S.*\s\.\.\s+\S` },
      additionalProperties: { type: 'string', pattern: `^${DURATION}$` },
      description: 'Maps "a .. b" to the longest allowed time between the two messages: 500ms, 30s, 5min or 1h.',
    },
    forbid: {
      type: 'object',
      additionalProperties: forbidden,
      description: 'Maps a name of your choice to a message that must never occur.',
    },
    since: {
      type: 'object',
      properties: { line: phrase },
      required: ['line'],
      additionalProperties: false,
      description: 'In a log without senders and receivers: ignores all before the first line that has this phrase.',
    },
    vocabulary: {
      enum: ['kubernetes'],
      description: 'Reads the participants and arrows that have no entry with the vocabulary, and adds its exceptions.',
    },
    runs: {
      enum: ['sequential', 'once'],
      description:
        'Whether a finished instance may run through the diagram again. Unless this is set, an ID that does prevents a pass.',
    },
    entryStatus: {
      ...statuses,
      description: 'Checks only requests whose entry call returned this status: 201, 2xx, OK, or a list of them.',
    },
    scenario: {
      type: 'string',
      description: 'Applies this binding to one section of the diagram, named by its title or its first arrow.',
    },
    checked: {
      type: 'array',
      items: { type: 'string' },
      description: 'The arrows that a run must check to pass.',
    },
    tests: {
      type: 'object',
      additionalProperties: false,
      description: 'With --calls: selects tests by their full names, in which * matches any text.',
      properties: {
        only: { type: 'array', items: { type: 'string' }, description: 'Checks only these tests.' },
        except: { type: 'array', items: { type: 'string' }, description: 'Leaves out these tests.' },
      },
    },
    duplicates: {
      enum: ['violate', 'allow'],
      default: 'violate',
      description:
        'With allow, a message with the same sender, receiver and drawn values as an earlier one is a resend.',
    },
    unawaited: {
      enum: ['warn', 'violate', 'allow'],
      description:
        'How to report a participant that replies while its own call, which has no reply arrow, is still open. Unless this is set, that prevents a pass.',
    },
    errors: {
      enum: ['note', 'violate'],
      description:
        'How to report an error reply to a call whose reply arrow is missing or names no status. Unless this is set, it prevents a pass.',
    },
    accept: {
      type: 'object',
      propertyNames: { enum: BLOCKING_KINDS },
      additionalProperties: names,
      description: 'By kind of finding: the labels or names for which it does not prevent a pass, or all.',
    },
    ...retries,
    exclusive: {
      type: 'boolean',
      default: false,
      description: 'Only one run at a time may be in a critical fragment.',
    },
    skew: {
      type: ['integer', 'string'],
      minimum: 0,
      maximum: 0,
      pattern: `^${DURATION}$`,
      description: 'How far the clocks of two logs or hosts may differ: 0, or a time such as 50ms. Default: 1s.',
    },
    closed: {
      enum: [true, false, 'writes'],
      default: false,
      description:
        'true: an unmatched event between participants of the diagram is a violation. writes: only an unmatched write is.',
    },
  },
} as const;
