/** The messages with which a node only shows that it is alive. */

/** The source of a regular expression. */
export const HEARTBEAT_WORDS = 'heart.?beat|keep.?alive|ping';

const REQUEST = new RegExp(`^(?:${HEARTBEAT_WORDS})$`, 'i');
const ANSWER = new RegExp(`^(?:pong|(?:${HEARTBEAT_WORDS}).?(?:ack|ok|resp|response|reply))$`, 'i');

/** Whether a text is only that of a heartbeat, such as `keepAlive`. */
export const isHeartbeatRequest = (label: string): boolean => REQUEST.test(label);

/** Whether a text is only that of a heartbeat's answer, such as `heartbeatAck` or `pong`. */
export const isHeartbeatAnswer = (label: string): boolean => ANSWER.test(label);

/** Whether a text is only that of a heartbeat, or of its answer. */
export const isHeartbeat = (label: string): boolean => isHeartbeatRequest(label) || isHeartbeatAnswer(label);
