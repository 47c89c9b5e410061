/** Starts the servers of the real clients on loopback. Each function returns the variables that name its server. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runOrThrow, start } from '../stacks/processes.ts';
import { freePort, waitUntilReady } from '../stacks/servers.ts';

const KAFKA_POM = `<project><modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>broker</artifactId>
<version>1</version><dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId>
<version>4.2.2</version></dependency></dependencies></project>`;

const connects = (port: string): string[] => [
  process.execPath,
  '-e',
  `net.connect(${port}, '127.0.0.1', () => process.exit())`,
];

export async function startMongo(folder: string): Promise<NodeJS.ProcessEnv> {
  const [port, data] = [await freePort(), mkdtempSync(join(folder, 'mongodb-'))];
  const server = start(['mongod', '--bind_ip=127.0.0.1', `--port=${port}`, `--dbpath=${data}`, '--nounixsocket']);
  await waitUntilReady(server, connects(port));
  return { MONGODB_URL: `mongodb://127.0.0.1:${port}/test` };
}

export async function startRabbit(folder: string): Promise<NodeJS.ProcessEnv> {
  const [port, mapperPort, home] = [await freePort(), await freePort(), mkdtempSync(join(folder, 'rabbitmq-'))];
  const config = join(home, 'rabbitmq.conf');
  writeFileSync(config, `listeners.tcp.1 = 127.0.0.1:${port}\n`);
  const env = {
    ...process.env,
    HOME: home,
    ERL_EPMD_PORT: mapperPort,
    ERL_EPMD_ADDRESS: '127.0.0.1',
    RABBITMQ_NODENAME: 'test@localhost',
    RABBITMQ_DIST_PORT: await freePort(),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-kernel inet_dist_use_interface {127,0,0,1}',
    RABBITMQ_CONFIG_FILE: config,
    RABBITMQ_ENABLED_PLUGINS_FILE: join(home, 'plugins'),
    RABBITMQ_MNESIA_BASE: home,
    RABBITMQ_LOG_BASE: home,
  };
  // Start epmd ourselves. Erlang would otherwise start it as a daemon that is never stopped.
  await waitUntilReady(start(['epmd'], { env }), connects(mapperPort));
  await waitUntilReady(start(['rabbitmq-server'], { env, cwd: home }), connects(port));
  return { AMQP_URL: `amqp://127.0.0.1:${port}` };
}

export async function startKafka(folder: string): Promise<NodeJS.ProcessEnv> {
  const [port, controller, cwd] = [await freePort(), await freePort(), mkdtempSync(join(folder, 'kafka-'))];
  const settings = [
    'node.id=1',
    'process.roles=broker,controller',
    `listeners=PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controller}`,
    `controller.quorum.voters=1@127.0.0.1:${controller}`,
    'controller.listener.names=CONTROLLER',
    'log.dirs=data',
    'offsets.topic.replication.factor=1',
    'offsets.topic.num.partitions=1',
    'group.initial.rebalance.delay.ms=0',
  ];
  writeFileSync(join(cwd, 'kafka.properties'), settings.join('\n'));
  writeFileSync(join(cwd, 'pom.xml'), KAFKA_POM);
  await runOrThrow(['mvn', '-q', 'dependency:build-classpath', '-Dmdep.outputFile=classpath'], { cwd });
  const java = ['java', '-XX:TieredStopAtLevel=1', '-cp', readFileSync(join(cwd, 'classpath'), 'utf8')];
  await runOrThrow([...java, 'kafka.tools.StorageTool', 'format', '-t', 'test', '-c', 'kafka.properties'], { cwd });
  await waitUntilReady(start([...java, 'kafka.Kafka', 'kafka.properties'], { cwd }), connects(port));
  return { KAFKA_BROKER: `127.0.0.1:${port}` };
}
