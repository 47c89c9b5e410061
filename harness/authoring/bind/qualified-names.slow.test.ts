import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import type { Trace } from '../../core/trace/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readShorthand, simulatedSpans } from '../../testing/index.ts';
import { firstBinding } from './index.ts';

const { http, traceOf } = simulatedSpans;

function participantsOf(arrows: readonly string[], trace: Trace): unknown {
  const [diagram] = readDocument(['sequenceDiagram', ...arrows, ''].join('\n'), 'flow.mmd').value;
  return (parse(firstBinding(diagram!, trace).text) as { participants?: unknown } | null)?.participants;
}

const FILM = ['User->>Site: GET /film', 'Site->>Scores: GET /scores', 'Scores->>Critics: GET /critics'];

describe.each(['.films', '.films.svc.cluster.local', '.films.svc.cluster.local:9080'])(
  'with the suffix %s',
  (suffix) => {
    const [Site, Scores, Critics] = [`site${suffix}`, `scores${suffix}`, `critics${suffix}`];

    test('a service is proposed although no arrow of its participant matches', () => {
      const trace = traceOf([
        http(`${Site} GET /film`, http(`${Scores} GET /scores/7`, http(`${Critics} PUT /votes`))),
      ]);
      expect(participantsOf(FILM, trace)).toMatchObject({ Site, Scores, Critics });
    });

    test('so is the sender or receiver of plain events', () => {
      const events = [`User -> ${Site} GET /film`, `${Site} -> ${Scores} PUT /a`, `${Scores} -> ${Critics} PUT /b`];
      expect(participantsOf(FILM, readShorthand(events.join('\n')))).toMatchObject({ Site, Scores, Critics });
    });
  },
);

test('a namespace is not taken for the name of its services', () => {
  const trace = traceOf([http('site.scores GET /film', http('cast.scores GET /a'), http('scores.scores GET /b'))]);
  const arrows = ['User->>Site: GET /film', 'Site->>Scores: look it up'];
  expect(participantsOf(arrows, trace)).toMatchObject({ Site: 'site.scores', Scores: 'scores.scores' });
});

test('a name that two namespaces have is not guessed', () => {
  const trace = traceOf([http('site.films GET /film', http('scores.films PUT /a'), http('scores.books PUT /b'))]);
  expect(participantsOf(FILM, trace)).not.toHaveProperty('Scores');
});
