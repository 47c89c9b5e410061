import type { ConformanceMatchers } from '../cjs/matcher/index.js';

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
