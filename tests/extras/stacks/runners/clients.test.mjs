import { test } from 'node:test';
import axios from 'axios';
import got from 'got';
import nodeFetch from 'node-fetch';
import undici from 'undici';
import undici5 from 'undici5';
import { checkOutTwice } from './checkout.cjs';

const init = (json) => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(json),
});
const withUndici = (library) => async (url, json) =>
  (await library.request(url, { ...init(json), dispatcher: new library.Agent() })).body.json();

test('fetch', () => checkOutTwice());
test('axios', () => checkOutTwice(async (url, json) => (await axios.post(url, json)).data));
test('got', () => checkOutTwice((url, json) => got.post(url, { json }).json()));
test('node-fetch', () => checkOutTwice(async (url, json) => (await nodeFetch(url, init(json))).json()));
test('undici 7', () => checkOutTwice(withUndici(undici)));
test('undici 5', () => checkOutTwice(withUndici(undici5)));
test('axios, with nock loaded for other hosts', async () => {
  (await import('nock')).default('http://mail.test').post('/').reply(200);
  await checkOutTwice(async (url, json) => (await axios.post(url, json)).data);
});
