import type { Io } from '../cli/index.ts';

/** An `Io` for tests, with fixed standard input. `printed` returns standard output, and `complained` standard error. */
export function captureIo(stdin = ''): Io & { readonly printed: () => string; readonly complained: () => string } {
  const printed: string[] = [];
  const complained: string[] = [];
  return {
    out: (text) => void printed.push(text),
    err: (text) => void complained.push(text),
    openStdin: () => [Buffer.from(stdin)],
    isColour: false,
    command: 'asdrawn',
    printed: () => printed.join(''),
    complained: () => complained.join(''),
  };
}
