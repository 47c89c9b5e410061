/** Classifies the project's objects and functions without running their getters or proxy traps. */
import { types } from 'node:util';
import { RUNTIME } from '../rewritten.ts';

const { toString } = Function.prototype as { toString: (this: unknown) => string };
const BODY_ID = new RegExp(`${RUNTIME}\\.enter\\(${RUNTIME}\\.([^,]+)`);
const NO_CLASSES: readonly string[] = [];

/** What is known about a function that a call site calls. */
export interface Callee {
  /** A mock of a test library, or a function that test code defines. */
  readonly isMock: boolean;
  /** A function of the engine or of an addon. Bound functions and proxies do not count. */
  readonly isNative: boolean;
  readonly isBound: boolean;
  /** It has the language's `bind`, and is no proxy, whose properties that would read. */
  readonly isBindable: boolean;
  /** The ID of the first recorded body in its text. */
  readonly bodyId: string | undefined;
}

const classLists = new WeakMap<object, readonly string[]>();
const callees = new WeakMap<object, Callee>();
const testTexts = new Map<string, string>();
const fakeTexts = new Map<string, boolean>();

export const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null);

export const ownValue = (target: object, key: string): unknown => Object.getOwnPropertyDescriptor(target, key)?.value;

/** An object's own or inherited method. Prisma's queries are proxies, so this has to go through two of their traps. */
export function methodOf(value: unknown, key: string): object | undefined {
  try {
    for (let holder = value; isObject(holder); holder = Object.getPrototypeOf(holder)) {
      const method = ownValue(holder, key);
      if (method !== undefined) return typeof method === 'function' ? method : undefined;
    }
  } catch {
    // The proxy is revoked, or its trap throws.
  }
  return undefined;
}

/** The names of an object's class and its base classes, without `Object`. A class stands for its instances. */
export function classesOf(value: unknown): readonly string[] {
  if (!isObject(value) || types.isProxy(value)) return NO_CLASSES;
  const prototype: unknown = typeof value === 'function' ? ownValue(value, 'prototype') : Object.getPrototypeOf(value);
  if (!isObject(prototype) || types.isProxy(prototype)) return NO_CLASSES;
  let names = classLists.get(prototype);
  if (names === undefined) {
    const constructor = ownValue(prototype, 'constructor');
    const name = isObject(constructor) ? ownValue(constructor, 'name') : undefined;
    const isNamed = typeof name === 'string' && !/^(?:|Object|mockConstructor|Mock)$/.test(name);
    names = isNamed ? [name, ...classesOf(prototype)] : classesOf(prototype);
    classLists.set(prototype, names);
  }
  return names;
}

/** The class name of a thrown value. */
export const errorName = (error: unknown): string => classesOf(error)[0] ?? 'Error';

/** Whether a value is a string, a collection or another object of the language itself. */
export function isBuiltIn(value: unknown): boolean {
  const base = classesOf(value).at(-1);
  return typeof value === 'function' || base === undefined || base === 'TypedArray' || base in globalThis;
}

/** Remembers the compiled text of test code. A function whose text is part of it is a hand-written fake. */
export function addTestText(path: string, text: string): void {
  if (testTexts.get(path) === text) return;
  testTexts.set(path, text);
  fakeTexts.clear();
}

export function describeCallee(callee: object): Callee {
  let known = callees.get(callee);
  if (known === undefined) {
    const text = toString.call(callee);
    const isNative = /^function \w+\(\) \{ \[native code/.test(text);
    const isBound = text === 'function () { [native code] }';
    const isBindable =
      !types.isProxy(callee) && 'bind' in callee && !Object.hasOwn(callee, 'bind') && !text.startsWith('class');
    known = {
      isNative,
      isBound,
      isBindable,
      isMock: isLibraryMock(callee) || isFake(text),
      bodyId: BODY_ID.exec(text)?.[1],
    };
    callees.set(callee, known);
  }
  return known;
}

/** An adapter is a mock, or leads to a recorded body, if the function behind it does. */
export function describeAs(adapter: unknown, original: unknown): void {
  if (typeof adapter !== 'function' || typeof original !== 'function') return;
  const { isMock, bodyId } = describeCallee(original);
  callees.set(adapter, { ...describeCallee(adapter), isMock, bodyId });
}

function isLibraryMock(callee: object): boolean {
  const isMarked = (mark: string): boolean => ownValue(callee, mark) === true;
  if (!types.isProxy(callee)) return isMarked('_isMockFunction') || isMarked('isSinonProxy');
  // The mocks of node:test are proxies, so this one question has to go through a trap.
  try {
    return classesOf(Reflect.get(callee, 'mock'))[0] === 'MockFunctionContext' || isMarked('_isMockFunction');
  } catch {
    return false;
  }
}

function isFake(text: string): boolean {
  if (text.includes(RUNTIME) || text.includes('[native code]')) return false;
  let isFound = fakeTexts.get(text);
  if (isFound === undefined) {
    isFound = [...testTexts].some(
      ([path, testText]) => testText.includes(text) || (path.endsWith('ts') && withTypes(text).test(testText)),
    );
    fakeTexts.set(text, isFound);
  }
  return isFound;
}

/** Matches the start of a function's text in its TypeScript source. Node replaces types with spaces. */
function withTypes(text: string): RegExp {
  return new RegExp(
    text
      .slice(0, 300)
      .replace(/[^\w\s]/g, '\\$&')
      .replace(/\s/g, '[^]'),
  );
}
