import type * as OtlpProtobuf from '../formats/otlp-protobuf.ts';
import { OtlpJsonParser } from './otlp-json-parser.ts';

/** Less JSON than this is parsed sooner by `JSON.parse`, which needs no time to be optimized. */
const WARM_UP_BYTES = 2 * 1024 * 1024;

/** The parsers of one run over OTLP files. Their documents share repeated values, which must not be modified. */
export class SharingParsers {
  #jsonBytes = 0;
  #json: OtlpJsonParser | undefined;
  #protobuf: ((bytes: Buffer) => unknown) | undefined;

  /** Returns undefined if `JSON.parse` must read the document. */
  parseJson(bytes: Buffer): object | undefined {
    this.#jsonBytes += bytes.length;
    return this.#jsonBytes < WARM_UP_BYTES ? undefined : (this.#json ??= new OtlpJsonParser()).parse(bytes);
  }

  protobufParser(codec: typeof OtlpProtobuf): (bytes: Buffer) => unknown {
    return (this.#protobuf ??= codec.createSharingParser());
  }
}
