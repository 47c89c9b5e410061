/** True for the usual names of trace files. The format itself is always detected by content. */
export const hasTraceExtension = (name: string): boolean =>
  /\.(?:har|json|jsonl|ndjson|otlp|pb|binpb|gz|zst)$/i.test(name);
