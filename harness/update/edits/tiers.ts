/** The kinds of edit, from the strictest to the loosest. A later tier is tried only if no edit of an earlier one helps. */
import { addArrows, addOptionalArrows, moveArrows, removeArrows } from './arrows.ts';
import { declareAbsent, declareDetached, declareTimes, declareUnordered } from './declarations.ts';
import type { Proposer } from './edit.ts';
import { addBranch, addErrorBranch, addLoop, addOpt, addOutcomeBranch, addPar, changeLoop } from './fragments.ts';
import { allowStatus, changeOperation, changeParticipant, changeStatus } from './labels.ts';

type Tiers = readonly (readonly Proposer[])[];

/** For Mermaid and PlantUML. */
export const DIAGRAM_TIERS: Tiers = [
  [changeOperation, changeParticipant, declareDetached],
  [addErrorBranch],
  [changeStatus, changeLoop, moveArrows, addArrows, removeArrows],
  [addOutcomeBranch],
  [allowStatus, addLoop, addOpt, addPar, addOptionalArrows],
  [addBranch],
];

/** For text art. */
export const BINDING_TIERS: Tiers = [
  [changeOperation, declareDetached],
  [changeStatus, declareAbsent],
  [allowStatus, declareTimes, declareUnordered],
];
