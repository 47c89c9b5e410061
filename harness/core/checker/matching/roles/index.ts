export { entryLines, roleEntries, roleEntry, type RoleEntry } from './binding-entries.ts';
export type { KnownNodes } from './candidates.ts';
export { absentAmong, findRoles, NO_ROLES } from './find-roles.ts';
export { familyOf, isBlank } from './node-names.ts';
export { messagesWithText, routeKeyOf } from './routes.ts';
