// The OpenID provider: oidc-provider with a sign-in page and a consent page.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const { APP_URL, PROVIDER_URL, BUG } = process.env;
const PASSWORD = 'correct-horse-battery-staple';
const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048, privateKeyEncoding: { format: 'jwk' } });

const provider = new Provider(PROVIDER_URL, {
  clients: [
    { client_id: 'app', client_secret: 'example-secret-of-the-app', redirect_uris: [`${APP_URL}/callback`] },
    {
      client_id: 'export',
      client_secret: 'example-secret-of-the-job',
      grant_types: ['client_credentials'],
      response_types: [],
      redirect_uris: [],
    },
  ],
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, name: sub, email: `${sub}@example.com` }) }),
  claims: { openid: ['sub'], profile: ['name'], email: ['email'] },
  routes: { userinfo: '/userinfo' },
  features: {
    devInteractions: { enabled: false },
    clientCredentials: { enabled: true },
    introspection: { enabled: true, allowedPolicy: () => true },
    revocation: { enabled: true, allowedPolicy: (_, client, token) => token.clientId === client.clientId },
  },
  ttl: { AccessToken: 600, ClientCredentials: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
  cookies: { keys: [randomUUID()] },
  jwks: { keys: [privateKey] },
});

const FORMS = {
  login: '<input name="user"><input name="password" type="password"><button>Sign in</button>',
  consent: '<p>The app asks for your name and email.</p><button>Allow</button>',
};

/**
 * @param {string} accountId
 * @param {{ client_id: string, scope: string }} params
 * @returns {Promise<{ grantId: string }>}
 */
async function consentOf(accountId, params) {
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  return { grantId: await grant.save() };
}

/** @type {import('node:http').RequestListener} */
async function interact(request, response) {
  const { uid, prompt, params, session } = await provider.interactionDetails(request, response);
  if (request.method === 'GET') {
    response.writeHead(200, { 'content-type': 'text/html' });
    response.end(`<form method="post" action="/interaction/${uid}/${prompt.name}">${FORMS[prompt.name]}</form>`);
  } else if (prompt.name === 'consent') {
    await provider.interactionFinished(request, response, { consent: await consentOf(session.accountId, params) });
  } else {
    const { user, password } = Object.fromEntries(new URLSearchParams(await text(request)));
    if (password !== PASSWORD) return void response.writeHead(401).end('Wrong password');
    const consent = BUG === 'no-consent' ? await consentOf(user, params) : undefined;
    await provider.interactionFinished(request, response, { login: { accountId: user }, consent });
  }
}

const protocol = provider.callback();
createServer((request, response) => {
  if (!request.url.startsWith('/interaction/')) protocol(request, response);
  else interact(request, response).catch(() => response.writeHead(400).end('The sign-in has expired'));
}).listen(Number(new URL(PROVIDER_URL).port), '127.0.0.1', () => process.send('ready'));
