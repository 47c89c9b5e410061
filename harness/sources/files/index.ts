export { decompressed, type ByteInput, headOf, contentOf } from './bytes.ts';
export { TemporaryFile } from './temporary-file.ts';
export { createDecompressor, decompress } from './decompressor.ts';
export { InvalidText, textOf, textsOf, validTextOf } from './text.ts';
/** @internal */
export { packagePath } from './package-path.ts';
