const { toConformTo } = require('./matchers.cjs');

// Jest provides this module itself, also with `injectGlobals: false`.
require('@jest/globals').expect.extend({ toConformTo });
