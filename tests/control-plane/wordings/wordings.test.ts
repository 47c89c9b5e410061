import { expect, test } from '@jest/globals';
import { readTraceText } from '../../../harness/core/trace/index.ts';
import { translateControlPlane } from '../../../harness/sources/kubernetes/own-words/index.ts';
import { WORDINGS } from './wordings.ts';

function labelOf(event: object): string {
  const text = JSON.stringify([{ from: 'apiserver', to: 'etcd', message: 'hello', pod: 'other' }, event]);
  return translateControlPlane(readTraceText(text, 'trace').value).events[1]!.event.label;
}

test.each(WORDINGS)('%s → %s: each wording is read as %s', (from, to, label, texts) => {
  const subject = label.source.endsWith('web$') ? { replicaset: 'web' } : { pod: 'web-1' };
  expect(texts.split('|').filter((message) => !label.test(labelOf({ from, to, message, ...subject })))).toEqual([]);
});
