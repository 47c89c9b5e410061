/**
 * Each row has two messages, then the number of pods for which the order held, was broken, or lacked one of the two.
 */
export const ORDERS: readonly (readonly [string, string, number, number, number])[] = [
  ['createReq', 'createTxn', 21, 0, 0],
  ['createTxn', 'createAck', 21, 0, 0],
  ['createAck', 'createReply', 21, 0, 0],
  ['createTxn', 'etcdWatchNew', 21, 0, 0],
  ['etcdWatchNew', 'watchSched', 21, 0, 0],
  ['watchSched', 'bindReq', 20, 0, 1],
  ['bindReq', 'bindTxn', 20, 0, 1],
  ['bindTxn', 'bindAck', 20, 0, 1],
  ['bindAck', 'bindReply', 20, 0, 1],
  ['bindTxn', 'etcdWatchBound', 20, 0, 1],
  ['etcdWatchBound', 'watchKubelet', 20, 0, 1],
  ['watchKubelet', 'sandboxCreate', 20, 0, 1],
  ['sandboxCreate', 'sandboxCreated', 20, 0, 1],
  ['sandboxCreated', 'sandboxStart', 20, 0, 1],
  ['sandboxStart', 'sandboxStarted', 20, 0, 1],
  ['sandboxStarted', 'appCreate', 20, 0, 1],
  ['appCreate', 'appCreated', 20, 0, 1],
  ['appCreated', 'appStart', 20, 0, 1],
  ['appStart', 'appStarted', 20, 0, 1],
  ['appStarted', 'statusReq', 20, 0, 1],
  ['statusReq', 'statusTxn', 20, 0, 1],
  ['statusTxn', 'statusAck', 20, 0, 1],
  ['statusAck', 'statusReply', 20, 0, 1],
  ['createAck', 'watchSched', 21, 0, 0],
  ['createReply', 'watchSched', 6, 15, 0],
  ['createReply', 'bindReq', 15, 5, 1],
  ['bindAck', 'watchKubelet', 20, 0, 1],
  ['bindReply', 'watchKubelet', 4, 16, 1],
  ['createAck', 'etcdWatchNew', 17, 4, 0],
  ['bindReply', 'sandboxCreate', 20, 0, 1],
  ['sandboxCreate', 'firstStatus', 0, 20, 1],
];

/** Each row has a read and the message drawn after it, then the number of pods that read first and that did not. */
export const GETS: readonly (readonly [string, string, number, number])[] = [
  ['schedulerGet', 'bindReq', 0, 21],
  ['kubeletGet', 'sandboxCreate', 20, 1],
];
