/** Finds the other names of a variable in one source file, so that a binding survives the extraction of a helper. */

/** A variable or parameter, and an expression that it gets. */
interface Assignment {
  readonly target: string;
  readonly value: string;
}

const LIST_CHARS_MAX = 2000;
const ASSIGNMENT = /(?<![\w$])([\w$]+)(?:: *[\w.<>]+)? += +([^;\r\n]*)/gu;
/** The start of a list of arguments or parameters. */
const LIST_START = /(?<![\w$])(def +)?([\w$]+)(?: = (?:async *)?(?:function *)?)?(?:<[^<>()\n]*>)?\(/gu;
const BODY_START = /^(?::[^;=\n]+| throws [\w, ]+)? *(?:\{|=>)/u;
const NESTED = /\([^()]*\)|\{[^{}]*\}|\[[^[\]]*\]|<[\w ,.]*>/gu;

/** The variables and parameters that get no other value than this variable, or another alias of it. */
export function aliasesIn(source: string, variable: string): string[] {
  const assigned = [...source.matchAll(ASSIGNMENT)].map(([, target = '', value = '']) => ({ target, value }));
  const targets = [...Map.groupBy([...assigned, ...passedIn(source)], ({ target }) => target)];
  const names = new Set([variable]);
  for (const name of names) {
    const aliases = targets.filter(([, all]) => all.every(({ value }) => variableOf(value) === name));
    for (const [alias] of aliases) names.add(alias);
  }
  return [...names].slice(1);
}

/** `this.deps.mail` is the variable `mail`. */
const variableOf = (value: string): string | undefined => /^(?:[\w$]+\.#?)*([\w$]+)$/u.exec(value.trim())?.[1];

/** The arguments that the file passes to its own functions, by position. */
function passedIn(source: string): Assignment[] {
  const lists = [...source.matchAll(LIST_START)].map(({ 0: start, 1: keyword, 2: name, index }) => {
    const { items, rest } = readList(source.slice(index + start.length, index + LIST_CHARS_MAX));
    return { name, items, isDeclaration: keyword !== undefined || BODY_START.test(rest) };
  });
  return [...Map.groupBy(lists, ({ name }) => name).values()].flatMap((uses) => {
    const parameters = parametersOf(uses.find(({ isDeclaration }) => isDeclaration)?.items ?? []);
    const calls = uses.filter(({ isDeclaration }) => !isDeclaration);
    return calls.flatMap(({ items }) => parameters.map((target, at) => ({ target, value: items[at] ?? '' })));
  });
}

const parametersOf = (items: readonly string[]): string[] =>
  items
    .map((item) => /([\w$]*)\??\s*(?:[:=]|$)/u.exec(item)?.[1] ?? '')
    .filter((name) => !['self', 'cls', 'this'].includes(name));

/** Splits the text after an opening parenthesis into the items of its list, and what follows the list. */
function readList(text: string): { readonly items: string[]; readonly rest: string } {
  let depth = 1;
  for (const { 0: parenthesis, index } of text.matchAll(/[()]/gu)) {
    depth += parenthesis === '(' ? 1 : -1;
    if (depth === 0) return { items: flattened(text.slice(0, index)).split(','), rest: text.slice(index + 1) };
  }
  return { items: [], rest: '' };
}

function flattened(list: string): string {
  const shorter = list.replace(NESTED, '…');
  return shorter === list ? list : flattened(shorter);
}
