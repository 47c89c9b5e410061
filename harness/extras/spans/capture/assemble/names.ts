/** Names the services of a run. docs/reference/capture.md gives the rules. */
import type { ProcessPart } from '../record/part.ts';
import type { Collector, View } from './collector.ts';
import type { Chain } from './pairing.ts';
import { scriptOfProcess, siteOf, type Script } from './scripts.ts';

/** Undefined means that the service is unknown. */
export interface Names {
  readonly callerOf: (chain: Chain) => string | undefined;
  readonly calleeOf: (chain: Chain) => string | undefined;
  /** The ends whose names are not the user's own. A caller counts only if it is a script that serves nothing. */
  readonly guessedIn: (chain: Chain) => readonly ('caller' | 'callee')[];
}

/** A server that handled requests. */
interface Server {
  readonly id: string;
  readonly process: ProcessPart;
  readonly site: ReturnType<typeof siteOf>;
  readonly startMs: number;
  /** When it last received a request. */
  endMs: number;
}

export function nameServices(chains: readonly Chain[], collector: Collector): Names {
  const views = chains.flat();
  const processes = nameProcesses(new Set(views.flatMap(({ process }) => process ?? [])));
  const serversByProcess = Map.groupBy(findServers(views, collector), ({ process }) => process);
  const drivers = findDrivers(chains, [...serversByProcess.keys()], collector);
  const serverNames = new Map(
    [...serversByProcess].flatMap(([process, servers]) => [
      ...nameServers(servers, processes.get(process), drivers.has(process)),
    ]),
  );
  const nameOfServer = ({ request }: View): string | undefined =>
    request.service ?? serverNames.get(request.server ?? '');
  const namesByPort = Map.groupBy(
    views.filter(({ request }) => request.role !== 'client'),
    ({ request }) => request.ports?.split(':')[1],
  );
  const portNames = new Map([...namesByPort].map(([port, served]) => [port, new Set(served.map(nameOfServer))]));
  // A request that missed a proxy still went to the service behind it.
  const originOf = ({ request }: View): string | undefined => /^\w+:\/\/[^/]*/.exec(request.url)?.[0];
  const proxies = views.filter(({ request }) => request.role === 'proxy');
  const proxiedNames = new Map(proxies.map((view) => [originOf(view), nameOfServer(view)]));
  return {
    callerOf([{ request, process }, ...receivers]) {
      if (request.role !== 'client' || process === undefined) return undefined;
      const cause = collector.views.get(request.cause ?? '');
      if (cause !== undefined) return nameOfServer(cause);
      const script = processes.get(process);
      // A test process gets no name, because it acts as the diagram's client, even if it is named like the service
      // under test.
      if (receivers.at(-1)?.process === process) return undefined;
      if (request.service !== undefined) return request.service;
      return script?.isTest === true || drivers.has(process) ? undefined : script?.name;
    },
    guessedIn(chain) {
      const [{ request: first, process }] = chain;
      const { request: last } = chain.at(-1) ?? chain[0];
      const isScript = first.role === 'client' && process !== undefined && !serversByProcess.has(process);
      return [
        ...(isScript && first.service === undefined ? (['caller'] as const) : []),
        ...(last.role === 'server' && last.service === undefined ? (['callee'] as const) : []),
      ];
    },
    calleeOf(chain) {
      const last = chain.at(-1) ?? chain[0];
      if (last.request.role !== 'client') return nameOfServer(last);
      const proxied = proxiedNames.get(originOf(last));
      if (proxied !== undefined) return proxied;
      // A call that never arrived still went to the service on that port.
      const port = /^\w+:\/\/(?:localhost|127\.0\.0\.1|\[::1\]):(\d+)/.exec(last.request.url)?.[1];
      const [only, other] = (port === undefined ? undefined : portNames.get(port)) ?? [];
      return other === undefined ? only : undefined;
    },
  };
}

/** Scripts that would share a name get their file's name, or their first argument. */
function nameProcesses(processes: ReadonlySet<ProcessPart>): ReadonlyMap<ProcessPart, Script> {
  const scripts = [...processes].map((process) => ({ process, ...scriptOfProcess(process) }));
  const services = scripts.filter(({ isTest }) => !isTest);
  const byName = Map.groupBy(services, ({ name }) => name);
  return new Map(
    scripts.map((script) => {
      const rivals = script.isTest ? [] : (byName.get(script.name) ?? []);
      const files = [...new Set(rivals.map(({ file }) => file))].sort();
      const isRole = rivals.some(({ file, word }) => file === script.file && word !== script.word);
      const isTaken = rivals.some(({ file, ownName }) => file !== script.file && ownName === script.ownName);
      const own = isTaken ? `${script.name}-${files.indexOf(script.file) + 1}` : script.ownName;
      // Next to another service such as provider.js, app.js is one service and does not get the package's name.
      const isApp =
        script.ownName === 'app' && services.some(({ root, file }) => root === script.root && file !== script.file);
      const name = (isRole ? script.word : undefined) ?? (files.length > 1 || isApp ? own : script.name);
      return [script.process, { ...script, name }];
    }),
  );
}

function findServers(views: readonly View[], { servers: parts }: Collector): readonly Server[] {
  const servers = new Map<string, Server>();
  for (const { request, process } of views) {
    const part = parts.get(request.server ?? '');
    if (part === undefined || process === undefined) continue;
    const { id, stack, timeMs: startMs } = part;
    const server = servers.get(id) ?? { id, process, site: siteOf(stack), startMs, endMs: 0 };
    server.endMs = Math.max(server.endMs, request.timeMs);
    servers.set(id, server);
  }
  return [...servers.values()].sort((a, b) => a.startMs - b.startMs);
}

/**
 * Finds the processes that are treated as tests: those that start a server and serve nothing, and those that host a stub.
 * The sign of a stub is that its process begins by calling another one, which it started or which calls back meanwhile.
 */
function findDrivers(
  chains: readonly Chain[],
  serving: readonly ProcessPart[],
  { processes }: Collector,
): ReadonlySet<ProcessPart> {
  const parents = serving.flatMap(({ parentPid }) => processes.get(parentPid) ?? []);
  const hostsStub = (process: ProcessPart): boolean => {
    const servedMs =
      chains.find((chain) => chain.at(-1)?.process === process && chain.at(-1)?.request.role === 'server')?.[0].request
        .timeMs ?? 0;
    return chains.some(([{ request, response, process: caller }, ...receivers]) => {
      const callee = receivers.at(-1)?.process;
      if (caller !== process || request.role !== 'client' || callee === process || request.timeMs >= servedMs)
        return false;
      return callee?.parentPid === process.pid || (response?.timeMs ?? 0) > servedMs;
    });
  };
  return new Set([...parents.filter((parent) => !serving.includes(parent)), ...serving.filter(hostsStub)]);
}

/**
 * Names the servers of one process. A service's only server has the name of its process. Other servers are named after
 * the file that created them, or after their variable if that file is a test or creates several.
 */
function nameServers(
  servers: readonly Server[],
  process: Script | undefined,
  isDriver: boolean,
): ReadonlyMap<string, string | undefined> {
  const isAlone = (group: readonly Server[]): boolean =>
    group.every((server, at) => (group[at - 1]?.endMs ?? -Infinity) < server.startMs);
  const byFile = Map.groupBy(servers, ({ site }) => site?.script.file);
  if (process?.isTest === false && !isDriver && byFile.size === 1 && isAlone(servers) && !hasSeveralVariables(servers))
    return new Map(servers.map(({ id }) => [id, process.name]));
  const preferred = Map.groupBy(servers, ({ site }) => {
    const siblings = byFile.get(site?.script.file) ?? [];
    const needsVariable =
      isDriver || site?.script.isTest === true || !isAlone(siblings) || hasSeveralVariables(siblings);
    return (needsVariable ? site?.variable : undefined) ?? site?.script.name ?? process?.name;
  });
  const names = new Map<string, string>();
  for (const [name = 'server', group] of preferred) {
    // A server that starts after another has served its last request is a restart of that service, as in `beforeEach`.
    const busyUntil: number[] = [];
    for (const { id, startMs, endMs } of group) {
      const free = busyUntil.findIndex((timeMs) => timeMs < startMs);
      const slot = free < 0 ? busyUntil.length : free;
      busyUntil[slot] = endMs;
      names.set(id, slot === 0 ? name : `${name}-${slot + 1}`);
    }
  }
  return names;
}

const hasSeveralVariables = (servers: readonly Server[]): boolean =>
  new Set(servers.flatMap(({ site }) => site?.variable ?? [])).size > 1;
