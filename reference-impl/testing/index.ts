export { Daemon, findProgram, freePorts, waitUntil } from './daemon.ts';
export { startDockerEngine, type DockerEngine } from './docker-engine.ts';
export { startEtcd } from './etcd.ts';
