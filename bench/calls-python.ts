// The cost of --calls in Python, as whole processes: two pytest suites, and the memory for a million calls.
// Usage: npm run build && npx tsx bench/calls-python.ts [REPEATS [mocked|web|million|appmap]...]
// It installs its packages into a temporary folder.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';

const REPEATS = Number(process.argv[2] ?? 5);
const PARTS = process.argv.length > 3 ? process.argv.slice(3) : ['mocked', 'web', 'million', 'appmap'];
const CHECK = [process.execPath, resolve('dist/asdrawn.js'), 'check', 'docs', '--calls', '--'];

const SET_UP = `
import sqlite3
from unittest.mock import Mock
from lending.desk import Desk
from lending.repository import LoanRepository
from lending.service import LoanService
`;
const FILES = {
  'test_mocked.py': `${SET_UP}
import pytest
@pytest.mark.parametrize("number", range(2000))
def test_scan(number):
    loans = Mock(**{"count_open.return_value": number % 4})
    assert Desk(LoanService(loans, Mock())).scan("m1", "Emma")
`,
  'test_web.py': `${SET_UP}
import flask, pytest
@pytest.fixture
def client():
    desk = Desk(LoanService(LoanRepository(sqlite3.connect(":memory:")), Mock()))
    site = flask.Flask("lending")
    site.post("/loans/<member>/<book>")(lambda member, book: desk.scan(member, book))
    return site.test_client()
@pytest.mark.parametrize("number", range(1000))
def test_scan(client, number):
    for book in "abcd":
        assert client.post(f"/loans/m1/{book}").status_code == 200
`,
  // Each scan is five calls.
  'test_million.py': `${SET_UP}
import resource
class Fake:
    count_open = add = send_receipt = lambda *_: 0
desk = Desk(LoanService(Fake(), Fake()))
for _ in range(200_000):
    desk.scan("m1", "Emma")
open("python-peak", "w").write(str(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss))
`,
  // Runs a command, and writes its seconds, its CPU seconds and the peak memory of its largest process.
  'tests/measure.py': `
import json, resource, subprocess, sys, time
start = time.perf_counter()
subprocess.run(sys.argv[2:], check=True)
usage = resource.getrusage(resource.RUSAGE_CHILDREN)
json.dump([time.perf_counter() - start, usage.ru_utime + usage.ru_stime, usage.ru_maxrss], open(sys.argv[1], "w"))
`,
  'appmap.yml': 'name: lending\npackages:\n  - path: lending\n',
};

type Cost = readonly [seconds: number, cpuSeconds: number, peakKb: number];

const cwd = mkdtempSync(join(tmpdir(), 'calls-python-'));
const env = {
  ...process.env,
  PATH: [join(cwd, '.venv/bin'), process.env['PATH']].join(delimiter),
  PYTHONDONTWRITEBYTECODE: '',
  APPMAP_TELEMETRY_DISABLED: 'true',
};
const measured = (file: string, command: readonly string[]) => ['python', 'tests/measure.py', file, ...command];
const readCost = (file: string) => JSON.parse(readFileSync(join(cwd, file), 'utf8')) as Cost;
const median = (values: readonly number[]) => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

function measure(command: readonly string[]): Cost {
  const [program = '', ...args] = measured('outer.json', command);
  execFileSync(program, args, { cwd, env, stdio: 'pipe', maxBuffer: 1 << 28 });
  return readCost('outer.json');
}

function install(folder: string, ...packages: string[]): boolean {
  execFileSync('python3', ['-m', 'venv', folder], { cwd });
  const pip = join(cwd, folder, 'bin/pip');
  return spawnSync(pip, ['install', '-q', 'pytest==9.2.0', 'Flask==3.1.3', ...packages], { cwd }).status === 0;
}

/** Runs the variants in turn, so that each ratio compares runs under the same load. */
function compare(suite: string, hasAppMap: boolean): void {
  const pytest = ['pytest', '-q', '-p', 'no:cacheprovider', suite];
  measure(pytest);
  const rounds = Array.from({ length: REPEATS }, () => {
    const costs = new Map<string, Cost>([['without recording', measure(pytest)]]);
    costs.set('asdrawn, whole command', measure([...CHECK, ...measured('inner.json', pytest)]));
    costs.set('asdrawn, pytest alone', readCost('inner.json'));
    const appMap = ['.venv-appmap/bin/appmap-python', '.venv-appmap/bin/pytest', ...pytest.slice(1)];
    if (hasAppMap) costs.set('appmap-python', measure(appMap));
    return costs;
  });
  for (const name of rounds[0]?.keys() ?? []) {
    const value = (round: Map<string, Cost>, index: 0 | 1, key = name) => round.get(key)?.[index] ?? NaN;
    const ratio = (index: 0 | 1) =>
      median(rounds.map((round) => value(round, index) / value(round, index, 'without recording'))).toFixed(2);
    const seconds = median(rounds.map((round) => value(round, 0))).toFixed(1);
    console.log(`${suite}, ${name}: ${seconds} s, ${ratio(0)} times the time, ${ratio(1)} times the CPU time`);
  }
}

function measureMemory(): void {
  const [seconds, , peakKb] = measure([...CHECK, 'python', 'test_million.py']);
  const pythonKb = Number(readFileSync(join(cwd, 'python-peak'), 'utf8'));
  const [python, largest] = [pythonKb, peakKb].map((kb) => (kb / 1024).toFixed(0));
  console.log(`a million calls: ${seconds.toFixed(1)} s, Python ${python} MB, largest process ${largest} MB`);
}

try {
  cpSync('docs/examples/calls-python', cwd, { recursive: true });
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(cwd, name), text);
  if (!install('.venv')) throw new Error('pip cannot install pytest and Flask');
  // AppMap loads itself into every process of its environment, so it gets its own.
  const hasAppMap = PARTS.includes('appmap') && install('.venv-appmap', 'appmap==3.0.1');
  if (!hasAppMap) console.log('without appmap-python');
  for (const suite of ['mocked', 'web']) if (PARTS.includes(suite)) compare(`test_${suite}.py`, hasAppMap);
  if (PARTS.includes('million')) measureMemory();
} finally {
  rmSync(cwd, { recursive: true });
}
