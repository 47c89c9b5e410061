/**
 * Shares the main thread between the scenarios that are played at one time. On its way to a fault, a run waits for each of
 * our looks at its trace. If another scenario were checked meanwhile, the run would time out before it came to its place.
 */

/** So many runs may be on their way at one time. */
const AMBUSHES_MAX = 2;

/** For each of those places, the work that has asked for it last. */
const places: Promise<unknown>[] = Array.from({ length: AMBUSHES_MAX }, () => Promise.resolve());

function inTurn<Result>(count: number, work: () => Promise<Result>): Promise<Result> {
  const result = Promise.all(places.splice(0, count)).then(work);
  const over = result.then(ignore, ignore);
  places.push(...Array.from({ length: count }, () => over));
  return result;
}

const ignore = (): void => undefined;

/** Brings a run to its place, once no check is ahead of it. */
export const besideAmbushes = <Result>(work: () => Promise<Result>): Promise<Result> => inTurn(1, work);

/** Checks a scenario, once no run is on its way. */
export const betweenAmbushes = <Result>(work: () => Promise<Result>): Promise<Result> => inTurn(AMBUSHES_MAX, work);
