export type {
  ExploredDiagram,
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
export { type Origin } from './wording/origin.ts';
export { excerptOf } from './failures/source-excerpt.ts';
export { renderBadge } from './ci/badge.ts';
export { renderSvg, renderSvgs, reporters } from './reporters.ts';
export { shortenedLines } from './disclosure/long-text.ts';
export { reportExitCode, specHead, specNames } from './wording/summary.ts';
export { callCountText, callStatusWord, uncheckedLines } from './wording/call-statuses.ts';
export { escapeText } from './html/markup.ts';
export { renderSummaryPage } from './html/summary-page.ts';
export { notCheckedLines, scenarioCauses } from './scenarios/scenario-causes.ts';
export { notCheckedSummary } from './scenarios/scenario-pass.ts';
export { remedyLines } from './text/remedy-lines.ts';
export { causesText, specsText } from './text/report.ts';
export { verdictLine } from './text/early-lines.ts';
export { isLargeRun } from './wording/large-run.ts';
export { OTHER_TIMINGS, withScenarioCounts } from './scenarios/scenario-totals.ts';
export { element, fuzzJunit, testCase } from './ci/fuzz-junit.ts';
export { disclosureOf } from './disclosure/disclosure.ts';
export { headOf } from './wording/summary.ts';
