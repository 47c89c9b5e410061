/** Remote procedure calls: gRPC, Connect, JSON-RPC, Thrift and the AWS SDKs. */
import { firstText, unqualified } from './attributes.ts';
import type { Convention } from './convention.ts';
import { GRPC_STATUS_NAMES, grpcStatusOf } from './grpc-status.ts';

const RPC_KEYS = ['rpc.system.name', 'rpc.system', 'rpc.method', 'grpc.method'];
const RPC_PREFIX = /^(?:g?rpc|call):?\s+/iu;

/** Labels a call by its method, with or without the service. */
export const rpc: Convention = {
  name: 'rpc',
  protocol: 'rpc',
  peer: 'service',
  hasLogicalPeer: true,
  absorbsHttp: true,
  recognizes: (attributes) => firstText(attributes, RPC_KEYS) !== undefined,
  labels(attributes, spanName) {
    const parts = (firstText(attributes, ['rpc.method', 'grpc.method']) ?? spanName).split('/');
    const method = parts.at(-1) ?? spanName;
    const service = firstText(attributes, ['rpc.service']) ?? parts.at(-2);
    if (service === undefined) return [method];
    const qualified = [service, unqualified(service)].flatMap((one) => [`${one}/${method}`, `${one}.${method}`]);
    return [...qualified, `/${service}/${method}`, method];
  },
  status(attributes) {
    const code = grpcStatusOf(attributes);
    return code === undefined ? undefined : { code, label: GRPC_STATUS_NAMES[code] ?? String(code) };
  },
  hasNoReply(attributes) {
    const name = GRPC_STATUS_NAMES[grpcStatusOf(attributes) ?? -1];
    return name === undefined ? undefined : name === 'CANCELLED' || name === 'DEADLINE_EXCEEDED';
  },
  phrasing: (_, withoutDetails) => [[withoutDetails.replace(RPC_PREFIX, '')]],
  // The URL of an AWS call is `/` or an object key.
  hidesUrl: (attributes) => attributes['rpc.system.name'] === 'aws-api',
  hasFixedLabel: (attributes) => attributes['rpc.method'] !== undefined,
};
