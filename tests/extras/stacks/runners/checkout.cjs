// Two concurrent checkouts, in which the orders service uses `post` to call the payments service.
const assert = require('node:assert/strict');
const express = require('express');
const request = require('supertest');
const { startPayments } = require('./payments.cjs');

const withFetch = async (url, json) =>
  (
    await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(json) })
  ).json();

exports.checkOutTwice = async (post = withFetch) => {
  const payments = startPayments();
  const orders = express().post('/checkout', express.json(), async ({ body }, response) => {
    response.status(201).json(await post(`http://127.0.0.1:${payments.address().port}/charges`, body));
  });
  const replies = await Promise.all([1, 2].map((amount) => request(orders).post('/checkout').send({ amount })));
  assert.equal(JSON.stringify(replies.map(({ body }) => body.paid)), '[1,2]');
  payments.close().closeAllConnections();
};
