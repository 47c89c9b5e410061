/** The certificates, credentials and configuration of a throwaway control plane. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const WORKLOADS = [
  { group: '', resources: ['pods', 'pods/*'] },
  { group: 'apps', resources: ['deployments', 'deployments/*', 'replicasets', 'replicasets/*'] },
];

/** Writes `NAME.key` and a self-signed `NAME.crt` that is valid for 127.0.0.1. */
export function writeCertificate(dir: string, name: string, subject: string): void {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', `${name}.key`];
  const certificate = ['-days', '7', '-subj', subject, '-addext', 'subjectAltName=IP:127.0.0.1', '-out', `${name}.crt`];
  execFileSync('openssl', ['req', '-x509', ...key, ...certificate], { cwd: dir, stdio: 'pipe' });
}

/** Adds a user to `tokens.csv`, and returns the token. */
export function addToken(dir: string, user: string, group = 'system:authenticated'): string {
  const token = randomBytes(16).toString('hex');
  appendFileSync(join(dir, 'tokens.csv'), `${token},${user},${user},${group}\n`);
  return token;
}

/** Writes `NAME.kubeconfig`, which trusts `server.crt`, and returns its path. */
export function writeKubeconfig(dir: string, name: string, server: string, user: object): string {
  return writeJson(dir, `${name}.kubeconfig`, {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster: { server, 'certificate-authority': 'server.crt' } }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  });
}

/** Writes an audit policy that logs requests about workloads, and returns its path. */
export function writeAuditPolicy(dir: string): string {
  return writeJson(dir, 'audit-policy.json', {
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Policy',
    omitManagedFields: true,
    rules: [
      { level: 'Metadata', verbs: ['list', 'watch'], resources: WORKLOADS },
      { level: 'RequestResponse', resources: WORKLOADS },
    ],
  });
}

/** Writes a configuration that exports every span to `endpoint`, and returns its path. */
export function writeTracingConfig(dir: string, endpoint: string): string {
  return writeJson(dir, 'tracing.json', {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'TracingConfiguration',
    endpoint,
    samplingRatePerMillion: 1_000_000,
  });
}

function writeJson(dir: string, name: string, value: object): string {
  writeFileSync(join(dir, name), JSON.stringify(value, null, 2));
  return join(dir, name);
}
