/** Follows some logs in the thread of the proxies, until an arrow's line is in one. */
import { bytesOf, sizeOf } from '../log-bytes.ts';
import { withNames } from '../log-names.ts';
import type { Struck, Trigger } from '../proxy-types.ts';
import { lineTest } from './line-test.ts';

const NEWLINE = 0x0a;

export class Watcher {
  readonly trigger: Trigger;
  readonly #isArrow: (line: string) => boolean;
  readonly #logs: { readonly name: string; readonly file: string; offset: number; lines: number }[];
  #skipsLeft: number;

  constructor(trigger: Trigger) {
    this.trigger = trigger;
    this.#isArrow = lineTest(trigger.example);
    this.#logs = trigger.logs.map((log) => ({ ...log }));
    this.#skipsLeft = trigger.skips;
  }

  /** Reads what is new. `lastActive` is the target that had the latest message. */
  look(lastActive: () => string | undefined): Struck | undefined {
    for (const log of this.#logs) {
      const bytes = bytesOf(log.file, log.offset, Math.max(log.offset, sizeOf(log.file)));
      const length = bytes.lastIndexOf(NEWLINE) + 1;
      log.offset += length;
      for (const line of withNames(bytes.toString('utf8', 0, length), this.trigger.names)
        .split('\n')
        .slice(0, -1)) {
        log.lines++;
        if (this.#isArrow(line) && this.#skipsLeft-- === 0)
          return { node: this.#targetOf(log.name, line) ?? lastActive() ?? '', log: log.name, line: log.lines };
      }
    }
    return undefined;
  }

  /** The member that wrote the line, or else the one that it names. */
  #targetOf(writer: string, line: string): string | undefined {
    const names = this.trigger.targets.map(({ name }) => name);
    const words = line.toLowerCase().split(/[^\p{L}\p{N}_-]+/u);
    return names.find((name) => name === writer) ?? names.find((name) => words.includes(name.toLowerCase()));
  }
}
