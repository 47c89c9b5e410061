import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Agent } from 'node:https';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startReceiver } from '../../../../harness/extras/spans/receiver/index.ts';
import { httpTransport } from '../../../../reference-impl/client/http-exchange.ts';
import {
  ApiClient,
  type Environment,
  NAMESPACES,
  NODES,
  systemClock,
} from '../../../../reference-impl/client/index.ts';
import { Kubelet } from '../../../../reference-impl/kubelet/index.ts';
import { podAddresses } from '../../../../reference-impl/nodes.ts';
import { Daemon, freePorts, startEtcd } from '../../../../reference-impl/testing/index.ts';
import { ProcessRuntime } from '../../../../reference-impl/runtime/index.ts';
import { createRecorder } from '../../../../reference-impl/tracing/index.ts';
import { addToken, writeAuditPolicy, writeCertificate, writeKubeconfig, writeTracingConfig } from './files.ts';

/** The programs that must be on PATH. */
export const PROGRAMS: readonly string[] = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'openssl',
];

const NODE_NAMES = ['node-1', 'node-2', 'node-3'];
/** As in the simulation, so that the same scenarios fill a node. */
const CAPACITY = { cpu: '64', memory: '256Gi' };
const START_MS = 180_000;
const CONTROLLERS = 'deployment,replicaset,garbagecollector,namespace,nodelifecycle,serviceaccount';
/** By default the API server exports spans every 5 s, and drops them when more than 2,048 are waiting. */
const EXPORT_SETTINGS = { OTEL_BSP_SCHEDULE_DELAY: '200', OTEL_BSP_MAX_QUEUE_SIZE: '100000' };

/** Where the control plane records its requests. Both files are replaced. */
export interface Recordings {
  readonly auditLog: string;
  readonly spans: string;
}

/** Real Kubernetes on loopback: etcd, API server, controller manager and scheduler. The nodes run the reference kubelet. */
export class ControlPlane {
  readonly #dir = mkdtempSync(join(tmpdir(), 'asdrawn-kubernetes-'));
  readonly #cleanups: (() => Promise<unknown>)[] = [() => rm(this.#dir, { recursive: true, force: true })];
  #url = '';
  #isReady = false;

  /** Resolves to the path of an administrator's kubeconfig when pods can be scheduled. Call `stop` even if it rejects. */
  async start(recordings: Recordings, signal: AbortSignal): Promise<string> {
    const dir = this.#dir;
    this.#url = `https://127.0.0.1:${(await freePorts(1)).join()}`;
    writeCertificate(dir, 'server', '/CN=loopback');
    writeCertificate(dir, 'admin', '/CN=admin/O=system:masters');
    // The API server reads the tokens once, at start-up.
    const probe = new ApiClient(this.#environmentOf('probe', 'system:masters'), { userAgent: 'probe' });
    const nodes = new Map(NODE_NAMES.map((name) => [name, this.#environmentOf(`system:node:${name}`, 'system:nodes')]));
    const managerFlags = this.#componentFlags('kube-controller-manager');
    const schedulerFlags = this.#componentFlags('kube-scheduler');
    const waitFor = async (daemon: Daemon, isReady: () => Promise<boolean>): Promise<void> => {
      await daemon.ready(() => signal.aborted || isReady(), START_MS);
      signal.throwIfAborted();
    };

    const apiServer = await this.#startApiServer(recordings);
    await waitFor(apiServer, async () => (await probe.list(NAMESPACES)).list.items.length > 0);
    const manager = this.#run('kube-controller-manager', [
      ...managerFlags,
      '--use-service-account-credentials',
      `--controllers=${CONTROLLERS}`,
    ]);
    const nextPodIp = podAddresses();
    for (const [name, environment] of nodes) await this.#startKubelet(name, environment, nextPodIp);
    // A new node is tainted until the controller manager has seen that it is ready.
    await waitFor(manager, async () =>
      (await probe.list(NODES)).list.items.every(({ spec }) => (spec?.taints ?? []).length === 0),
    );
    // Started last, when its permissions exist: it would otherwise back off for seconds.
    this.#run('kube-scheduler', schedulerFlags);
    this.#isReady = true;
    return writeKubeconfig(dir, 'admin', this.#url, { 'client-certificate': 'admin.crt', 'client-key': 'admin.key' });
  }

  /** Stops every process and deletes the cluster's data and credentials. The recordings stay. */
  async stop(): Promise<void> {
    for (const cleanup of this.#cleanups.splice(0).reverse()) await cleanup();
  }

  async #startApiServer({ auditLog, spans }: Recordings): Promise<Daemon> {
    for (const file of [auditLog, spans]) writeFileSync(file, '');
    const receiver = await startReceiver({
      onSpans: (_, document) => {
        if (this.#isReady) appendFileSync(spans, `${JSON.stringify(document)}\n`);
      },
    });
    this.#cleanups.push(receiver.close);
    const etcd = await startEtcd();
    this.#cleanups.push(() => etcd.stop());
    return this.#run('kube-apiserver', [
      `--etcd-servers=http://${etcd.address}`,
      '--bind-address=127.0.0.1',
      `--secure-port=${new URL(this.#url).port}`,
      // The API server accepts a loopback address to advertise only if the endpoint reconciler is off.
      '--advertise-address=127.0.0.1',
      '--endpoint-reconciler-type=none',
      '--service-cluster-ip-range=10.96.0.0/24',
      '--cert-dir=.',
      '--tls-cert-file=server.crt',
      '--tls-private-key-file=server.key',
      '--client-ca-file=admin.crt',
      '--token-auth-file=tokens.csv',
      '--authorization-mode=Node,RBAC',
      `--service-account-issuer=${this.#url}`,
      '--service-account-key-file=server.crt',
      '--service-account-signing-key-file=server.key',
      `--audit-policy-file=${writeAuditPolicy(this.#dir)}`,
      `--audit-log-path=${resolve(auditLog)}`,
      '--audit-log-maxsize=10000',
      `--tracing-config-file=${writeTracingConfig(this.#dir, new URL(receiver.url).host)}`,
    ]);
  }

  async #startKubelet(node: string, environment: Environment, nextPodIp: () => string): Promise<void> {
    const runtime = new ProcessRuntime();
    const kubelet = new Kubelet({ environment, node, runtime, nextPodIp, capacity: CAPACITY, mutants: new Set() });
    this.#cleanups.push(() => Promise.all([runtime.close(), kubelet.stop()]));
    await kubelet.start();
  }

  #run(program: string, args: readonly string[]): Daemon {
    const daemon = new Daemon(program, args, this.#dir, EXPORT_SETTINGS);
    this.#cleanups.push(() => daemon.stop());
    return daemon;
  }

  #componentFlags(program: string): readonly string[] {
    const kubeconfig = writeKubeconfig(this.#dir, program, this.#url, {
      token: addToken(this.#dir, `system:${program}`),
    });
    return [`--kubeconfig=${kubeconfig}`, '--bind-address=127.0.0.1', '--secure-port=0', '--leader-elect=false'];
  }

  /** Lets a reference component call the API server over TLS, as this user. */
  #environmentOf(user: string, group: string): Environment {
    const authorization = `Bearer ${addToken(this.#dir, user, group)}`;
    const agent = new Agent({ keepAlive: true, ca: readFileSync(join(this.#dir, 'server.crt')) });
    return {
      apiUrl: this.#url,
      recorder: createRecorder({ eventsMax: 1000 }),
      clock: systemClock,
      transport: (request) => httpTransport({ ...request, agent, headers: { ...request.headers, authorization } }),
      report: (component, problem) => {
        // Do not print this error, which is expected: the node authorizer may learn of a pod's binding later than the
        // kubelet does, and the kubelet then retries.
        if (!problem.includes('no relationship found')) process.stderr.write(`${component}: ${problem}\n`);
      },
    };
  }
}
