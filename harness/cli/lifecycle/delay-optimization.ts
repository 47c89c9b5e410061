/**
 * Makes V8 wait about seven times as long before it optimizes a function. A check runs thousands of functions that are
 * only warm, and optimizing them on other threads took up to a third of its CPU time without making it faster.
 */
export function delayOptimization(): void {
  // V8 complains about a flag that it does not know, so other versions keep their default.
  const flag = [
    { version: /^11\.3\./u, text: '--interrupt-budget=500000' },
    { version: /^1[2-4]\./u, text: '--invocation-count-for-turbofan=20000' },
  ].find(({ version }) => version.test(process.versions.v8));
  if (flag === undefined) return;
  const v8 = process.getBuiltinModule('node:v8');
  v8.setFlagsFromString(flag.text);
  // By default V8 compiles a regular expression again at its second use, which takes milliseconds if it has \p{L}.
  v8.setFlagsFromString('--regexp-tier-up-ticks=200');
}
