import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readTraceText, type Trace } from '../../../../harness/index.ts';

const FOLDER = join(import.meta.dirname, '../recordings');

/** The recordings that create pods: 21 pods, of which 12 belong to a replica set, and 9 of those to a deployment. */
export const CREATIONS = [
  'a-deployment-create-3',
  'd-pod-create',
  'f-replicaset-create-3',
  'h-pod-create-pull',
  'i-pod-crash',
  'l-pod-unschedulable',
  'repeat-a1-a-deployment-create-3',
  'repeat-a2-a-deployment-create-3',
  'repeat-d1-d-pod-create',
  'repeat-d2-d-pod-create',
  'repeat-d3-d-pod-create',
  'repeat-d4-d-pod-create',
  'repeat-d5-d-pod-create',
] as const;

/** The recordings that delete existing pods. */
export const DELETIONS = [
  'repeat-a1-c-deployment-delete',
  'repeat-a2-c-deployment-delete',
  'repeat-d1-e-pod-delete',
  'repeat-d2-e-pod-delete',
  'repeat-d3-e-pod-delete',
  'repeat-d4-e-pod-delete',
  'repeat-d5-e-pod-delete',
] as const;

/** Loads a committed recording as a trace. */
export function loadRecording(name: string): Trace {
  const { value, diagnostics } = readTraceText(recordingText(name), `${name}.ndjson`);
  if (diagnostics.length > 0) throw new Error(diagnostics.map(({ code, message }) => `${code} ${message}`).join('\n'));
  return value;
}

export function recordingText(name: string): string {
  return gunzipSync(readFileSync(recordingFile(name))).toString();
}

export const recordingFile = (name: string): string => join(FOLDER, `${name}.ndjson.gz`);
