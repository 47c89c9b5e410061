export { decompressed, type ByteInput, headOf, contentOf } from './bytes.ts';
export { TemporaryFile } from './temporary-file.ts';
export { canReadZstd, isZstd } from './zstd.ts';
export { textOf, textsOf } from './text.ts';
/** @internal */
export { packagePath } from './package-path.ts';
