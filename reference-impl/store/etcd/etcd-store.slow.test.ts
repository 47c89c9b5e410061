import { describe, expect, test } from '@jest/globals';
import { findProgram, freePorts, startEtcd, waitUntil } from '../../testing/index.ts';
import { storeContract } from '../testing/contract-suite.ts';
import { openEtcdStore, prefixRange } from '../index.ts';

const withEtcd = findProgram('etcd') === undefined ? describe.skip : describe;

withEtcd('with etcd on PATH', () => {
  // The suite expects revision 1, so each test gets a new server.
  storeContract('a real etcd', async () => {
    const etcd = await startEtcd();
    return { store: await openEtcdStore(etcd.address), release: () => etcd.stop() };
  });

  test('a watch continues after etcd restarts, without a gap or a repeat', async () => {
    const etcd = await startEtcd();
    const store = await openEtcdStore(etcd.address);
    try {
      const revisions: unknown[] = [];
      store.watch(prefixRange('/'), (message) => revisions.push(message.kind === 'events' && message.revision));
      await store.txn({ success: [{ kind: 'put', key: '/a', value: 'ü 🚀' }] });
      await etcd.restart();
      await store.txn({ success: [{ kind: 'put', key: '/b', value: '' }] });
      await store.txn({ success: [{ kind: 'delete', key: '/b' }] });
      await waitUntil(() => revisions.length >= 3, 20_000);
      expect(revisions).toEqual([2, 3, 4]);
      expect((await store.range({ key: '/a' })).kvs).toMatchObject([{ value: 'ü 🚀' }]);
    } finally {
      await store.close();
      await etcd.stop();
    }
  });
});

test('an etcd that does not respond is reported with its address', async () => {
  const address = `127.0.0.1:${(await freePorts(1)).join()}`;
  await expect(openEtcdStore(address, { timeoutMs: 100 })).rejects.toMatchObject({
    code: 'unavailable',
    message: expect.stringContaining(address),
  });
});
