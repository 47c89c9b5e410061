/** Invocations of serverless functions. */
import { allTexts, firstText, secondWord, type Convention } from '../../../core/operations/index.ts';
import { serviceNames } from './rpc.ts';

/** Labels an invocation by the function's name. A function with an HTTP trigger is an ordinary HTTP server. */
export const faas: Convention = {
  name: 'faas',
  protocol: 'rpc',
  peer: 'service',
  recognizes: (attributes) =>
    attributes['faas.invoked_name'] !== undefined ||
    (attributes['http.request.method'] === undefined &&
      firstText(attributes, ['faas.trigger', 'faas.invocation_id', 'faas.execution']) !== undefined),
  labels(attributes, spanName) {
    const name = firstText(attributes, ['faas.invoked_name']) ?? spanName;
    const change = allTexts(attributes, ['faas.document.operation', 'faas.document.collection']);
    return [`Invoke ${name}`, 'Invoke', name, ...(change.length > 0 ? [change.join(' ')] : [])];
  },
  peerNames: (attributes) => ({
    own: [firstText(attributes, ['faas.invoked_name'])],
    generic: [...serviceNames(firstText(attributes, ['rpc.service'])), 'function'],
  }),
  peerNaming: 'exact',
  absorbsHttp: true,
  targetIn: secondWord,
  hidesUrl: true,
  hasFixedLabel: (attributes) => attributes['faas.invoked_name'] !== undefined,
};
