import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';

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
