export type { Reporter, ReportInput, ScenarioView, SummaryTable } from './types.ts';
export { reporters } from './reporters.ts';
export { shortenedLines } from './long-text.ts';
export { reportExitCode, specNames } from './summary.ts';
export { withoutWorkflowCommands } from '../diagnostics/index.ts';
export { escapeText } from './markup.ts';
export { renderSummaryPage } from './html/summary-page.ts';
export { notCheckedLines, scenarioCauses } from './scenario-causes.ts';
export { causesText, specsText } from './text.ts';
