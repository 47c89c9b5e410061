/** Carries variables through Turborepo inside NODE_OPTIONS. Which other names it passes on depends on its version. */
type Environment = Readonly<NodeJS.ProcessEnv>;

/** An export condition that no package has, so Node.js accepts it and does nothing with it. */
const CARRIER = '--conditions=asdrawn-variables-';
/** Turborepo drops this one with the others. While it is set, a missing variable was removed on purpose. */
const MARK = 'ASDRAWN_VARIABLES_KEPT';
/** These reach a task anyway, and may have been extended on the way. */
const PASSED = new Set(['PATH', 'NODE_OPTIONS']);

/** Adds a copy of the variables that differ from `inherited`. The user's own stay subject to Turborepo's filter. */
export function withCarriedVariables(env: Environment, inherited: Environment): Environment {
  const ours = Object.entries(env).filter(([name, value]) => value !== inherited[name] && !PASSED.has(name));
  const copy = Buffer.from(JSON.stringify(Object.fromEntries(ours))).toString('base64url');
  return { ...env, [MARK]: '1', NODE_OPTIONS: `${CARRIER}${copy} ${env['NODE_OPTIONS'] ?? ''}`.trimEnd() };
}

/** The variables that a task has lost. */
export function lostVariables(env: Environment): Environment {
  const copy = new RegExp(`${CARRIER}([\\w-]+)`, 'u').exec(env['NODE_OPTIONS'] ?? '')?.[1];
  if (copy === undefined || env[MARK] !== undefined) return {};
  return { ...(JSON.parse(Buffer.from(copy, 'base64url').toString()) as Environment), [MARK]: '1' };
}
