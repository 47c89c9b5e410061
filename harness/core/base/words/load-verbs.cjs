// compromise takes longer to load than most checks take, and a check is synchronous. So this file is CommonJS.
exports.loadVerbs = () => {
  const library = require('compromise/two');
  // The bundle has the library's ES module, and Node gives its CommonJS build.
  return (library.default ?? library).world();
};
