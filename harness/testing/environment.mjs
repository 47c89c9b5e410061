import { setFlagsFromString } from 'node:v8';
import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';

// Jest loads the code anew for each test file, so most of what V8 optimizes is discarded before it pays off.
// Raise the threshold for optimizing. Later Node versions do not have this flag.
if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1500000');

const BUILT_INS =
  'Array, BigInt, Boolean, Float64Array, Int32Array, JSON, Map, Math, Number, Object, RegExp, Set, String, Symbol, Uint8Array, Uint16Array, Uint32Array, WeakMap';

/**
 * Jest's Node environment with fast access to built-ins. In a vm context, every read of a global such as `Math` goes
 * through a native interceptor, which slows the checker's inner loops. Lexical bindings avoid it.
 * Jest requires the default export.
 */
export default class FastEnvironment extends TestEnvironment {
  /** @returns {Promise<void>} */
  async setup() {
    await super.setup();
    const context = this.getVmContext();
    if (context !== null) runInContext(`const { ${BUILT_INS} } = globalThis;`, context);
  }
}
