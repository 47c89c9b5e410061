import { join } from 'node:path';

/** These types take the same steps as `type-fields.ts`. */
const STEPS = `
type Alternatives<T> = T extends readonly (infer Item)[] ? Alternatives<Item> : T extends Promise<infer Value> ? Alternatives<Value> : T;
type Fields<T> = T extends (...args: infer Args) => infer Result ? T & Omit<Args, keyof unknown[]> & { '()': Result } : T;
type Names<T> = T extends string ? \`=\${T}\` : keyof Fields<T>;
type Field<T, Name> = T extends unknown ? (Name extends keyof Fields<T> ? Alternatives<Fields<T>[Name]> : never) : never;
`;

/** Exports that need more than their name to be used as a type. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/^\w+\.[a-z]/, 'typeof $&'],
  [/\.(Read|ConformanceMatchers)$/, '$&<unknown>'],
];

/** A program that compiles only if the checkout's types have these fields. An error names the lost field and its path. */
export function typeProgram(root: string, types: Readonly<Record<string, string>>): string {
  const claims = Object.entries(types).map(([path, names]) => {
    const [exported = '', ...steps] = path.split(' ');
    const start = SPELLINGS.reduce((name, [pattern, spelling]) => name.replace(pattern, spelling), exported);
    const type = steps.reduce((parent, step) => `Field<${parent}, '${step}'>`, `Alternatives<${start}>`);
    const released = names.split('|').map((name) => JSON.stringify(name));
    return `null as unknown as Exclude<${released.join('|')}, Names<${type}>> satisfies 'lost from ${path}';`;
  });
  return [
    `import type * as library from ${JSON.stringify(join(root, 'harness/index.ts'))};`,
    `import type * as matchers from ${JSON.stringify(join(root, 'harness/matcher/index.ts'))};`,
    STEPS,
    ...claims,
  ].join('\n');
}
