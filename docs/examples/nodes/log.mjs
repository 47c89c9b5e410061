// With LOG=1, the nodes log their messages, and those lines become the trace.

/** @type {(node: string, event: string, peer: string, msg: string, write: string) => void} */
export function logMessage(node, event, peer, msg, write) {
  if (process.env.LOG) console.log(JSON.stringify({ node, event, peer, msg, write }));
}
