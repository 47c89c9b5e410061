/** Names JSON-RPC requests, including those of the Model Context Protocol, and finds their errors. */
import { fieldsOf, isFields, textOf, type Fields } from './bodies.ts';
import type { Credentials } from './credentials.ts';
import type { Operation } from './operation.ts';

const MCP_METHOD = /^(?:tools|prompts|resources|notifications|sampling|elicitation|roots|completion|logging)\//u;

/** Whether a value is a request or a notification. Protocols such as Chrome's leave out `jsonrpc`. */
export const isRpcRequest = (value: unknown): value is Fields =>
  isFields(value) &&
  textOf(value['method']) !== undefined &&
  ('jsonrpc' in value || (typeof value['params'] === 'object' && Object.keys(value).length <= 4 && !('url' in value)));

/** Whether a value is a response. */
export const isRpcResponse = (value: unknown): value is Fields =>
  isFields(value) && 'id' in value && !('method' in value) && ('result' in value || 'error' in value);

/** The ID that pairs a request with its response. A notification has none. */
export const rpcIdOf = ({ id }: Fields): string | undefined =>
  typeof id === 'string' || typeof id === 'number' ? String(id) : undefined;

/** Writes the attributes of a request. `isMcp`: the exchange has a header of that protocol. */
export function describeRpc(operation: Operation, request: Fields, isMcp: boolean, credentials: Credentials): void {
  const { attributes } = operation;
  const method = credentials.inText(String(request['method']).slice(0, 200));
  const { name, uri, protocolVersion } = fieldsOf(request['params']);
  operation.name = method;
  if (!isMcp && !MCP_METHOD.test(method) && (method !== 'initialize' || protocolVersion === undefined)) {
    attributes['rpc.system.name'] = 'jsonrpc';
    attributes['rpc.method'] = method;
    if (method.lastIndexOf('/') > 0) attributes['rpc.service'] = method.slice(0, method.lastIndexOf('/'));
    return;
  }
  attributes['mcp.method.name'] = method;
  const target = textOf(name ?? uri);
  const key = { 'tools/call': 'gen_ai.tool.name', 'prompts/get': 'gen_ai.prompt.name' }[method];
  const attribute = key ?? (method.includes('resources/') ? 'mcp.resource.uri' : undefined);
  if (target !== undefined && attribute !== undefined) attributes[attribute] = credentials.inText(target.slice(0, 500));
}

/** An error, or the result of an MCP tool that says it failed, is a failure. */
export function readRpcError(operation: Operation, { error, result }: Fields): void {
  const isToolError = 'mcp.method.name' in operation.attributes && fieldsOf(result)['isError'] === true;
  if ((error === undefined || error === null) && !isToolError) return;
  const { code } = fieldsOf(error);
  operation.isFailed = true;
  operation.attributes['error.type'] = isToolError
    ? 'tool_error'
    : typeof code === 'number'
      ? String(code)
      : 'rpc_error';
}
