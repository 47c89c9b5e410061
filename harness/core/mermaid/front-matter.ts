/** The block between two `---` lines above a diagram. */
export interface FrontMatter {
  /** The YAML, which is empty if Mermaid skips it. */
  readonly yaml: string;
  /** The 1-based line of the opening `---`. */
  readonly line: number;
  /** The offset after the closing `---`. */
  readonly end: number;
  /** False for the forms that need a later Mermaid, such as a comment above the block. */
  readonly isValidInMermaid11: boolean;
}

/** A trimmed line that may come before the front matter: blank, a comment, or a whole directive. */
const PREAMBLE = /^(?:$|%%(?!\{)|%%\{.*\}%%$)/u;

/** Finds the front matter of a text whose lines end with `\n`. */
export function findFrontMatter(text: string): FrontMatter | null {
  const lines = text.split('\n');
  const opening = lines.findIndex((line) => !PREAMBLE.test(line.trim()));
  const rule = lines[opening]?.trimEnd();
  if (rule?.trim() !== '---') return null;
  const matching = closingLine(lines, opening, rule);
  // Mermaid also lets an unindented line close an indented block, but then does not read the block.
  const closing = matching ?? closingLine(lines, opening, '---');
  if (closing === undefined) return null;
  const yaml = lines.slice(opening + 1, matching ?? opening);
  return {
    yaml: yaml.join('\n'),
    line: opening + 1,
    end: lines.slice(0, closing + 1).join('\n').length,
    isValidInMermaid11: opening === 0 && yaml.length > 0,
  };
}

/** A `---` with no YAML above it closes the block only if no other follows. Otherwise it starts the YAML document. */
function closingLine(lines: readonly string[], opening: number, rule: string): number | undefined {
  const below = [...lines.entries()].slice(opening + 1).filter(([, line]) => line.trim() !== '');
  const closing = [...below.slice(1), ...below.slice(0, 1)].find(([, line]) => line.trimEnd() === rule);
  return closing?.[0];
}
