/** Decides how diagrams of Kubernetes without a binding of their own are read, in the commands that accept any trace. */
import { isOfControlPlane } from '../../sources/kubernetes/objects/index.ts';
import { hasKubernetesAttributes, isInOwnWords, isReadAsDrawn } from '../../sources/kubernetes/own-words/index.ts';
import { compileContract, contractForAuditLog, inventoryOfLog, needsVocabulary } from '../../sources/index.ts';
import type { CompileOptions } from '../../core/contract/index.ts';
import { isAuditLog, type Trace } from '../../core/trace/index.ts';
import type { LoadedSpec, LoadedSpecs, SpecOptions } from './specs.ts';

const isUnread = ({ diagram, contract }: LoadedSpec): boolean => contract.binding === null && needsVocabulary(diagram);

/** The specs as they are read for this trace. The sample is taken only if it could change how one of them is read. */
export async function specsForTrace(
  loaded: LoadedSpecs,
  sample: () => Promise<Trace>,
  options: SpecOptions,
): Promise<LoadedSpecs> {
  const isCopy = ({ diagram, contract }: LoadedSpec): boolean =>
    loaded.borrowed?.get(diagram.file) === contract.binding &&
    options.bindings === undefined &&
    diagram.dialect !== 'steps';
  if (!loaded.specs.some((spec) => isUnread(spec) || isCopy(spec))) return loaded;
  const trace = await sample();
  const specs = loaded.specs.map((spec) => {
    if (isCopy(spec) && isAuditLog(trace)) return withoutBinding(spec, { ...options, vocabulary: true });
    if (isCopy(spec)) return fitsShippedBinding(spec, trace) ? spec : withoutBinding(spec, options);
    return isUnread(spec) ? withVocabularyFor(trace, spec, options) : spec;
  });
  const bindings = new Set(specs.map(({ contract }) => contract.binding));
  const borrowed = [...(loaded.borrowed ?? [])].filter(([, binding]) => bindings.has(binding));
  return { ...loaded, specs, borrowed: new Map(borrowed) };
}

/** Reads the diagrams about other kinds of object or other controllers. That takes the kinds and callers of the whole log. */
export function specsForAuditLog(loaded: LoadedSpecs, auditLog: Trace, options: SpecOptions): LoadedSpecs {
  if (!isAuditLog(auditLog)) return loaded;
  const specs = loaded.specs.map((spec) => {
    const contract = contractForAuditLog(spec.diagram, auditLog, spec.bindings, options);
    const compiledWith = {
      bindings: spec.bindings ?? [],
      options: { ...options, inventory: inventoryOfLog(auditLog) },
    };
    return contract === undefined ? spec : { ...spec, contract, compiledWith };
  });
  return { ...loaded, specs };
}

/** With any other trace, a copy of one of the package's documents is a diagram like any other. */
const fitsShippedBinding = ({ contract }: LoadedSpec, trace: Trace): boolean =>
  isInOwnWords(trace) ? !isReadAsDrawn(contract, trace) : isOfControlPlane(trace) || hasKubernetesAttributes(trace);

/** The events of log lines have the diagram's own names, which say nothing about the system. */
function withVocabularyFor(trace: Trace, spec: LoadedSpec, options: CompileOptions): LoadedSpec {
  if (trace.lines !== undefined) return spec;
  const isTranslated = isInOwnWords(trace);
  if (!isTranslated && !isOfControlPlane(trace)) return spec;
  const read = withoutBinding(spec, { ...options, vocabulary: true });
  return isTranslated && isReadAsDrawn(read.contract, trace) ? spec : read;
}

const withoutBinding = (spec: LoadedSpec, options: CompileOptions): LoadedSpec => ({
  ...spec,
  contract: compileContract(spec.diagram, [], options).value,
  compiledWith: { bindings: [], options },
});
