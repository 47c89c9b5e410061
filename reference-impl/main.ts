import { openBackends } from './backends.ts';
import { type Cluster, startCluster } from './cluster.ts';
import { type CommandLine, parseCommandLine, USAGE } from './options.ts';

async function main(): Promise<number> {
  let options: CommandLine;
  try {
    options = parseCommandLine(process.argv.slice(2));
  } catch (error) {
    process.stderr.write(`${messageOf(error)}\n\n${USAGE}\n`);
    return 2;
  }
  if (options.isHelp) {
    process.stdout.write(`${USAGE}\n`);
    return 0;
  }
  const stopped = signalled();
  try {
    const cluster = await startCluster({ ...options.cluster, ...(await openBackends(options.backends)), report });
    process.stdout.write(greeting(cluster));
    await stopped;
    await cluster.stop();
    return 0;
  } catch (error) {
    const hint = messageOf(error).includes('EADDRINUSE') ? 'hint: choose another --port or --trace-port\n' : '';
    process.stderr.write(`${messageOf(error)}\n${hint}`);
    return 2;
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Resolves at the first SIGINT or SIGTERM. A second one exits immediately. */
function signalled(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) {
      process.once(signal, () => {
        resolve();
        process.once(signal, () => process.exit(130));
      });
    }
  });
}

function report(component: string, problem: string): void {
  process.stderr.write(`${component}: ${problem}\n`);
}

function greeting({ apiUrl, traceUrl }: Cluster): string {
  const pod = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'main', image: 'pause' }] },
  });
  return [
    `API    ${apiUrl}`,
    `trace  ${traceUrl}/trace`,
    '',
    'Try:',
    `  curl -s ${apiUrl}/api/v1/namespaces/default/pods -H 'content-type: application/json' -d '${pod}'`,
    `  curl -s ${apiUrl}/api/v1/namespaces/default/pods`,
    `  kubectl --kubeconfig /dev/null --server ${apiUrl} get pods -o wide`,
    `  curl -s ${traceUrl}/trace`,
    '',
  ].join('\n');
}

// The cluster keeps running if its output is closed (`| head`) or the disk is full.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
process.exitCode = await main();
