// A support agent built with the AI SDK, which records a span for each model call and tool call.
import { generateText, stepCountIs, tool } from 'ai';
import { z } from 'zod';

const ORDERS = { 1001: { state: 'lost' }, 1002: { state: 'delivered' } };
const inputSchema = z.object({ order: z.string() });

const tools = {
  find_order: tool({ description: 'Look an order up', inputSchema, execute: ({ order }) => ORDERS[order] }),
  refund_order: tool({ description: 'Refund an order', inputSchema, execute: () => ({ state: 'refunded' }) }),
};

/**
 * @param {import('ai').LanguageModel} model
 * @param {string} prompt
 * @returns {Promise<string>} The agent's answer.
 */
export async function ask(model, prompt) {
  const { text } = await generateText({ model, tools, prompt, stopWhen: stepCountIs(5) });
  return text;
}
