export { applyPolicy } from './policy.ts';
export { readConfig } from './read-config.ts';
export type { ConfigFile } from './read-config.ts';
export { CONFIG_FILE, CONFIG_SCHEMA } from './schema.ts';
export type { Config } from './schema.ts';
export { pathMatcher } from './path-matcher.ts';
export { NEWER_LOCK, readLock } from '../../extras/calls/lock-file/lock-file.ts';
export type { LockedDiagram } from '../../extras/calls/lock-file/lock-layout.ts';
export { isUpToDate, lockText } from '../../extras/calls/lock-file/lock-text.ts';
