/** Changes the arguments of a test runner so that it runs once. In watch mode it would never end. */

type Arguments = readonly string[];

/** Removes a boolean flag with its value. Left alone, the `false` of `--watch false` would filter the test files. */
function without(args: Arguments, flag: RegExp): string[] {
  const isFlag = (arg: string): boolean => flag.test(arg.replace(/=(?:true|false)$/u, ''));
  const isValue = (arg: string, at: number): boolean => /^(?:true|false)$/u.test(arg) && flag.test(args[at - 1] ?? '');
  return args.filter((arg, at) => !isFlag(arg) && !isValue(arg, at));
}

/** Each runner's script, and its arguments without watching. */
const RUNNERS: readonly (readonly [script: RegExp, once: (args: Arguments) => Arguments])[] = [
  [/[\\/](?:\.bin|bin)[\\/]jest(?:\.js)?$/u, jestOnce],
  [/[\\/](?:\.bin[\\/]vitest|vitest[\\/]vitest\.mjs)$/u, vitestOnce],
  [/[\\/](?:\.bin|bin)[\\/]_?mocha(?:\.js)?$/u, (args) => without(args, /^(?:--watch|-w)$/u)],
];

/** An explicit `false` stays, since it may override the config. */
function jestOnce(args: Arguments): Arguments {
  const flag = /^--watch(?:All|-all)?$/u;
  const joined = args.map((arg, at) => (args[at + 1] === 'false' ? `${arg}=false` : arg));
  return [...new Set(joined.filter((arg) => /^--watch(?:All|-all)?=false$/u.test(arg))), ...without(args, flag)];
}

/** In a terminal, Vitest watches unless it gets `--run`. It refuses that flag twice. */
function vitestOnce(args: Arguments): Arguments {
  const rest = without(args, /^(?:--run|--watch|-w)$/u);
  const command = /^(?:watch|dev)$/u.test(rest[0] ?? '') ? rest.with(0, 'run') : rest;
  return command.toSpliced(command.includes('--') ? command.indexOf('--') : command.length, 0, '--run');
}

/** The arguments for a Node.js script. Those of any other script stay as they are. */
export const argumentsToRunOnce = (script: string, args: Arguments): Arguments =>
  RUNNERS.find(([pattern]) => pattern.test(script))?.[1](args) ?? args;
