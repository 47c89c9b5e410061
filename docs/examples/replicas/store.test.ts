import 'asdrawn/jest';
import * as fc from 'fast-check';
import { Store } from './store';

test('a write follows its diagram, with any number of nodes and any order of deliveries', async () => {
  await fc.assert(
    fc.asyncProperty(fc.integer({ min: 2, max: 7 }), fc.scheduler(), async (nodes, scheduler) => {
      const events: object[] = [];
      const store = new Store(nodes, async (from, to, message) => {
        events.push({ from, to, message, kind: 'send' });
        await scheduler.schedule(Promise.resolve(), `${from} to ${to}: ${message}`);
        events.push({ from, to, message, kind: 'receive' });
      });
      await scheduler.waitFor(store.write('x'));
      await scheduler.waitIdle();
      expect(events).toConformTo('write.mmd');
    }),
  );
}, 60_000);
