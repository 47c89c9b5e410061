/** Reads the commands of a page of the manual, and turns them into a script that checks their results. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Code, Nodes } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';

/** The folder of the guides. */
const GUIDES_FOLDER: string = join(import.meta.dirname, '../../../docs/guides');

/** The names of all guides. */
export const GUIDES: readonly string[] = readdirSync(GUIDES_FOLDER).map((file) => file.replace(/\.md$/, ''));

/** The guides that need a registry, a browser, another language or a minute. Only `npm run test:stacks` runs them. */
export const LIVE_GUIDES: readonly string[] = [
  'node',
  'python',
  'calls',
  'java',
  'calls-java',
  'go',
  'http',
  'llm-agent',
  'races',
];

/** Commands, and lines that their standard output must contain. A command may end in `# exits with N`. */
export interface CommandBlock {
  readonly script: string;
  readonly output: readonly string[];
}

const SHELLS = /^(?:sh|shell|bash|zsh|console|powershell|bat)$/;
const COMMAND = /^\s*(?:\$ )?(?:\w+=\S+ )*(?:asdrawn|npx|npm|node|python3?|pip|pytest|mvn|go|cp|cd|git|curl) /m;

const codeIn = (node: Nodes): Code[] =>
  node.type === 'code' ? [node] : 'children' in node ? node.children.flatMap(codeIn) : [];

/** A command of a matrix job runs once for each of two shards. Any other runs once. */
const inEachShard = (command: string): string[] => [
  ...new Set(['1', '2'].map((shard) => command.replaceAll('${{ matrix.shard }}', shard))),
];

/** Returns the blocks in this language, and the asdrawn commands of CI files. A `text` block after one is its output. */
export function commandBlocksOf(markdown: string, language = 'sh'): CommandBlock[] {
  return codeIn(fromMarkdown(markdown)).flatMap(({ lang, value, position }, index, blocks) => {
    if (lang === 'yaml')
      return (value.match(/npx asdrawn .*/g) ?? []).flatMap(inEachShard).map((script) => ({ script, output: [] }));
    if (lang !== language) return [];
    const next = blocks[index + 1];
    const isOutput = next?.lang === 'text' && next.position?.start.line === (position?.end.line ?? 0) + 2;
    return [{ script: value, output: isOutput ? next.value.split('\n').filter((line) => line !== '') : [] }];
  });
}

/** Returns the code blocks that look like commands but are not in one of the languages that are run. */
export const findUnrunBlocks = (markdown: string, languages: readonly string[] = ['sh']): string[] =>
  codeIn(fromMarkdown(markdown))
    .filter(({ lang }) => !languages.includes(lang ?? ''))
    .filter(({ lang, value }) => SHELLS.test(lang ?? '') || COMMAND.test(value))
    .map(({ value }) => value);

/** Returns the text of a guide. */
export const readGuide = (name: string): string => readFileSync(join(GUIDES_FOLDER, `${name}.md`), 'utf8');

/** Commands that create the files which a guide's reader is assumed to have. */
const PREPARATIONS: Readonly<Record<string, string>> = {
  ci: 'mkdir -p pull-request/docs spans\ncp checkout.md pull-request/docs\ncp good.jsonl spans\ncp good.jsonl run.jsonl',
};

/** Returns the commands of a guide, after those that prepare for it. */
export const guideBlocksOf = (name: string): CommandBlock[] => [
  { script: PREPARATIONS[name] ?? 'true', output: [] },
  ...commandBlocksOf(readGuide(name)),
];

/** Whether a guide continues in the folder of the spans guide. Others start in an empty project. */
export const continuesTutorial = (markdown: string): boolean => /in the `shop` folder/.test(markdown);

const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

/** Returns one Bash script for all blocks, so that `cd` and `export` last. It stops at the first wrong exit code or output. */
export function scriptOf(blocks: readonly CommandBlock[]): string {
  const steps = blocks.flatMap(({ script, output }) => [
    '{',
    script.replace(/^(.*\S)\s+# exits with (\d+)$/gm, 'code=0; $1 || code=$$?; test $$code = $2'),
    '} >"$printed"',
    ...output.map((line) => `grep -qF -e ${quoted(line)} "$printed"`),
  ]);
  return [
    'set -e',
    'printed=$(mktemp)',
    `trap 'echo "failed: $BASH_COMMAND" >&2' ERR`,
    `trap 'test $? = 0 || cat "$printed" >&2; rm "$printed"' EXIT`,
    ...steps,
  ].join('\n');
}
