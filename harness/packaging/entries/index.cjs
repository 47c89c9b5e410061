const { loadLibrary } = require('./bundle.cjs');

module.exports = loadLibrary();
