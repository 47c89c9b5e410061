import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseDocument } from 'yaml';
import { listAt, textAt, valueAt } from '../../../sources/kubernetes/audit/index.ts';
import { validTextOf } from '../../../sources/files/index.ts';
import { type Connection, type Credentials, parseServerUrl } from './connection.ts';
import { credentialPlugin, type PluginContext } from './credential-plugin.ts';
import { messageOf, TargetError } from './target-error.ts';

const EXPORT_HINT = 'write a complete one with: kubectl config view --minify --flatten';

/** Reads one context of exactly this file. `$KUBECONFIG` and `~/.kube/config` are never consulted. */
export function readKubeconfig(
  file: string,
  contextName?: string,
  onMessage: PluginContext['onMessage'] = () => undefined,
): Connection {
  const config = parseYaml(readFile(file));
  const dir = dirname(file);
  const context = findEntry(config, 'context', contextName ?? textAt(config, 'current-context'));
  const cluster = findEntry(config, 'cluster', textAt(context, 'cluster'));
  const userName = textAt(context, 'user');
  const user = userName === undefined ? {} : findEntry(config, 'user', userName);
  rejectUnsupported(cluster, 'proxy-url');
  for (const key of ['auth-provider', 'username', 'as-uid', 'as-user-extra']) rejectUnsupported(user, key);
  const server = parseServerUrl(textAt(cluster, 'server') ?? '');
  const ca = readPem(cluster, 'certificate-authority', dir);
  return {
    server,
    tls: {
      ca,
      servername: textAt(cluster, 'tls-server-name'),
      rejectUnauthorized: valueAt(cluster, 'insecure-skip-tls-verify') !== true,
    },
    namespace: textAt(context, 'namespace'),
    credentials: credentialsOf(user, {
      dir,
      onMessage,
      cluster: { server, 'certificate-authority-data': Buffer.from(ca ?? '').toString('base64') },
    }),
  };
}

function credentialsOf(user: unknown, context: PluginContext): () => Promise<Credentials> {
  const { dir } = context;
  const [cert, key] = [readPem(user, 'client-certificate', dir), readPem(user, 'client-key', dir)];
  const tokenFile = textAt(user, 'tokenFile');
  // As in kubectl, the plugin is run only if the user has no other credentials.
  const exec = [cert, tokenFile, textAt(user, 'token')].some(Boolean)
    ? undefined
    : (valueAt(user, 'exec') ?? undefined);
  const plugin = exec === undefined ? undefined : credentialPlugin(exec, context);
  const impersonated = textAt(user, 'as');
  return async () => {
    const issued = await plugin?.();
    const stored = tokenFile === undefined ? textAt(user, 'token') : readFile(resolve(dir, tokenFile));
    const token = (stored ?? textAt(issued, 'token'))?.trim();
    return {
      cert: cert ?? textAt(issued, 'clientCertificateData'),
      key: key ?? textAt(issued, 'clientKeyData'),
      headers: {
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(impersonated === undefined
          ? {}
          : { 'impersonate-user': impersonated, 'impersonate-group': listAt(user, 'as-groups').map(String) }),
      },
    };
  };
}

/** Parses YAML without passing on the parser's error messages, because they quote the file, which contains secrets. */
function parseYaml(text: string): unknown {
  const document = parseDocument(text);
  const [error] = document.errors;
  try {
    if (error === undefined) return document.toJS();
  } catch {
    throw new TargetError('KUB202', 'the kubeconfig has an invalid YAML alias', EXPORT_HINT);
  }
  throw new TargetError(
    'KUB202',
    `the kubeconfig has invalid YAML in line ${error.linePos?.[0].line ?? 1}`,
    EXPORT_HINT,
  );
}

function findEntry(config: unknown, kind: 'context' | 'cluster' | 'user', name: string | undefined): unknown {
  const entries = listAt(config, `${kind}s`);
  const entry = entries.find((one) => name !== undefined && textAt(one, 'name') === name);
  if (entry !== undefined) return valueAt(entry, kind);
  const names = entries.map((one) => textAt(one, 'name')).join(', ');
  throw new TargetError(
    'KUB202',
    name === undefined ? `the kubeconfig selects no ${kind}` : `the kubeconfig has no ${kind} "${name}"`,
    kind === 'context' && names !== '' ? `use --context with one of: ${names}` : EXPORT_HINT,
  );
}

function rejectUnsupported(entry: unknown, key: string): void {
  if ((valueAt(entry, key) ?? '') === '') return;
  throw new TargetError(
    'KUB203',
    `"${key}" in a kubeconfig is not supported`,
    'run "kubectl proxy" and pass its URL to --target',
  );
}

/** A certificate or key is either inline, in base64, or in a file relative to the kubeconfig. */
function readPem(entry: unknown, key: string, dir: string): string | undefined {
  const [data, path] = [textAt(entry, `${key}-data`), textAt(entry, key)];
  if (data !== undefined) return Buffer.from(data, 'base64').toString();
  return path === undefined ? undefined : readFile(resolve(dir, path));
}

function readFile(path: string): string {
  try {
    return validTextOf(readFileSync(path));
  } catch (error) {
    throw new TargetError(
      'KUB202',
      `cannot read ${path}: ${messageOf(error).split(',', 1).join()}`,
      'check the path; paths inside a kubeconfig are relative to its folder',
    );
  }
}
