/** The kinds of edit, from the strictest to the loosest. A later tier is tried only if no edit of an earlier one helps. */
import type { Draft } from '../draft.ts';
import { addArrows, addOptionalArrows, moveArrows, removeArrows } from './arrows.ts';
import { declareAbsent, declareDetached, declareTimes, declareUnordered } from './declarations.ts';
import type { Proposer } from './edit.ts';
import { addBranch, addErrorBranch, addLoop, addOpt, addOutcomeBranch, addPar, changeLoop } from './fragments.ts';
import { allowOtherStatus, changeOperation, changeParticipant, changeStatus, isEditable } from './labels.ts';
import { addParForOverlaps } from './overlaps.ts';
import { releaseEarlyCalls, releaseLastCalls } from './unawaited.ts';

/** Groups of edits that compete with each other. */
export type Tiers = readonly (readonly Proposer[])[];

const DIAGRAM_TIERS: Tiers = [
  [changeOperation, changeParticipant, declareDetached],
  [addErrorBranch],
  [releaseEarlyCalls],
  // Before any move, which would fix the order that overlapping calls happen to have in this trace.
  [addParForOverlaps],
  [changeStatus, changeLoop, moveArrows, addArrows, removeArrows],
  [addOutcomeBranch],
  [allowOtherStatus, addLoop, addOpt, addPar, addOptionalArrows, releaseLastCalls],
  [addBranch],
];

const BINDING_TIERS: Tiers = [
  [changeOperation, declareDetached],
  [changeStatus, declareAbsent],
  [allowOtherStatus, declareTimes, declareUnordered],
];

/** For a second search. Copying or moving part of a concurrent flow may help at first, and then lead nowhere. */
export const RETRY_TIERS: Tiers = DIAGRAM_TIERS.map((tier) =>
  tier.filter((one) => one !== addArrows && one !== moveArrows),
);

/** An undrawn write is not worth a change to the other arrows. */
export const WRITE_TIERS: Tiers = [[addArrows], [addLoop, addOptionalArrows, addPar]];

/** Mermaid and PlantUML are edited, text art gets binding entries, and a numbered list gets neither. */
export const tiersFor = (draft: Draft): Tiers =>
  isEditable({ draft }) ? DIAGRAM_TIERS : draft.diagram.dialect === 'steps' ? [] : BINDING_TIERS;
