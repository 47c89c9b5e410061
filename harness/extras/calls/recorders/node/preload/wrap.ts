type Callable = (...args: unknown[]) => unknown;

/**
 * Replaces a function with `around`, and keeps its name, length and properties. An inherited method is looked up at
 * each call, because other libraries replace it later.
 */
export function wrap(
  target: object,
  name: string,
  around: (original: Callable, self: unknown, args: unknown[]) => unknown,
): void {
  const own = Object.getOwnPropertyDescriptor(target, name);
  const inherited = (): Callable => Reflect.get(Object.getPrototypeOf(target) as object, name) as Callable;
  const value = new Proxy(Reflect.get(target, name) as Callable, {
    apply: (original, self, args: unknown[]) => around(own === undefined ? inherited() : original, self, args),
  });
  Object.defineProperty(target, name, {
    value,
    writable: true,
    configurable: true,
    enumerable: own?.enumerable ?? false,
  });
}
