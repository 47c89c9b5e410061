import type { Read } from '../core/base/diagnostics/index.ts';
import {
  compileDiagram,
  type Binding,
  type CompileOptions,
  type Contract,
  type Vocabulary,
} from '../core/contract/index.ts';
import { isAboutOtherKinds, isInKubernetesWords, readKubernetes } from './kubernetes/vocabulary/index.ts';
import type { Diagram } from '../core/diagram/index.ts';
import { isAuditLog, type Trace } from '../core/trace/index.ts';
import { savedInventoryOf, vocabularyOfLog, type SavedInventory } from './kubernetes/any-kind/index.ts';

/** Matches every diagram that the vocabulary could read, and few others, which then need not load it. */
const MAY_BE_KUBERNETES = /kube|k8s|etcd|pod|replica|deployment|(?<![a-z])rs(?![a-z])/;

/** Whether a diagram describes Kubernetes in its own words, and so needs the vocabulary if it has no binding. */
export function needsVocabulary(diagram: Diagram): boolean {
  const texts = [...diagram.participants.map(({ label }) => label), ...diagram.messages.map(({ text }) => text)];
  const mayBe = texts.some((text) => MAY_BE_KUBERNETES.test(text.replace(/R[Ss]/g, ' rs ').toLowerCase()));
  return mayBe && isInKubernetesWords(diagram);
}

interface AuditOptions {
  /** The audit log that will be checked. With it, the vocabulary reads any kind of object and any controller. */
  readonly auditLog?: Trace;
  /** @internal In place of the log: what a saved result has of it. */
  readonly inventory?: SavedInventory;
}

/**
 * Compiles a diagram with the binding that applies to it, if any. Do not check the contract if the diagnostics include
 * an error.
 */
export function compileContract(
  diagram: Diagram,
  bindings: readonly Binding[],
  options: CompileOptions & AuditOptions = {},
): Read<Contract> {
  const inventory = options.inventory ?? (options.auditLog && savedInventoryOf(options.auditLog));
  const ofLog = inventory && vocabularyOfLog(diagram, inventory);
  if (ofLog !== undefined) return compileDiagram(diagram, bindings, { ...options, vocabulary: true, words: ofLog });
  // The CLI loads a source when one of its exports is first read, so `readKubernetes` is read only inside a call.
  const words: Vocabulary = {
    isNeededBy: (one) => needsVocabulary(one) || isAboutOtherKinds(one),
    read: (...given) => readKubernetes(options)(...given),
  };
  return compileDiagram(diagram, bindings, { ...options, words });
}

/** The contract for this trace, if that is an audit log and the diagram is about other kinds than the vocabulary for pods knows. */
export function contractForAuditLog(
  diagram: Diagram,
  auditLog: Trace,
  bindings: readonly Binding[] = [],
  options: CompileOptions = {},
): Contract | undefined {
  if (!isAuditLog(auditLog)) return undefined;
  const { value } = compileContract(diagram, bindings, { ...options, auditLog });
  return value.flow?.isOfAnyKind === true ? value : undefined;
}

/** @internal The kinds and callers of an audit log. */
export const inventoryOfLog = (auditLog: Trace): SavedInventory => savedInventoryOf(auditLog);
