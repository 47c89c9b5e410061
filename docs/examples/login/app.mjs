// The web app. It signs users in with openid-client, and has no instrumentation.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import * as oidc from 'openid-client';

const { APP_URL, PROVIDER_URL, BUG } = process.env;
const secret = oidc.ClientSecretBasic('example-secret-of-the-app');
const config = await oidc.discovery(new URL(PROVIDER_URL), 'app', undefined, secret, {
  execute: [oidc.allowInsecureRequests],
});
const logins = new Map();
const sessions = new Map();

/** @type {(request: import('node:http').IncomingMessage, name: string) => string | undefined} */
const cookieOf = (request, name) => new RegExp(`(?:^|; )${name}=([^;]*)`).exec(request.headers.cookie ?? '')?.[1];

/** @type {Record<string, import('node:http').RequestListener>} */
const routes = {
  async '/login'(_, response) {
    const id = randomUUID();
    const state = oidc.randomState();
    const verifier = BUG === 'no-pkce' ? undefined : oidc.randomPKCECodeVerifier();
    logins.set(id, { expectedState: state, pkceCodeVerifier: verifier });
    const location = oidc.buildAuthorizationUrl(config, {
      redirect_uri: `${APP_URL}/callback`,
      scope: 'openid profile email',
      state,
      ...(verifier && {
        code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
      }),
    });
    response.writeHead(302, { location: location.href, 'set-cookie': `login=${id}; HttpOnly; SameSite=Lax` }).end();
  },

  async '/callback'(request, response) {
    const checks = logins.get(cookieOf(request, 'login'));
    if (checks === undefined) return void response.writeHead(400).end('No sign-in was started');
    const tokens = await oidc.authorizationCodeGrant(config, new URL(request.url, APP_URL), checks);
    const user = oidc.fetchUserInfo(config, tokens.access_token, tokens.claims().sub);
    if (BUG !== 'early-session') await user;
    const id = randomUUID();
    sessions.set(id, user);
    response.writeHead(302, { location: '/account', 'set-cookie': `session=${id}; HttpOnly; SameSite=Lax` }).end();
  },

  async '/account'(request, response) {
    const user = await sessions.get(cookieOf(request, 'session'));
    if (user === undefined) response.writeHead(302, { location: '/login' }).end();
    else response.writeHead(200, { 'content-type': 'text/plain' }).end(`Signed in as ${user.email}`);
  },

  async '/api/accounts'(request, response) {
    const token = request.headers.authorization?.replace(/^Bearer /, '') ?? 'none';
    if (!(await oidc.tokenIntrospection(config, token)).active) return void response.writeHead(401).end();
    const users = await Promise.all(sessions.values());
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(users.map(({ name }) => name)));
  },
};

createServer((request, response) => {
  const route = routes[new URL(request.url, APP_URL).pathname];
  if (route === undefined) response.writeHead(404).end();
  else route(request, response).catch((error) => response.writeHead(500).end(error.message));
}).listen(Number(new URL(APP_URL).port), 'localhost', () => process.send('ready'));
