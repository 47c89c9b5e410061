/** Remote procedure calls: gRPC, Connect, JSON-RPC, Thrift and the AWS SDKs. */
import {
  firstText,
  unqualified,
  GRPC_STATUS_NAMES,
  grpcStatusOf,
  effectOfName,
  type Attributes,
  type Convention,
} from '../../../core/operations/index.ts';

const RPC_KEYS = ['rpc.system.name', 'rpc.method', 'grpc.method'];
/** Tracers that predate the conventions record only a name such as `/shop.Stock/Reserve`. */
const GRPC_NAME = /^\/?(?:\w+\.)+[A-Z]\w*\/[A-Z]\w*$/u;

/** Labels a call by its method, with or without the service. */
export const rpc: Convention = {
  name: 'rpc',
  protocol: 'rpc',
  peer: 'service',
  renamed: { 'rpc.system.name': ['rpc.system'] },
  normalize(attributes) {
    const original = attributes['rpc.method_original'];
    if (original !== undefined && attributes['rpc.method'] === '_OTHER') attributes['rpc.method'] = original;
  },
  recognizes: (attributes, spanName) =>
    firstText(attributes, RPC_KEYS) !== undefined ||
    (attributes['http.request.method'] === undefined && GRPC_NAME.test(spanName)),
  labels(attributes, spanName) {
    const { service, method } = procedureOf(attributes, spanName);
    if (service === undefined) return [method];
    const qualified = [service, unqualified(service)].flatMap((one) => [`${one}/${method}`, `${one}.${method}`]);
    return [...qualified, `/${service}/${method}`, method];
  },
  peerNames: (attributes, spanName) => ({ generic: serviceNames(procedureOf(attributes, spanName).service) }),
  peerNaming: 'logical',
  status(attributes) {
    const code = grpcStatusOf(attributes);
    return code === undefined ? undefined : { code, label: GRPC_STATUS_NAMES[code] ?? String(code) };
  },
  hasNoReply(attributes) {
    const name = GRPC_STATUS_NAMES[grpcStatusOf(attributes) ?? -1];
    return name === undefined ? undefined : name === 'CANCELLED' || name === 'DEADLINE_EXCEEDED';
  },
  effect: (_, label) => effectOfName(label),
  absorbsHttp: true,
  hidesUrl: true,
  hasFixedLabel: (attributes) => attributes['rpc.method'] !== undefined,
};

/** Current conventions put the service into `rpc.method`, and older ones into `rpc.service`. */
function procedureOf(attributes: Attributes, spanName: string): { service: string | undefined; method: string } {
  const parts = (firstText(attributes, ['rpc.method', 'grpc.method']) ?? spanName).split('/');
  const service = firstText(attributes, ['rpc.service']) ?? parts.at(-2);
  return { service: service === '' ? undefined : service, method: parts.at(-1) ?? spanName };
}

/** `shop.StockService` may be drawn as `StockService` or `Stock`. */
export function serviceNames(service: string | undefined): string[] {
  if (service === undefined) return [];
  const short = unqualified(service);
  return [...new Set([service, short, short.replace(/(?<=.)Service$/u, '')])];
}
