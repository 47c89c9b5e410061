// The tests check only the agent's answers, so they pass with the planted bug. A scripted model needs no API key.
import { OpenTelemetry } from '@ai-sdk/otel';
import { NodeSDK } from '@opentelemetry/sdk-node';
import { registerTelemetry } from 'ai';
import { MockLanguageModelV3 } from 'ai/test';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { ask } from './agent.mjs';

process.env['OTEL_METRICS_EXPORTER'] = 'none';
process.env['OTEL_LOGS_EXPORTER'] = 'none';

// No cloud detectors: they would query metadata servers.
const sdk = new NodeSDK({ serviceName: 'support', resourceDetectors: [] });
if (process.env['OTEL_EXPORTER_OTLP_ENDPOINT'] !== undefined) sdk.start();
after(() => sdk.shutdown());
registerTelemetry(new OpenTelemetry());

/** A model that calls these tools for an order, one in each step, and then answers. */
function scriptedModel(order, toolNames, answer) {
  const input = JSON.stringify({ order });
  const steps = toolNames.map((toolName) => ({ type: 'tool-call', toolCallId: toolName, toolName, input }));
  return new MockLanguageModelV3({
    doGenerate: async () => {
      const step = steps.shift();
      return {
        content: [step ?? { type: 'text', text: answer }],
        finishReason: { unified: step ? 'tool-calls' : 'stop' },
        usage: { inputTokens: { total: 1 }, outputTokens: { total: 1 } },
        warnings: [],
      };
    },
  });
}

test('a lost order is refunded', async () => {
  // Planted bug: the model refunds the order without looking it up.
  const calls = process.env['BUG'] === 'no-lookup' ? ['refund_order'] : ['find_order', 'refund_order'];
  assert.match(await ask(scriptedModel('1001', calls, 'Refunded.'), 'Order 1001 never came'), /Refunded/);
});

test('a delivered order is not refunded', async () => {
  assert.match(await ask(scriptedModel('1002', ['find_order'], 'Delivered.'), 'Order 1002 never came'), /Delivered/);
});
