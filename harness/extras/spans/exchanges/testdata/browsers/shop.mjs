// A page and its server, which use everything that a HAR file can record. Every credential contains "PLANTED".
import { gzipSync } from 'node:zlib';
import { WebSocketServer } from 'ws';

const [SESSION, CODE, TOKEN] = ['sessPLANTED7f3a9c1e5b', 'codePLANTED42x9', 'tokPLANTED+8d2/e6b4a0=='];
const PIXEL = 'R0lGODlhAQABAAAAACwAAAAAAQABAAACAkQBADs=';

const SCRIPT = `
const json = (path, options) => fetch(path, options).then((response) => response.json());
const post = (body, headers) => ({ method: 'POST', body: JSON.stringify(body), headers: { 'content-type': 'application/json', ...headers } });
const { access_token } = await json('/token', post({ code: new URLSearchParams(location.search).get('code') }));
const auth = { authorization: 'Bearer ' + access_token };
await json('/settings');
await json('/settings');
await json('/graphql', post({ query: 'mutation Order { order(sku: "a") { id } }' }, auth));
await fetch('/slow', { signal: AbortSignal.timeout(100) }).catch(() => null);
await fetch('/blocked').catch(() => null);
await fetch('data:application/json,{}');
await new Promise((done) => {
  const events = new EventSource('/events?access_token=' + encodeURIComponent(access_token));
  events.addEventListener('shipped', () => done(events.close()));
});
await new Promise((done) => {
  const socket = new WebSocket(location.origin.replace('http', 'ws') + '/chat');
  socket.onopen = () => socket.send(JSON.stringify({ type: 'hello', token: access_token }));
  socket.onmessage = ({ data }) => data.includes('welcome') && socket.close();
  socket.onclose = done;
});
await json('/logout', post({}, auth));
document.title = 'done';`;

const send = (response, type, body, headers) => response.writeHead(200, { 'content-type': type, ...headers }).end(body);
const json = (response, value, headers) => send(response, 'application/json', JSON.stringify(value), headers);

const ROUTES = {
  '/': (response) =>
    send(response, 'text/html', `<link rel=stylesheet href=/site.css><img src=/logo.gif><img src="data:image/gif;base64,${PIXEL}">
      <form method=post action=/login><input type="hidden" name="csrf_token" value="csrfPLANTED11aa">
      <input name=user value=ann><input name=password type=password value="pwPLANTED 1!"></form>
      <script>onload = () => setTimeout(() => document.forms[0].submit(), 300)</script>`),
  '/site.css': (response) => send(response, 'text/css', 'body { margin: 0 }'),
  '/logo.gif': (response) => send(response, 'image/gif', Buffer.from(PIXEL, 'base64')),
  '/login': (response) =>
    response.writeHead(303, { location: `/home?code=${CODE}`, 'set-cookie': [`sid=${SESSION}; HttpOnly`, 'theme=dark'] }).end(),
  '/home': (response) => send(response, 'text/html', `<script type=module>${SCRIPT}</script>`),
  '/token': (response) =>
    send(response, 'application/json', gzipSync(JSON.stringify({ access_token: TOKEN, name: 'Zoë' })), { 'content-encoding': 'gzip' }),
  '/settings': (response) => json(response, { currency: 'EUR' }, { 'cache-control': 'max-age=600' }),
  '/graphql': (response) => json(response, { data: { order: { id: 'o-1' } } }),
  '/slow': () => undefined,
  '/events': (response) => {
    response.writeHead(200, { 'content-type': 'text/event-stream' }).write(': open\n\n');
    const events = ['event: paid\ndata: {"order":"o-1"}', 'event: ping\ndata: 1', 'data: {"type":"packed"}', 'event: shipped\ndata: {}'];
    events.forEach((event, index) => setTimeout(() => response[index === 3 ? 'end' : 'write'](`${event}\n\n`), 20 * (index + 1)));
  },
  '/logout': (response) => json(response, {}),
};

/** Serves the shop. `onLogout` is called at the page's last request. */
export function serveShop(server, onLogout) {
  server.on('request', (request, response) => {
    const path = request.url.split('?')[0];
    request.resume().on('end', () => (ROUTES[path] ?? (() => response.writeHead(404).end()))(response));
    if (path === '/logout') onLogout();
  });
  new WebSocketServer({ server }).on('connection', (socket) =>
    socket.on('message', () => {
      socket.send('ping');
      socket.send(JSON.stringify({ type: 'welcome', resume: `/resume/${encodeURIComponent(TOKEN)}` }));
    }),
  );
}
