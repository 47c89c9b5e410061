import { flagsText } from './shell-word.ts';
import type { SpecOptions } from '../input/specs.ts';

/** The flags that change how specs are checked, for a replay command. */
export const judgementFlags = ({ order, diagram, binding, bindings, errata, config }: SpecOptions): string =>
  flagsText({
    order,
    diagram,
    binding,
    bindings,
    'no-errata': errata === false,
    'no-config': config === false,
    config,
  });
