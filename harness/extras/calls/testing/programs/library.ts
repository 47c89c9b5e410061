/** The third-party package of a generated program: a database client, a bus and a router. */
import type { Code } from './scope.ts';

export const LIBRARY_FILES = { node: 'node_modules/relay/index.js', python: 'site-packages/relay.py' } as const;
export const LIBRARY_IMPORT: Code = {
  node: ["import { db, bus, router } from 'relay';"],
  python: ['from relay import db, bus, router'],
};

/** The database has a method for each of these writes. */
export function libraryOf(writes: readonly string[]): Code {
  const plain = writes.filter((name) => !['insert', 'publish'].includes(name));
  return {
    node: [
      'export const db = {',
      plain.map((name) => `async ${name}() {},`),
      ['async insert(o) { await this.hook(o); },', 'async transaction(block) { await block(); },'],
      '};',
      'export const bus = { async publish(o) { await this.subscriber(o); } };',
      'export const router = { async serve(o) { await this.middleware({ next: () => this.handler(o) }); } };',
    ],
    python: [
      'from contextlib import asynccontextmanager',
      'from types import SimpleNamespace',
      'class Db:',
      plain.map((name) => `async def ${name}(self, o): pass`),
      ['async def insert(self, o): await self.hook(o)', '@asynccontextmanager', 'async def transaction(self): yield'],
      'class Bus:',
      ['async def publish(self, o): await self.subscriber(o)'],
      'class Router:',
      ['async def serve(self, o): await self.middleware(SimpleNamespace(next=lambda: self.handler(o)))'],
      'db, bus, router = Db(), Bus(), Router()',
    ],
  };
}
