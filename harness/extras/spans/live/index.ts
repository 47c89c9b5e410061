export { GroupChecker } from './group-checker.ts';
export { LiveChecker } from './live-checker.ts';
export type { Announcement, LiveOptions } from './live-checker.ts';
