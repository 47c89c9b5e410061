// Injects each kind of fault into real Node clients, with real servers. Usage: npm run test:clients -- [CLIENT...]
import { chmodSync, copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { tryEveryFault } from '../../../harness/extras/spans/testing/fault-trial.ts';
import { runOrThrow, stopAll } from '../stacks/processes.ts';
import { installPrograms, startPostgres, startRedis } from '../stacks/servers.ts';
import { ROOT } from '../stacks/stacks.ts';
import { startKafka, startMongo, startRabbit } from './servers.ts';

const FAILED = ['ECONNRESET, 0 effects', 'ECONNRESET, 1 effects'] as const;

/** For each client, the expected results of `refuse`, `lose-reply` and `unavailable`. */
const GROUPS = [
  {
    clients: {
      fetch: ['ECONNREFUSED, 0 effects', 'ECONNRESET, 1 effects', '503, 0 effects'],
      grpc: ['14, 0 effects', '14, 1 effects', '14, 0 effects'],
    },
  },
  {
    servers: ['postgres'],
    start: startPostgres,
    clients: { pg: [...FAILED, '42601, 0 effects'], 'pg-prepared': [...FAILED, '42601, 0 effects'] },
  },
  {
    servers: ['redis-server'],
    start: startRedis,
    clients: {
      // ioredis resends unanswered commands after it reconnects.
      ioredis: ['ok, 1 effects, absorbed', 'ok, 2 effects, absorbed', 'ERR unknown command'],
      redis: [...FAILED, 'ERR unknown command'],
    },
  },
  { servers: ['mongod'], start: startMongo, clients: { mongodb: [...FAILED, '59, 0 effects'] } },
  {
    servers: ['rabbitmq-server'],
    start: startRabbit,
    clients: {
      amqplib: ['impossible', 'impossible', 'impossible'],
      'amqplib-confirm': ['channel closed, 0 effects', 'channel closed, 1 effects', 'impossible'],
    },
  },
  {
    toolchain: ['java', 'mvn'],
    start: startKafka,
    clients: { kafkajs: ['ok, 1 effects, absorbed', 'ok, 2 effects, absorbed', 'impossible'] },
  },
] as const;

const wanted = process.argv.slice(2);
const project = mkdtempSync(join(tmpdir(), 'asdrawn-clients-'));
chmodSync(project, 0o711); // PostgreSQL may run as another user.
const counts = { passed: 0, failed: 0 };
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void stopAll());

try {
  copyFileSync(join(import.meta.dirname, 'dependencies.json'), join(project, 'package.json'));
  copyFileSync(join(import.meta.dirname, 'clients.cjs'), join(project, 'clients.cjs'));
  copyFileSync(join(ROOT, 'harness/extras/spans/inject/testdata/requests.cjs'), join(project, 'requests.cjs'));
  await runOrThrow(['npm', 'install', '--prefer-offline', '--ignore-scripts', '--no-audit'], { cwd: project });
  for (const group of GROUPS) await testGroup(group);
} catch (error) {
  counts.failed++;
  console.log(`FAILED: ${error instanceof Error ? error.message : String(error)}`);
}
await stopAll();
rmSync(project, { recursive: true, force: true });
console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 || counts.passed === 0 ? 1 : 0;

async function testGroup(group: (typeof GROUPS)[number]): Promise<void> {
  const clients = Object.entries<readonly string[]>(group.clients).filter(
    ([name]) => wanted.length === 0 || wanted.includes(name),
  );
  const [name] = clients[0] ?? [];
  if (name === undefined) return;
  await installPrograms({ name, toolchain: [], servers: [], ...group }, project);
  const variables = {
    ...('start' in group && (await group.start(project))),
    CLIENTS: clients.map(([one]) => one).join(),
  };
  const trial = await tryEveryFault([join(project, 'requests.cjs'), join(project, 'clients.cjs')], variables);
  for (const [client, [refused, lost, unavailable]] of clients) {
    // Without publisher confirms, amqplib ends its span before it writes the message, so the delay is not in the span.
    const delay = client === 'amqplib' ? 'ok, 1 effects, not in the span' : 'ok, 1 effects';
    for (const [kind, expected = ''] of Object.entries({ delay, refuse: refused, 'lose-reply': lost, unavailable })) {
      const line = trial.alone.find((one) => one.startsWith(`${client} ${kind}: `)) ?? `${client} ${kind}: not planned`;
      const actual = line
        .slice(line.indexOf(': ') + 2)
        .replace(', touched others', '')
        .replace(/^(ERR unknown command).*, 0 effects$/u, '$1');
      report(actual === expected, actual === expected ? line : `${line}; expected ${expected}`);
    }
  }
  for (const line of trial.together) console.log(`  with concurrent requests, ${line}`);
  for (const line of trial.slow) console.log(`  slow, but not listed as touched: ${line}`);
  report(trial.unreported.length === 0, `requests that were harmed silently: ${trial.unreported.join('; ') || 'none'}`);
}

function report(hasPassed: boolean, line: string): void {
  counts[hasPassed ? 'passed' : 'failed']++;
  console.log(hasPassed ? line : `FAILED: ${line}`);
}
