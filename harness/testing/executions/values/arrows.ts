import { replyText, type Flag } from './model.ts';

/** Writes the arrows of the hub in Mermaid. */
export class Arrows {
  readonly #flags: readonly Flag[];

  constructor(flags: readonly Flag[]) {
    this.#flags = flags;
  }

  label(text: string, ...values: string[]): string {
    const all = this.#flags.includes('id-drawn-once') ? values : ['jobId', ...values];
    return all.length === 0 ? text : `${text}(${all.join(', ')})`;
  }

  oneWay(to: string, text: string, ...values: string[]): string {
    return `Hub-)${to}: ${this.label(text, ...values)}`;
  }

  call(to: string, text: string, ...values: string[]): string {
    return `Hub->>${to}: ${this.label(text, ...values)}`;
  }

  reply(from: string, call: string, ...values: string[]): string {
    return `${from}-->>Hub: ${this.label(`${call}Reply`, ...values)}`;
  }

  /** A reply without values, whose text and ID depend on the flags. */
  plainReply(from: string, call: string): string {
    const text = replyText(this.#flags, call);
    return `${from}-->>Hub: ${this.#flags.includes('bare-replies') ? text : this.label(text)}`;
  }

  exchange(peer: string, text: string, ...values: string[]): string[] {
    return [this.call(peer, text, ...values), this.plainReply(peer, text)];
  }
}
