/** Message brokers and task queues. */
import { memoize } from '../../../core/base/collections/index.ts';
import { withSpacedWords } from '../../../core/base/words/index.ts';
import { allTexts, firstText, unqualified, type Attributes, type Convention } from '../../../core/operations/index.ts';

/** `receive` fetches messages, `process` handles one, and `settle` acknowledges one. */
export type MessagingOperation = 'publish' | 'receive' | 'process' | 'settle';

const OPERATION_KEYS = ['messaging.operation.type', 'messaging.operation', 'messaging.operation.name'];
const OPERATIONS = new Map<string | undefined, MessagingOperation>([
  ['create', 'publish'],
  ['send', 'publish'],
  ['publish', 'publish'],
  ['receive', 'receive'],
  ['poll', 'receive'],
  ['process', 'process'],
  ['deliver', 'process'],
  ['settle', 'settle'],
  ['ack', 'settle'],
  ['nack', 'settle'],
  ['commit', 'settle'],
]);

/** The operation that a messaging span records, if it names one. */
export const messagingOperationOf = (attributes: Attributes): MessagingOperation | undefined =>
  OPERATIONS.get(firstText(attributes, OPERATION_KEYS));

const DESTINATION_KEYS = [
  'messaging.rabbitmq.destination.routing_key',
  'messaging.rabbitmq.routing_key',
  'rabbit.routing_key',
  'messaging.destination.name',
  'messaging.destination.template',
  'messaging.destination.subscription.name',
  'kafka.topic',
  'rabbit.exchange',
  'rabbit.queue',
  'jms.queue',
  'jms.topic',
];
const UNNAMED_DESTINATION = /^(?:<default>|amq\.default|)$/u;
const COMMON_NAMES = new Map<string | undefined, readonly string[]>([
  ['rabbitmq', ['rabbit', 'amqp']],
  ['aws_sqs', ['sqs']],
  ['aws.sqs', ['sqs']],
  ['aws.sns', ['sns']],
  ['gcp_pubsub', ['pubsub', 'pub/sub']],
]);
const BROKER_NAMES = ['broker', 'message broker', 'queue', 'message queue', 'mq', 'bus', 'event bus', 'message bus'];
/** The words of names such as `publish`, `SendMessage` and `basic_publish`. */
const VERB =
  /^(?:publish(?:es)?|(?:send|emit|produce|enqueue|dequeue|consume|deliver|receive|handle|broadcast)s?|pub|process|push|add|event|message|topic|queue|exchange|basic|delay|apply|async|producer)$/u;
/** `publish events` names a topic, while `publish events to orders` does not mean that one. */
const VERB_OR_TOPIC = /^(?:events|messages|tasks?|jobs?|run|schedule|dispatch|msg|payload|data|batch|consumer)$/u;

/** Labels a message by its destination. It applies to producer and consumer spans, whatever their attributes. */
export const messaging: Convention = {
  name: 'messaging',
  protocol: 'messaging',
  peer: 'broker',
  renamed: {
    'messaging.destination.name': ['messaging.destination', 'messaging.source.name', 'message_bus.destination'],
  },
  recognizes: () => false,
  labels(attributes) {
    // One queue carries many kinds of task, so the task comes first.
    const tasks = textsOf(attributes, isTaskKey);
    return [tasks, destinationsOf(attributes), tasks.map(unqualified), partsOf(attributes)].flat();
  },
  peerNames(attributes) {
    const system = firstText(attributes, ['db.system.name', 'messaging.system']);
    const libraries = Object.keys(attributes).flatMap((key) =>
      isTaskKey(key) ? key.replace(/^messaging\./u, '').split('.', 1) : [],
    );
    const destinations = destinationsOf(attributes).flatMap((name) => [`${name} queue`, `${name} topic`]);
    return {
      own: [system, ...(COMMON_NAMES.get(system) ?? [])],
      generic: [...BROKER_NAMES, 'task queue', 'job queue', ...libraries, ...destinations],
    };
  },
  effect: () => 'write',
  targetIn: (label) => label,
  isVerb: (word, isBesideName) =>
    withSpacedWords(word.replace(/^basic\./u, ''))
      .split(/[_ ]/u)
      .every((part) => VERB.test(part.toLowerCase()) || (isBesideName && VERB_OR_TOPIC.test(part.toLowerCase()))),
  isCommand: (word) => /^(?:(?:un)?sub(?:scribes?)?|n?ack\w*)$/iu.test(word),
};

/** No convention covers task queues, so each has attributes of its own, such as `rq.job.function` or `bullmq.queue.name`. */
const isTaskKey = memoize((key) =>
  /[._](?:job|task|actor)[._](?:name|function|class|type)$|^messaging\..*[._]event[._]name$/u.test(key),
);
const isQueueKey = memoize((key) => /\.(?:queue|topic|subject|stream)(?:[._]name)?$/u.test(key));

const textsOf = (attributes: Attributes, isKey: (key: string) => boolean): string[] =>
  allTexts(attributes, Object.keys(attributes).filter(isKey));

const destinationsOf = (attributes: Attributes): string[] =>
  [...allTexts(attributes, DESTINATION_KEYS), ...textsOf(attributes, isQueueKey)].filter(isNamed);

const isNamed = (destination: string): boolean => !UNNAMED_DESTINATION.test(destination);

/** The short names in a compound one: `exchange:key:queue`, or a queue's URL or ARN. */
function partsOf(attributes: Attributes): string[] {
  const destination = firstText(attributes, ['messaging.destination.name']) ?? '';
  if (attributes['messaging.system'] === 'rabbitmq') return destination.split(':').filter(isNamed);
  return /^(?:arn:|\w+:\/\/|projects\/)/u.test(destination) ? destination.split(/[:/]/u).slice(-1) : [];
}
