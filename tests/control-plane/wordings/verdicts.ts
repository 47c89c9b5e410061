/** Checks recorded events against the three drawn diagrams of the package, through the library. */
import { readFileSync } from 'node:fs';
import {
  check,
  compileContract,
  readBinding,
  readDocument,
  readTraceText,
  type Contract,
  type SpecVerdict,
  type Trace,
} from '../../../harness/index.ts';

export function contractsOf(file: string, bindingFile: string): Contract[] {
  const bindings = readBinding(readFileSync(bindingFile, 'utf8'), bindingFile).value;
  return readDocument(readFileSync(file, 'utf8'), file).value.map((one) => compileContract(one, bindings).value);
}

/** Of the pod, the ReplicaSet and the Deployment. */
export const CONTRACTS = ['create-pod/diagram.txt', 'k8s-diagram-collection/diagrams.md'].flatMap((name) =>
  contractsOf(`tests/specs/copies/${name}`, `specs/${name.replace(/\w+$/, 'bindings.yaml')}`),
);

const COLLECTION = 'tests/specs/copies/k8s-diagram-collection/diagrams.md';

/** Of the ReplicaSet and the Deployment, as they are read after an edit: by the vocabulary, without a binding. */
export const UNBOUND = readDocument(readFileSync(COLLECTION, 'utf8'), COLLECTION).value.map(
  (diagram) => compileContract(diagram, [], { vocabulary: true }).value,
);

export function traceOf(events: readonly object[]): Trace {
  const { value, diagnostics } = readTraceText(events.map((event) => JSON.stringify(event)).join('\n'), 'trace');
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) throw new Error(error.message);
  return value;
}

export function verdictsOf(events: readonly object[]): SpecVerdict[] {
  const trace = traceOf(events);
  return CONTRACTS.map((contract) => check(contract, trace, { complete: true }));
}

export const outcomesOf = (events: readonly object[]): string[] => verdictsOf(events).map(({ outcome }) => outcome);
