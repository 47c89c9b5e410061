import type { ConformanceMatchers } from './matchers.cjs';

declare global {
  namespace jest {
    interface Matchers<R> {
      toConformTo: ConformanceMatchers<R>['toConformTo'];
    }
  }
}

declare module 'expect' {
  interface Matchers<R> {
    toConformTo: ConformanceMatchers<R>['toConformTo'];
  }
}
