import { describe, expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { simulateRun, type Service, type Suite } from '../testing/faulty-system.ts';
import { readBaseline, searchFaults } from './index.ts';

/** Whether a backup has stored the entry. */
type Append = (backup: number, key?: string) => boolean;

/** The findings about repeated writes. Without an entry request, each call has its own trace, as behind a proxy. */
async function repeatsIn(loop: string, replicate: (append: Append) => boolean, entry: string): Promise<string[]> {
  const text = `sequenceDiagram
    ${entry}
    Primary->>Log: GET /entries/{id}
    loop ${loop}
      Primary->>Backup: POST /entries/{id}
      Backup-->>Primary: 200
    end`;
  const handlerOf = (id: number) => (service: Service) => {
    const append: Append = (backup, key) =>
      service.ok(`backup-${backup} POST /entries/${id}`, key === undefined ? {} : { key });
    return service.ok(`log GET /entries/${id}`) && replicate(append) ? 201 : 502;
  };
  const suite: Suite = {
    requests: [1, 2, 3].map((id) => [`primary POST /write/${id}`, handlerOf(id)]),
    isClient: entry === '',
  };
  const contract = compileContract(readDocument(text, 'write.mmd').value[0]!, []).value;
  const baselines = readBaseline([contract], simulateRun(suite, []));
  expect(baselines[0]?.verdict.outcome).toBe('conforms');
  const play = (plans: Parameters<typeof simulateRun>[1]) => Promise.resolve(simulateRun(suite, plans));
  const { findings, tables } = await searchFaults({ baselines, seed: 1, play });
  expect(tables[0]?.rows.at(-1)?.cells.at(-1)?.status).not.toBe('not-reached');
  return findings.filter(({ kind }) => kind === 'repeated-write').map(({ message }) => message);
}

const TWICE = [expect.stringContaining('a retry made "POST /entries/{id}"')];
const EACH = 'for each backup';
const toBoth = (send: (backup: number) => boolean): boolean => [1, 2].map(send).every(Boolean);

describe.each([
  ['whose calls have separate traces', ''],
  ['that handles a request', 'actor Client\nClient->>Primary: POST /write/{id}'],
])('for a primary %s', (_, entry) => {
  test.each<[string, string, (append: Append) => boolean, unknown[]]>([
    ['equal requests to two backups are no retry', EACH, (append) => toBoth((one) => append(one)), []],
    ['the second iteration of a loop is no retry', 'twice', (append) => toBoth(() => append(1)), []],
    ['a retry to one backup repeats its write', EACH, (append) => toBoth((one) => append(one) || append(one)), TWICE],
    [
      'a later retry with the key of its backup is safe',
      EACH,
      (append) => [1, 2].filter((one) => !append(one, `k${one}`)).every((one) => append(one, `k${one}`)),
      [],
    ],
    [
      'a later retry without a key repeats its write',
      EACH,
      (append) => [1, 2].filter((one) => !append(one)).every((one) => append(one)),
      TWICE,
    ],
    ['a spare backup gets its own copy', EACH, (append) => toBoth((one) => append(one)) || append(3), []],
    [
      'outside a fan-out, a retry to another node repeats the write',
      'retry',
      (append) => append(1) || append(2),
      TWICE,
    ],
  ])('%s', async (_, loop, replicate, repeats) => {
    expect(await repeatsIn(loop, replicate, entry)).toEqual(repeats);
  });
});
