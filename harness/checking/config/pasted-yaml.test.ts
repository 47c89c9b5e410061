import { expect, test } from '@jest/globals';
import { readBinding } from '../../core/contract/index.ts';
import { readConfig } from './index.ts';
import { lockText, readLock } from '../../extras/calls/lock-file/index.ts';

const CONFIG = '# The gate.\nversion: 1\nspecs: [docs]\n';
const ENTRY = { file: 'a.md', name: 'A', paths: [], checked: [], undrawn: [] };
const BINDING = 'errors: violate\nunawaited: violate\n';
const withCr = (text: string) => text.replaceAll('\n', '\r');

test('a config, a lock and a binding with CR line ends are read', () => {
  expect(readConfig(withCr(CONFIG), 'f').value?.config).toEqual({ version: 1, specs: ['docs'] });
  expect(readLock(withCr(lockText([ENTRY])), 'f')).toMatchObject({ value: [ENTRY], diagnostics: [] });
  expect(readBinding(withCr(`# The binding.\n${BINDING}`), 'f').value[0]?.content).toMatchObject({ errors: 'violate' });
});

test.each([
  ['config', readConfig, CONFIG],
  ['lock', readLock, lockText([ENTRY])],
  ['binding', readBinding, BINDING],
] as const)('a code fence around a %s is named', (_, read, text) => {
  for (const fence of ['```', '~~~'])
    expect(read(`\n${fence}yaml\n${text}${fence}\n`, 'f').diagnostics).toMatchObject([
      { severity: 'error', line: 2, message: expect.stringContaining('code fence') },
    ]);
});
