/** By default, V8 lets the heap grow to four times its live data before a full collection. */
const HEAP_GROWTH_PERCENT = 35;
/** A smaller check ends before its heap matters, and so need not load `node:v8`. The limit applies only after the next full collection. */
const EVENTS_MIN = 3000;

/** Runs a check that reports its number of events, and collects garbage sooner once that number is large. */
export async function withLimitedHeapGrowth<Result>(
  check: (onEvents: (events: number) => void) => Promise<Result>,
): Promise<Result> {
  let percent = 0;
  const setGrowth = (wanted: number): void => {
    if (wanted !== percent) process.getBuiltinModule('node:v8').setFlagsFromString(`--heap-growing-percent=${wanted}`);
    percent = wanted;
  };
  try {
    return await check((events) => {
      if (events >= EVENTS_MIN) setGrowth(HEAP_GROWTH_PERCENT);
    });
  } finally {
    // A code cache that is saved with other flags is rejected by the next run.
    setGrowth(0);
  }
}
