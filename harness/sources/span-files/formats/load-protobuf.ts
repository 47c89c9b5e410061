import type * as OtlpProtobuf from './otlp-protobuf.ts';

let loading: Promise<typeof OtlpProtobuf> | undefined;

/** Loads the protobuf codec on first use, so that other runs do not pay for it at start-up. */
export const loadProtobuf = (): Promise<typeof OtlpProtobuf> => (loading ??= import('./otlp-protobuf.ts'));
