/**
 * Makes V8 wait about seven times as long before it optimizes a function. A check runs thousands of functions that are
 * only warm, and optimizing them on other threads took up to a third of its CPU time without making it faster.
 */
export function delayOptimization(): void {
  // V8 complains about a flag that it does not know, so later versions keep their default.
  if (!process.versions.v8.startsWith('14.')) return;
  const v8 = process.getBuiltinModule('node:v8');
  v8.setFlagsFromString('--invocation-count-for-turbofan=20000');
  // By default V8 compiles a regular expression again at its second use, which takes milliseconds if it has \p{L}.
  v8.setFlagsFromString('--regexp-tier-up-ticks=200');
}
