import { afterAll, beforeAll } from '@jest/globals';

/** The nodes of `docs/examples/nodes` log their messages during the tests of this file or block. */
export function useExampleLogs(): void {
  beforeAll(() => {
    process.env['LOG'] = '1';
  });
  afterAll(() => {
    delete process.env['LOG'];
  });
}
