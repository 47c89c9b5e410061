/**
 * The command prefix for suggested command lines. Only a checkout runs the TypeScript sources and has the `asdrawn`
 * script; an installed program is found by npx. The environment cannot decide this, because npx sets the same variables
 * as `npm run`.
 */
export const calledAs = (program: string): string =>
  program.endsWith('.ts') ? 'npm run -s asdrawn --' : 'npx asdrawn';
