const compression = require('compression');
const express = require('express');

exports.startPayments = () =>
  express()
    .use(express.json(), compression({ threshold: 0 }))
    .post('/charges', (request, response) => response.json({ paid: request.body.amount }))
    .listen(0);
