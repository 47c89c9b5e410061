export { NEWER_LOCK, readLock } from './lock-file.ts';
export type { LockedDiagram } from './lock-layout.ts';
export { lockText } from './lock-text.ts';
