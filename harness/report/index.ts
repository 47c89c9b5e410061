export type { Reporter, ReportInput } from './types.ts';
export { reporters } from './reporters.ts';
export { shortenedLines } from './long-text.ts';
export { reportExitCode, specNames } from './summary.ts';
export { withoutWorkflowCommands } from '../diagnostics/index.ts';
export { escapeText } from './markup.ts';
