const { toConformTo } = require('../cjs/matcher/index.js');

// Jest provides this module itself, also with `injectGlobals: false`.
require('@jest/globals').expect.extend({ toConformTo });
