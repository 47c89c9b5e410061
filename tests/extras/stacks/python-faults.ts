/** Runs `asdrawn fuzz --proxy` on the Python example. */
import type { FaultReport } from '../../../harness/extras/spans/faults/index.ts';
import { run } from './processes.ts';
import { freePort } from './servers.ts';
import type { Variant } from './stacks.ts';

const EXPECTED = { good: [], bug: ['unavailable POST /charges'] };

/** Runs the fault search and returns a summary. Throws if the findings are not the expected ones. */
export async function testPythonFaults(variant: Variant, { cwd, env }: { cwd: string; env: NodeJS.ProcessEnv }) {
  const address = `127.0.0.1:${await freePort()}`;
  const fuzz = ['npx', '--no', 'asdrawn', 'fuzz', 'docs/booking.md', '--proxy', `PAYMENTS_URL=http://${address}`];
  const { code, stdout, stderr } = await run([...fuzz, '--runs', '2', '--no-saved', '--json', '--', 'pytest'], {
    cwd,
    env: { ...env, PAYMENTS_ADDRESS: address, BUG: variant === 'bug' ? 'ignored-error' : '' },
  });
  if (code !== (variant === 'bug' ? 1 : 0)) throw new Error(`the exit code is ${code}\n${stderr}${stdout}`);
  const { findings, injected } = JSON.parse(stdout) as FaultReport;
  const found = findings.map(({ plans }) =>
    plans.flatMap(({ faults }) => faults.map(({ kind, call }) => `${kind} ${call.label}`)).join(' and '),
  );
  if (injected < 4 || found.join() !== EXPECTED[variant].join() || findings.some((one) => !one.isConfirmed))
    throw new Error(`${injected} faults were injected, with these findings: ${found.join(', ')}\n${stdout}`);
  return variant === 'bug' ? 'fuzz finds BUG=ignored-error with one fault' : `holds under ${injected} faults`;
}
