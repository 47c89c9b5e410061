/** Changes the arguments of a test runner so that it runs once. In watch mode it would never end. */

type Arguments = readonly string[];

const without = (args: Arguments, flag: RegExp): string[] => args.filter((arg) => !flag.test(arg));

/** Each runner's script, and its arguments without watching. */
const RUNNERS: readonly (readonly [script: RegExp, once: (args: Arguments) => Arguments])[] = [
  [/[\\/](?:\.bin|bin)[\\/]jest(?:\.js)?$/u, (args) => without(args, /^--watch(?:All|-all)?(?:=true)?$/u)],
  [/[\\/](?:\.bin[\\/]vitest|vitest[\\/]vitest\.mjs)$/u, vitestOnce],
  [/[\\/](?:\.bin|bin)[\\/]_?mocha(?:\.js)?$/u, (args) => without(args, /^(?:--watch|-w)$/u)],
];

/** In a terminal, Vitest watches unless it gets `--run`. It refuses that flag twice. */
function vitestOnce(args: Arguments): Arguments {
  const rest = without(args, /^(?:--run|--watch|-w)(?:=true)?$/u);
  const command = /^(?:watch|dev)$/u.test(rest[0] ?? '') ? rest.with(0, 'run') : rest;
  return command.toSpliced(command.includes('--') ? command.indexOf('--') : command.length, 0, '--run');
}

/** The arguments for a Node.js script. Those of any other script stay as they are. */
export const argumentsToRunOnce = (script: string, args: Arguments): Arguments =>
  RUNNERS.find(([pattern]) => pattern.test(script))?.[1](args) ?? args;
