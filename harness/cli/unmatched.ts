import { isLargeRun, specNames } from '../report/index.ts';
import { unmatchedText } from '../scaffold/index.ts';
import type { Trace } from '../trace/index.ts';
import { neverSeen, type RunVerdict } from '../verdict/index.ts';
import { bindingFileOf } from './binding-file.ts';
import type { Io } from './io.ts';
import { shellWord } from './shell-word.ts';
import type { LoadedSpecs } from './specs.ts';
import { traceArguments, type TraceOptions } from './trace-input.ts';

/** Each suggestion searches the trace, which would dominate the check of a large docs folder. */
const SPECS_MAX = 10;
const SPECS_IN_SUMMARY_MAX = 3;

/** Prints each spec's unmatched arrows, with candidate events and suggested binding entries. */
export function tellUnmatched(
  io: Io,
  { specs }: LoadedSpecs,
  { run, trace }: { readonly run: RunVerdict; readonly trace: Trace },
  options: TraceOptions & { readonly binding?: string },
): void {
  const names = specNames(run.specs);
  const unmatched = specs
    .flatMap((spec, index) => {
      const verdict = run.specs[index];
      const unseen = new Set(verdict === undefined ? [] : neverSeen(verdict).map((arrow) => arrow.index));
      return unseen.size === 0 ? [] : [{ ...spec, index, unseen, conforms: verdict?.outcome === 'conforms' }];
    })
    .sort((a, b) => Number(a.conforms) - Number(b.conforms));
  const limit = isLargeRun(specs) ? SPECS_IN_SUMMARY_MAX : SPECS_MAX;
  for (const { diagram, contract, index, unseen } of unmatched.slice(0, limit)) {
    const file = contract.spec.file;
    const text = unmatchedText(diagram, contract, trace, {
      unseen,
      ...(names[index] === undefined ? {} : { name: names[index] }),
      bindingFile: options.binding ?? contract.binding ?? bindingFileOf(file),
      command: `${io.command} bind ${shellWord(file)} ${traceArguments(options)}`,
    });
    if (text !== '') io.out(`\n${text}`);
  }
  if (unmatched[limit]?.conforms === false)
    io.out(
      `\nOnly ${limit} diagrams were searched for binding suggestions. For the rest, run ${io.command} init or bind.\n`,
    );
}
