import { readFileSync } from 'node:fs';
import { PLAN_VARIABLE, type RecordingPlan } from '../../protocol.ts';

export const planPath: string = process.env[PLAN_VARIABLE] ?? '';

/** Loading this module throws if there is no plan, as in a process that outlives the recording. */
export const plan = JSON.parse(readFileSync(planPath, 'utf8')) as RecordingPlan;

export const drawnNames: ReadonlySet<string> = new Set(plan.functions);
