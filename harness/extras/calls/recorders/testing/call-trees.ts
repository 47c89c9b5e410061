/** Prints call records for comparison. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { CallRecord, CallsRecord, CodeRecord } from '../protocol.ts';

/** One indented line for each call in a folder of record files, in the order of their starts, and one for each gap. */
export function callTrees(folder: string): string[] {
  const files = readdirSync(folder).filter((file) => file.endsWith('.ndjson'));
  return files.flatMap((file) => {
    const lines = readFileSync(join(folder, file), 'utf8').trim().split('\n');
    const records = lines.map((line) => JSON.parse(line) as CallsRecord);
    const calls = records.filter((record) => record.kind === 'call').sort((a, b) => a.start - b.start);
    const below = (parent: number | undefined, indent: string): string[] =>
      calls
        .filter((call) => call.parent === parent)
        .flatMap((call) => [indent + describeCall(call, records), ...below(call.id, `${indent}  `)]);
    return [
      ...below(undefined, ''),
      ...records.flatMap((record) => (record.kind === 'gap' ? `gap: ${record.reason}` : [])),
    ];
  });
}

function describeCall(
  { id: call, code, test, http, statement, error, end, handedOff, isUnsent }: CallRecord,
  records: readonly CallsRecord[],
): string {
  const testName = records.filter((record) => record.kind === 'test').find(({ id }) => id === test)?.name;
  const callee = records.filter((record) => record.kind === 'code').find(({ id }) => id === code);
  return [
    testName !== undefined && `[${testName}]`,
    ...(callee === undefined ? [http?.role, http?.method, http?.url, http?.status?.toString()] : describeCode(callee)),
    statement,
    error !== undefined && `throws ${error}`,
    end === undefined && 'open',
    handedOff !== undefined && 'handed off',
    isUnsent === true && 'unsent',
    records.some((record) => record.kind === 'await' && record.call === call) && 'not awaited',
  ]
    .filter((part) => typeof part === 'string')
    .join(' ');
}

const describeCode = ({
  name,
  owners = [],
  file,
  line,
  callerFile,
  callerLine,
  library,
  isMock,
}: CodeRecord): (string | false)[] => [
  owners.length === 0 ? name : `${owners.join(',')}.${name}`,
  file !== undefined && `at ${basename(file)}:${line ?? '?'}`,
  callerFile !== undefined && `from ${basename(callerFile)}:${callerLine ?? '?'}`,
  library !== undefined && `in ${library}`,
  isMock === true && 'mock',
];
