/** The Model Context Protocol. */
import { firstText, secondWord, effectOfName, type Convention } from '../../../core/operations/index.ts';
import { genAiComponent, isToolVerb } from './gen-ai.ts';

const SESSION_UPKEEP = /^(?:initialize|ping|notifications\/.*|logging\/setLevel)$/u;

/** Labels a request by its method and its tool, prompt or resource. */
export const mcp: Convention = {
  name: 'mcp',
  protocol: 'rpc',
  peer: 'service',
  recognizes: (attributes) => attributes['mcp.method.name'] !== undefined,
  labels(attributes) {
    const method = String(attributes['mcp.method.name']);
    const target = firstText(attributes, ['gen_ai.tool.name', 'gen_ai.prompt.name', 'mcp.resource.uri']);
    const short = method.startsWith('notifications/') ? [method.slice('notifications/'.length)] : [];
    if (target === undefined) return [method, ...short];
    return [
      `${method} ${target}`,
      target,
      method,
      ...short,
      ...(method === 'tools/call' ? [`execute_tool ${target}`] : []),
    ];
  },
  peerNames: () => ({ generic: ['mcp', 'mcp server', 'tool server', 'tools', 'tool'] }),
  peerNaming: 'logical',
  effect: (attributes) => effectOfName(firstText(attributes, ['gen_ai.tool.name', 'mcp.method.name']) ?? ''),
  internalSpan: 'request',
  componentNames: (attributes, spanName) => genAiComponent.componentNames?.(attributes, spanName),
  absorbsHttp: true,
  isHousekeeping: (attributes) => SESSION_UPKEEP.test(String(attributes['mcp.method.name'])),
  isVerb: (word, isBesideName) => isBesideName && isToolVerb(word),
  targetIn: secondWord,
  operationIn: (text) => /(?<![\w/])(?:tools|prompts|resources)\/\w+/u.exec(text)?.[0],
  hidesUrl: true,
  hasFixedLabel: (attributes) => attributes['mcp.method.name'] !== undefined && !('mcp.resource.uri' in attributes),
};
