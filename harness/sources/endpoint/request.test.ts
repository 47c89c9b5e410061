import { expect, test } from '@jest/globals';
import { proxyNote } from './request.ts';

test.each([
  [
    'https://trace.example/',
    { https_proxy: 'http://me:secret@proxy' },
    /^(?!.*secret).*https_proxy is set, but asdrawn uses no proxy/,
  ],
  ['http://trace.example/', { HTTPS_PROXY: 'http://proxy' }, /^$/],
  ['http://127.0.0.1:8080/', { HTTP_PROXY: 'http://proxy' }, /^$/],
])('a hint about %s names a proxy only if other tools would use it', (url, env, note) => {
  expect(proxyNote(url, env)).toMatch(note);
});
