/** Decides what to record, from the diagrams and the project's source. */
import { foldIdentifier, wantedCalls } from '../checker/index.ts';
import type { Contract } from '../contract/index.ts';
import type { CallsFacts } from '../trace/index.ts';
import { historyOf } from './history.ts';
import type { RecordingPlan } from './protocol.ts';
import { FILES_MAX, type ProjectSource } from './source.ts';

/** What to record: the calls that these diagrams draw, or all calls between files and classes, and these functions. */
export type CallsRequest =
  | { readonly contracts: readonly Contract[] }
  /** `hasAll`: also the calls within a file or class. */
  | { readonly functions: readonly string[]; readonly hasAll?: boolean | undefined };

/** The parts of the plan that depend on the request, and what the checker must know about them. */
export function planCalls(
  request: CallsRequest,
  root: string,
  { units: source, functions: identifiers, isCut }: ProjectSource,
): Pick<RecordingPlan, 'files' | 'functions' | 'objects'> & { readonly facts: CallsFacts } {
  const { units, drawn, declared, objects } =
    'contracts' in request
      ? wantedCalls(request.contracts, source)
      : {
          units: source,
          drawn: [],
          declared: request.hasAll === true ? source.flatMap((unit) => unit.functions) : request.functions,
          objects: [],
        };
  const folded = new Set(drawn.map(foldIdentifier));
  const present = [...identifiers].filter((name) => folded.has(foldIdentifier(name)));
  const found = new Set(present.map(foldIdentifier));
  const missing = isCut ? [] : drawn.filter((name) => !found.has(foldIdentifier(name)));
  const absent = historyOf(root, missing, identifiers);
  const functions = [
    ...new Set([...present, ...missing, ...declared, ...absent.flatMap(({ renamedTo }) => renamedTo ?? [])]),
  ];
  const gaps = isCut
    ? [{ reason: `only the first ${FILES_MAX} source files were read; run asdrawn in a subfolder` }]
    : [];
  return { files: units.map(({ file }) => file), functions, objects, facts: { units, functions, absent, gaps } };
}
