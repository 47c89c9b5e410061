export type {
  ExploredDiagram,
  GridCell,
  ProposedUpdate,
  Reporter,
  ReportInput,
  RunGrid,
  RunResult,
  ScenarioView,
  SlowLink,
  SourceExcerpt,
  SourcePlace,
  SourceReader,
  Suggestion,
  SummaryTable,
  TextOptions,
} from './types.ts';
export { originText, type Origin } from './origin.ts';
export { excerptOf } from './source-excerpt.ts';
export { renderBadge } from './badge.ts';
export { renderSvg, renderSvgs, reporters } from './reporters.ts';
export { shortenedLines } from './long-text.ts';
export { reportExitCode, specHead, specNames } from './summary.ts';
export { callCountText, callStatusWord, uncheckedLines } from './call-statuses.ts';
export { escapeText } from './markup.ts';
export { renderSummaryPage } from './html/summary-page.ts';
export { notCheckedLines, scenarioCauses } from './scenario-causes.ts';
export { notCheckedSummary } from './scenario-pass.ts';
export { remedyLines } from './text/remedy-lines.ts';
export { causesText, specsText } from './text/report.ts';
export { causeSummary, verdictLine } from './text/early-lines.ts';
export { isLargeRun } from './large-run.ts';
export { OTHER_TIMINGS, withScenarioCounts } from './scenario-totals.ts';
export { element, fuzzJunit, testCase } from './ci/fuzz-junit.ts';
export { disclosureOf } from './disclosure.ts';
export { headOf } from './summary.ts';
