import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { inCopyOf, runIn } from '../../../harness/testing/cli/cases.ts';
import { bindingIn, exitCodes, logIn, proposalsIn } from '../../../harness/testing/transcripts/bound-logs.ts';

const OWN_LOGS = join(import.meta.dirname, 'own-logs');

describe('the own logs of real programs', () => {
  test.each([
    ['celery', 4],
    ['httpx', 6],
    ['sentinel', 7],
    ['huey', 3],
    ['nats', 8],
    ['pyftpdlib', 8],
    ['tinyproxy', 4],
  ])('bind proposes most lines of %s, takes no wrong one, and leads to no wrong verdict', (name, proposedMin) =>
    inCopyOf(join(OWN_LOGS, name), async (copy) => {
      await runIn(copy, ['bind', 'flow.mmd', '--trace', logIn(copy, 'good')]);
      const proposals = proposalsIn(copy);
      expect(proposals.filter(({ isTaken, isRight }) => isTaken && !isRight)).toEqual([]);
      expect(proposals.filter(({ isRight }) => isRight).length).toBeGreaterThanOrEqual(proposedMin);
      expect(await exitCodes(copy)).toMatch(/^[03]{2}[13]{2}$/);
    }),
  );

  test('bind finds the ID of overlapping runs', () =>
    inCopyOf(join(OWN_LOGS, 'celery'), async (copy) => {
      await runIn(copy, ['bind', 'flow.mmd', '--trace', 'good.log']);
      expect(bindingIn(copy)).toMatch(/^instance: (\w+)$[^]*\[\{\1\}\] received/m);
    }));

  test.each([
    ['httpx', 'all'],
    ['huey', 'all 9=0 16=11 rest=0 once'],
    ['nats', 'all 10=27 since'],
    ['pyftpdlib', 'all 11=47 12=49 13=0'],
    ['tinyproxy', 'all 10=15 11=16 12=0'],
  ])('%s passes after the answers %s, and both its bugs violate', (name, answers) =>
    inCopyOf(join(OWN_LOGS, name), async (copy) => {
      await runIn(copy, ['review', 'flow.mmd', '--trace', 'good.log', '--answer', ...answers.split(' ')]);
      expect(await exitCodes(copy)).toBe('0011');
    }),
  );
});
