/** Decides whether a project's diagrams are about its code, so that `--calls` is the way to check them. */
import { namesFunction } from '../checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { languageOf, readSource } from './source.ts';

/**
 * Calls fit if some diagram names a function of a participant, or if the project has no OpenTelemetry. Otherwise they
 * fit only if its tests send no spans, since its services often have a file of their name. Recording Java needs a
 * download, so it is not started on that chance.
 */
export function fitsCalls(contracts: readonly Contract[], root: string): 'yes' | 'without-spans' | 'no' {
  const { units, hasOpenTelemetry } = readSource(root);
  if (units.length === 0) return 'no';
  if (!hasOpenTelemetry || contracts.some((contract) => namesFunction(contract, units))) return 'yes';
  return units.some(({ file }) => languageOf(file) === 'java') ? 'no' : 'without-spans';
}
