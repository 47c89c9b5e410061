/** Carries variables through Turborepo, which passes on NODE_OPTIONS and the names that start with TURBO_. */
type Environment = Readonly<NodeJS.ProcessEnv>;

const CARRIER = 'TURBO_ASDRAWN_VARIABLES';
/** Turborepo drops this one with the others. While it is set, a missing variable was removed on purpose. */
const MARK = 'ASDRAWN_VARIABLES_KEPT';
/** These reach a task anyway, and may have been extended on the way. */
const PASSED = new Set(['PATH', 'NODE_OPTIONS']);

/** Adds a copy of the variables that differ from `inherited`. The user's own stay subject to Turborepo's filter. */
export function withCarriedVariables(env: Environment, inherited: Environment): Environment {
  const ours = Object.entries(env).filter(([name, value]) => value !== inherited[name] && !PASSED.has(name));
  return { ...env, [MARK]: '1', [CARRIER]: JSON.stringify(Object.fromEntries(ours)) };
}

/** The variables that a task has lost. */
export function lostVariables(env: Environment): Environment {
  const carried = env[MARK] === undefined ? env[CARRIER] : undefined;
  return carried === undefined ? {} : { ...(JSON.parse(carried) as Environment), [MARK]: '1' };
}
