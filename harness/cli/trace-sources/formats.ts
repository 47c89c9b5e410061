import { spanFormats, type SpanFormat } from '../../sources/span-files/index.ts';
import type { Io } from '../io.ts';

/** The formats that `--trace` recognizes by content. Anything else is read as native or plain events. */
export const formatsOf = async ({ controlPlane }: Io): Promise<readonly SpanFormat[]> => [
  ...spanFormats,
  ...(await controlPlane.formats()),
];
