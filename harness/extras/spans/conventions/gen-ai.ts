/** Generative AI: models, agents and tools. It also reads the attributes of OpenInference, OpenLLMetry and the AI SDK. */
import type { Attribute } from '../../../core/trace/index.ts';
import { allTexts, firstText, secondWord, type Attributes, type Convention } from '../../../core/operations/index.ts';

const OPERATION = 'gen_ai.operation.name';

/** The attributes in which other libraries record the operation. */
const KIND_KEYS = ['openinference.span.kind', 'traceloop.span.kind', 'llm.request.type', 'ai.operationId'];
const KINDS: readonly (readonly [RegExp, string])[] = [
  [/^(?:llm|chat|ai\.\w+\.do(?:Generate|Stream))$/iu, 'chat'],
  [/^completion$/iu, 'text_completion'],
  [/^(?:embedding|ai\.\w+\.doEmbed)$/iu, 'embeddings'],
  [/^retriever$/iu, 'retrieval'],
  [/^(?:tool|ai\.toolCall)$/iu, 'execute_tool'],
  [/^(?:agent|ai\.(?:generate|stream)(?:Text|Object))$/iu, 'invoke_agent'],
];
const AGENT_OPERATION = /^invoke_(?:agent|workflow)$/u;
const GENERATION = /^(?:chat|text_completion|generate_content)$/u;
const MODEL_OPERATION = /^(?:chat|text_completion|generate_content|embeddings|retrieval)$/u;
const MODEL_PATH =
  /(?:\/(?:chat|completions|messages|responses|embed(?:dings)?|generate|invoke|converse)[\w-]*|Content)\/?$/u;
const GENERATION_LABELS = ['chat', 'chat completion', 'completion', 'generate', 'inference', 'llm call', 'prompt'];

const operationOf = (attributes: Attributes): string => String(attributes[OPERATION] ?? '');

/** Some libraries record the dated version that the provider chose, such as `m-1-2024-07-18`. */
const modelNames = (attributes: Attributes): string[] =>
  allTexts(attributes, ['gen_ai.request.model']).flatMap((model) => [
    model.replace(/-20\d\d-?\d\d-?\d\d$/u, ''),
    model,
  ]);

function inferOperation(attributes: Record<string, Attribute>): void {
  if (attributes[OPERATION] !== undefined) return;
  const kind = firstText(attributes, KIND_KEYS);
  const operation = kind === undefined ? undefined : KINDS.find(([pattern]) => pattern.test(kind))?.[1];
  if (operation !== undefined) attributes[OPERATION] = operation;
  else if (kind === undefined && attributes['gen_ai.request.model'] !== undefined) attributes[OPERATION] = 'chat';
}

/** A call to a model or a retriever, labelled by its operation and its model or data source. */
export const genAiModel: Convention = {
  name: 'gen-ai',
  protocol: 'other',
  peer: 'service',
  renamed: {
    'gen_ai.provider.name': ['gen_ai.system', 'llm.system', 'llm.provider'],
    'gen_ai.request.model': ['llm.model_name', 'embedding.model_name', 'ai.model.id'],
  },
  normalize: inferOperation,
  recognizes: (attributes) => MODEL_OPERATION.test(operationOf(attributes)),
  labels(attributes) {
    const operation = operationOf(attributes);
    const targets = [...allTexts(attributes, ['gen_ai.data_source.id']), ...modelNames(attributes)];
    const verbs = [operation, ...(GENERATION.test(operation) ? GENERATION_LABELS : [])];
    return [...verbs.flatMap((verb) => targets.map((target) => `${verb} ${target}`)), ...verbs, ...targets];
  },
  peerNames(attributes) {
    const models = modelNames(attributes);
    if (operationOf(attributes) === 'retrieval')
      return { own: [firstText(attributes, ['gen_ai.data_source.id'])], generic: ['retriever', 'vector store'] };
    const provider = firstText(attributes, ['gen_ai.provider.name'])?.toLowerCase() ?? 'llm';
    const embedders = operationOf(attributes) === 'embeddings' ? ['embeddings', 'embedding model', 'embedder'] : [];
    const generic = ['llm', 'model', 'language model', 'llm api', 'llm provider', 'model api', 'model provider'];
    return { own: [provider, `${provider} api`, ...models, ...embedders], generic };
  },
  peerNaming: 'logical',
  effect: () => 'read',
  internalSpan: 'call',
  // Some frameworks keep this span open while they run tools, so its other children are operations of their own.
  isSameOperation(attributes, inner) {
    const [operation, other] = [operationOf(attributes), operationOf(inner)];
    if (other !== '') return operation === other || (GENERATION.test(operation) && GENERATION.test(other));
    return operation !== 'retrieval' && MODEL_PATH.test(String(inner['url.path'] ?? ''));
  },
  isStreamed: true,
  /** Words after the operation are ignored, unless one looks like the name of a model. */
  phrasing(_, withoutDetails) {
    const text = withoutDetails.replace(/^(?:chat\.completions|messages|responses)(?:\.create)?\b/iu, 'chat');
    const [verb = '', ...rest] = text.split(/[\s:,]+/u);
    const model = rest.find((word) => /^[a-z][\w./-]*\d|^\{\w+\}$/iu.test(word));
    return [[text], [model === undefined ? verb : `${verb} ${model}`]];
  },
  targetIn: secondWord,
  hidesUrl: true,
  hasFixedLabel: (attributes) => attributes[OPERATION] !== undefined,
};

/** Words that say only that a tool or an agent is called, such as `tools/call`. */
export const isToolVerb = (word: string): boolean =>
  /^(?:call|execute|run|invoke|use|tools?)[_/]?(?:tool|function|agent|call)$/iu.test(word);

/** A tool or an agent. It usually runs in its caller's process, and may be drawn as a participant or as a self-message. */
export const genAiComponent: Convention = {
  name: 'gen-ai-component',
  protocol: 'other',
  peer: 'component',
  renamed: { 'gen_ai.tool.name': ['tool.name', 'ai.toolCall.name'], 'gen_ai.agent.name': ['agent.name'] },
  recognizes: (attributes) => isTool(attributes) || AGENT_OPERATION.test(operationOf(attributes)),
  labels(attributes, spanName) {
    const [operation, name] = [operationOf(attributes), nameOf(attributes, spanName)];
    const generic = isTool(attributes) ? ['tool call', 'call tool', 'execute tool', 'run tool'] : ['invoke', 'run'];
    return [...(name === undefined ? [] : [`${operation} ${name}`, name]), operation, ...generic];
  },
  componentNames(attributes, spanName) {
    if (!genAiComponent.recognizes(attributes, spanName)) return undefined;
    const name = nameOf(attributes, spanName);
    const [kind, ...generic] = isTool(attributes) ? ['tool', 'tools', 'tool executor'] : ['agent', 'assistant'];
    const own = name === undefined ? [] : [name, `${name} ${kind}`, name.replace(/(?<=.)[ _-]?(?:tool|agent)$/iu, '')];
    return [...new Set([...own, kind, ...generic])];
  },
  peerNames: (attributes, spanName) => ({ own: genAiComponent.componentNames?.(attributes, spanName) ?? [] }),
  absorbsHttp: true,
  isVerb: (word, isBesideName) => isBesideName && isToolVerb(word),
  targetIn: (label) => label.split(' ').slice(1).join(' '),
  hidesUrl: true,
};

const isTool = (attributes: Attributes): boolean => attributes[OPERATION] === 'execute_tool';

function nameOf(attributes: Attributes, spanName: string): string | undefined {
  const keys = isTool(attributes) ? ['gen_ai.tool.name'] : ['gen_ai.agent.name', 'gen_ai.workflow.name'];
  const inName = spanName.replace(/^(?:execute_tool|invoke_\w+|ai\.\w+)\s*/u, '');
  return firstText(attributes, [...keys, 'traceloop.entity.name']) ?? (inName === '' ? undefined : inName);
}
