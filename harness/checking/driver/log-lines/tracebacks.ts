/** Shortens a record of several lines to those that say what failed. The reader has already dropped its stack frames. */
import { MASK, replaceLineSecrets } from '../../../core/base/secrets/index.ts';

const ERROR = /^(?:Caused by: )?[\w.$]*(?:Error|Exception)\b.*/gm;

/** Keeps its ends, and the last error between them. A secret is masked first, since its name may be cut out. */
export const shortTraceback = (text: string): string =>
  replaceLineSecrets(text.trimEnd(), () => MASK).replace(/\n[^]*\n/, (middle) =>
    ['', ...[...middle.matchAll(ERROR)].slice(-1).flat(), ''].join(' … '),
  );
