// Copies the Python recorder into the package.
import { cp, rm } from 'node:fs/promises';

await rm('dist/python', { recursive: true, force: true });
await cp('harness/extras/calls/recorders/python/recorder', 'dist/python', {
  recursive: true,
  filter: (path) => !path.endsWith('__pycache__'),
});
