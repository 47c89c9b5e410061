export { decompressed, type ByteInput, headOf, contentOf, textOfFile } from './bytes.ts';
export { TemporaryFile } from './temporary-file.ts';
export { canReadZstd, isZstd } from './zstd.ts';
export { createStrictDecoder } from './strict-decoder.ts';
