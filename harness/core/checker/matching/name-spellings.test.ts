/** A name may be spelled in camel case, or with spaces, underscores or hyphens between its words. */
import { table } from '../../../testing/transcripts/log-tables.ts';

table('camel case', 'A-)B: RunStarted; A-)B: TextMessageStart; A-)B: TextMessageEnd', [
  ['conforms', 'upper snake case', 'A>B RUN_STARTED; A>B TEXT_MESSAGE_START; A>B TEXT_MESSAGE_END'],
  ['conforms', 'snake and kebab case', 'A>B run_started; A>B text-message-start; A>B text_message_end'],
  ['violates', 'swapped', 'A>B RUN_STARTED; A>B TEXT_MESSAGE_END; A>B TEXT_MESSAGE_START'],
  ['violates', 'repeated', 'A>B RunStarted; A>B TextMessageStart; A>B TEXT_MESSAGE_START; A>B TextMessageEnd'],
  ['violates', 'a longer name', 'A>B RUN_STARTED; A>B TEXT_MESSAGE_STARTED; A>B TEXT_MESSAGE_END'],
  ['violates', 'a topic', 'A>B RUN_STARTED; A>B text.message.start; A>B TEXT_MESSAGE_END'],
]);

table('upper snake case', 'A-)B: RUN_STARTED; A-)B: HTTP2_OPEN; A-)B: run ended', [
  ['conforms', 'camel case', 'A>B RunStarted; A>B http2Open; A>B RUN_ENDED'],
  ['violates', 'swapped', 'A>B RunStarted; A>B RunEnded; A>B http2Open'],
]);

table('calls and replies', 'A->>B: GetUser; B-->>A: UserFound; A-)B: SayBye', [
  ['conforms', 'as drawn', 'A>B GET_USER; B>A USER_FOUND; A>B SAY_BYE'],
  ['violates', 'a repeated reply', 'A>B GET_USER; B>A USER_FOUND; B>A USER_FOUND; A>B SAY_BYE'],
]);

table('two replies', 'A->>B: GetUser; alt; B-->>A: UserFound; A-)B: SayHi; else; B-->>A: UserGone; A-)B: SayBye; end', [
  ['conforms', 'the second branch', 'A>B GET_USER; B>A USER_GONE; A>B SAY_BYE'],
  ['violates', 'the reply of the other branch', 'A>B GET_USER; B>A USER_FOUND; A>B SAY_BYE'],
]);

table('arguments', 'A-)B: TextStart(messageId); A-)B: TextEnd(messageId)', [
  ['conforms', 'in fields', 'A>B TEXT_START messageId=1; A>B TEXT_END messageId=1'],
  ['conforms', 'in the text', 'A>B TEXT_START(1); A>B TEXT_END(1)'],
  ['violates', 'another value', 'A>B TEXT_START messageId=1; A>B TEXT_END messageId=2'],
]);

table('two drawn spellings', 'A-)B: open; A-)B: OrderCreated; A-)B: ORDER_CREATED; A-)B: order-created', [
  ['conforms', 'each as drawn', 'A>B open; A>B OrderCreated; A>B ORDER_CREATED; A>B order-created'],
  ['violates', 'swapped', 'A>B open; A>B ORDER_CREATED; A>B OrderCreated; A>B order-created'],
  ['violates', 'one for another', 'A>B open; A>B OrderCreated; A>B ORDER_CREATED; A>B ORDER_CREATED'],
]);

table('two drawn replies', 'A->>B: get; alt; B-->>A: NotOk; A-)B: left; else; B-->>A: NOT_OK; A-)B: right; end', [
  ['conforms', 'as drawn', 'A>B get; B>A NOT_OK; A>B right'],
  ['violates', 'one for the other', 'A>B get; B>A NOT_OK; A>B left'],
]);

table('two drawn calls', 'A-)B: open; A-)B: PutItem(n); A-)B: PUT_ITEM(n)', [
  ['conforms', 'as drawn', 'A>B open; A>B PutItem n=1; A>B PUT_ITEM n=1'],
  ['violates', 'swapped', 'A>B open; A>B PUT_ITEM n=1; A>B PutItem n=1'],
]);

table('a topic', 'A-)B: open; A-)B: order-created', [['violates', 'another separator', 'A>B open; A>B order_created']]);

table('digits', 'A-)B: open; A-)B: v12', [['violates', 'a separator between them', 'A>B open; A>B v1_2']]);

table(
  'a ban',
  'A-)B: open',
  [['violates', 'another spelling', 'A>B open; A>B DROP_ALL']],
  "forbid: { drop: { match: 'A -> B: DropAll' } }",
);
