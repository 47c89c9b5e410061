/** Runs a node's command under strace, which reports its syncs. */
import { spawnSync } from 'node:child_process';
import { devNull } from 'node:os';
import { shellCommand, shellWord } from '../../../processes/shell.ts';

/** Each sync takes so much longer, so that an answer which does not wait for it comes first. */
const DELAY_MICROS = 10_000;
const SYNCS = 'fsync,fdatasync,msync,syncfs,sync';
const WRITES = 'write,writev,pwrite64,pwritev,pwritev2';

/** One whole line for each call that succeeds, with its time, its duration and the path of its file, but none of its data. */
const FORMAT = ['-qq', '-z', '-ttt', '-T', '-y', '-s', '0', '-e', 'signal=none'];

/** The work of an io_uring is no system call, so a program must do without one, as on a kernel that has none. */
const argumentsFor = (file: string, command: string): readonly string[] => [
  ...['-f', '--seccomp-bpf', ...FORMAT, '-A', '-o', file],
  ...['-e', `trace=${SYNCS},${WRITES},?open,openat,mmap,io_uring_setup`],
  ...['-e', `inject=${SYNCS}:delay_enter=${DELAY_MICROS}`, '-e', 'inject=io_uring_setup:error=ENOSYS'],
  ...shellCommand(command),
];

/** The shell line that runs `command` with all its descendants, and appends their calls to `file`. */
export const tracedCommand = (command: string, file: string): string =>
  ['exec', 'strace', ...argumentsFor(file, command).map(shellWord)].join(' ');

/** Why strace cannot be used here, if that is so. */
export function straceObstacle(): string | undefined {
  const { error, status, stderr } = spawnSync('strace', argumentsFor(devNull, 'true'), { encoding: 'utf8' });
  if (error !== undefined) return 'syncs are seen only with strace, on Linux; install it, as with "apt install strace"';
  const reason = stderr.trim().split('\n').at(-1);
  return status === 0
    ? undefined
    : `strace does not work here (${reason}); it must be 5.3 or later, and a container needs --cap-add SYS_PTRACE`;
}
