export { applyPolicy } from './policy.ts';
export { readConfig } from './read-config.ts';
export type { ConfigFile } from './read-config.ts';
export { CONFIG_FILE, CONFIG_SCHEMA } from './schema.ts';
export type { Config } from './schema.ts';
export { pathMatcher } from './path-matcher.ts';
