import { expect, test } from '@jest/globals';
import { readTraceText } from '../../../core/trace/index.ts';
import { splitByObject } from './own-events.ts';

const call = (id: string, label: string, more: object = {}): object => ({ id, kind: 'call', label, ...more });
const about = (pod: string): object => ({ attributes: { 'k8s.pod.name': pod } });

test('a scenario gets its own events and the shared ones, but none that is linked to another object', () => {
  const events = [
    call('watch', 'GET /api/v1/pods?watch=true'),
    call('one', 'watch ADDED pods/one-x', { parent: 'watch', ...about('one-x') }),
    call('read', 'RANGE /registry/pods/', { parent: 'one' }),
    call('event', 'POST /api/v1/events'),
    call('write', 'PUT /registry/events/two.1f', { parent: 'event' }),
    call('reply', '201', { kind: 'reply', replyTo: 'event' }),
    call('foreign', 'GET /api/v1/pods/theirs', about('theirs')),
    call('refusal', '404', { kind: 'reply', replyTo: 'foreign' }),
  ];
  const text = events.map((event, at) => JSON.stringify({ seq: at + 1, from: 'A', to: 'B', ...event })).join('\n');
  const split = splitByObject(readTraceText(text, 'trace').value, ['one', 'two']);
  expect([...split.values()].map((own) => own.events.map(({ event }) => event.id).join(' '))).toEqual([
    'watch one read',
    'watch event write reply',
  ]);
});
