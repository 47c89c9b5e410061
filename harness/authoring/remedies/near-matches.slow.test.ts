import { describe, expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { readShorthand, simulatedSpans } from '../../testing/index.ts';
import { draftOf, type Subject } from '../update/index.ts';
import { REMEDY_RULES } from './index.ts';

const { http, sql, traceOf } = simulatedSpans;
const SUBJECT: Subject = { file: 'flow.mmd', name: 'flow.mmd', bindingFile: 'flow.bindings.yaml' };

/** The steps of each rule that proposes something. */
function proposals(arrows: readonly string[], trace: Trace, binding: string | null = null): Record<string, string> {
  const draft = draftOf(SUBJECT, { document: ['sequenceDiagram', ...arrows, ''].join('\n'), binding })!;
  const failure = { subject: SUBJECT, draft, trace, verdict: check(draft.contract, trace), options: {} };
  return Object.fromEntries(
    REMEDY_RULES.flatMap(({ name, propose }) => {
      const steps = propose(failure)?.steps;
      return steps === undefined ? [] : [[name, steps.join('; ')]];
    }),
  );
}

describe('spans', () => {
  const FILM = ['User->>site: GET /film', 'site->>cast: GET /actors', 'site->>scores: GET /scores'];
  const film = (...calls: ReturnType<typeof sql>[]) => http('site GET /film', http('cast GET /actors'), ...calls);
  const scores = http('scores GET /scores');
  const GONE = { edit: 'remove "GET /scores"', 'may-omit': 'let "GET /scores" be left out' };

  test('a call with another path may be relabelled, but not left out', () => {
    expect(proposals(FILM, traceOf([film(http('scores GET /scores/7'))]))).toEqual({
      edit: expect.stringContaining('change "GET /scores" to "GET /scores/'),
    });
  });

  test('a call to a service with another name may be given that service, but not left out', () => {
    const found = proposals(FILM, traceOf([film(http('scores.films GET /scores'))]));
    expect(found).toEqual({ 'second-service': 'add the service "scores.films" to the participant "scores"' });
  });

  test('a call that differs in both its service and its path is neither removed nor left out', () => {
    expect(proposals(FILM, traceOf([film(http('scores.films GET /scores/7'))]))).toEqual({});
  });

  test.each([
    ['path', http('scores GET /scores/7')],
    ['service', http('scores-next GET /scores')],
  ])('a call is not made optional if the runs that lack it have it with another %s', (_, similar) => {
    const steps = Object.values(proposals(FILM, traceOf([film(scores), film(scores), film(similar)])));
    expect(steps.join()).not.toMatch(/\bopt\b|left out|branch/u);
  });

  test('a call stays on the list of checked calls, and its loop keeps its count', () => {
    const trace = traceOf([film(http('scores.films GET /scores/7'))]);
    const inside = (head: string): string[] => [...FILM.slice(0, 2), head, FILM[2]!, 'end'];
    expect(proposals(inside('opt'), trace, 'checked: [GET /scores]\n')).toEqual({});
    expect(proposals(inside('loop each critic'), trace, 'loops: { each critic: 1+ }\n')).toEqual({});
  });

  test('a call that is gone may be removed or left out', () => {
    expect(proposals(FILM, traceOf([film()]))).toEqual(GONE);
  });

  test('a call is gone although another flow makes it', () => {
    expect(proposals(FILM, traceOf([film(), http('site GET /charts', scores)]))).toEqual(GONE);
  });

  test('a call is gone although its sender makes an unrelated one to the same receiver', () => {
    const arrows = [...FILM.slice(0, 2), 'site->>postgresql: Count the visit'];
    const binding = 'messages: { Count the visit: SELECT visits }\n';
    const found = proposals(arrows, traceOf([film(sql('SELECT 1 FROM customers'))]), binding);
    expect(found['may-omit']).toBe('let "Count the visit" be left out');
  });

  test('a similar call that conforming runs make too does not stand for the missing one', () => {
    const limits = http('scores GET /scores/limits');
    expect(proposals(FILM, traceOf([film(limits, scores), film(limits)]))['may-omit']).toBe(GONE['may-omit']);
  });
});

describe('plain events', () => {
  const ORDER = ['Web->>Shop: order', 'Shop->>Stock: reserve items', 'Shop->>Bank: charge', 'Shop->>Web: confirm'];
  const order = (step: string): string =>
    ['Web -> Shop order', step, 'Shop -> Bank charge', 'Shop -> Web confirm'].filter(Boolean).join('\n');

  test.each(['Shop -> Stock items.reserved', 'Shop -> Stock hold', 'Shop -> stock.prod reserved'])(
    'no remedy excuses an arrow while "%s" is unmatched',
    (similar) => {
      const steps = Object.values(proposals(ORDER, readShorthand(order(similar))));
      expect(steps.join()).not.toMatch(/remove|\bopt\b|left out/u);
    },
  );

  test('a message that is gone may be removed or left out', () => {
    expect(proposals(ORDER, readShorthand(order('')))).toMatchObject({
      edit: 'remove "reserve items"',
      'may-omit': 'let "reserve items" be left out',
    });
  });
});
