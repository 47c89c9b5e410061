/** Observes the methods of Node's objects without changing what they do. */

type Method<T> = (this: T, ...args: unknown[]) => unknown;

/** Replaces a method by `around`, which must call `proceed` once and return its result. */
export function wrap<T extends object>(
  target: T,
  name: string,
  around: (self: T, args: readonly unknown[], proceed: () => unknown) => unknown,
): void {
  const own = Object.getOwnPropertyDescriptor(target, name);
  // An inherited method is looked up at each call, because other libraries replace it later.
  const holder = own === undefined ? (Object.getPrototypeOf(target) as object) : { [name]: own.value as unknown };
  const value: Method<T> = function (...args) {
    return around(this, args, () => Reflect.apply(Reflect.get(holder, name) as Method<T>, this, args));
  };
  Object.defineProperty(value, 'name', { value: name });
  Object.defineProperty(target, name, {
    value,
    writable: true,
    configurable: true,
    enumerable: own?.enumerable ?? false,
  });
}

/** Calls `observe` before each call of a method. */
export function before<T extends object>(
  target: T,
  name: string,
  observe: (self: T, args: readonly unknown[]) => void,
): void {
  wrap(target, name, (self, args, proceed) => {
    safely(() => {
      observe(self, args);
    });
    return proceed();
  });
}

/** Calls `observe` after each call of a method that does not throw. */
export function after<T extends object>(
  target: T,
  name: string,
  observe: (self: T, args: readonly unknown[], result: unknown) => void,
): void {
  wrap(target, name, (self, args, proceed) => {
    const result = proceed();
    safely(() => {
      observe(self, args, result);
    });
    return result;
  });
}

/**
 * Runs `observe` and ignores its errors. Tests pass mocks that lack parts of Node's API, which must not break the
 * application.
 */
export function safely<T>(observe: () => T): T | undefined {
  try {
    return observe();
  } catch {
    return undefined;
  }
}
