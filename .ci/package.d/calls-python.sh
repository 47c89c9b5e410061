#!/usr/bin/env bash
# The installed Python recorder: the guide's commands (unittest and no runner), pytest, and the recorder's own tests.
# PYTHON may name the interpreter to test.
set -euo pipefail
package=$(dirname "$(node -p "require.resolve('asdrawn/package.json')")")
"${PYTHON:-python3}" -m venv --without-pip venv
"${PYTHON:-python3}" -m pip --python venv/bin/python install -q --disable-pip-version-check --no-compile \
  -r "$root/harness/extras/calls/recorders/python/tests/requirements.txt"
export PATH=$PWD/venv/bin:$PATH
unset PYTHONDONTWRITEBYTECODE

cp -r "$root/harness/extras/calls/recorders/python/tests" recorder-tests
ASDRAWN_PYTHON_RECORDER=$package/dist/python pytest -q -n 2 -p no:asyncio recorder-tests

mkdir node_modules
ln -s "$package" node_modules/asdrawn
(cd "$root" && node --input-type=module -e "
  import('./harness/testing/cli/command-blocks.ts').then((it) => console.log(it.scriptOf(it.guideBlocksOf('calls'))))") >guide.sh
grep -q BUG= guide.sh
bash guide.sh

cd lending
check() { asdrawn check docs/ --calls -- "$@"; }
# This command also replaces PYTHONPATH, as Makefiles do.
check sh -c 'PYTHONPATH=. coverage run --branch --data-file=recorded -m pytest' | grep 'conforms .* checked 5'
PYTHONPATH=. coverage run --branch --data-file=plain -m pytest
diff <(coverage report -m --data-file=plain) <(coverage report -m --data-file=recorded)

# violates TEXT COMMAND...
violates() {
  local code=0
  BUG=early-receipt check "${@:2}" >report || code=$?
  test "$code" -eq 1
  grep -F 'docs/borrow.md:17' report
  grep -F "$1" report
}
violates 'test_lending.py::LoanServiceTest::test_lends_a_book' pytest
violates 'lending/service.py:19' python3 -m lending m1 Emma

if find "$package/" -name __pycache__ | grep .; then exit 1; fi
