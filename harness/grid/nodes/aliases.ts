/** The IDs by which the nodes of a cluster know each other, as each has logged its own. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { compilePhrase } from '../../core/trace/index.ts';
import type { Node } from './node.ts';

/** Such a value is also a term, a count or a part of a time. */
const AMBIGUOUS = /^(?:\d{1,9}|.{1,2})$/;

export class Aliases {
  /** By alias: the name of its node. A node that is restarted may have another. */
  readonly names = new Map<string, string>();

  /** Returns whether this part of the node's log has an alias. Throws `FuzzError` if that cannot stand for the node. */
  learn({ name, settings: { alias: phrase, participant } }: Node, text: string): boolean {
    if (phrase === undefined) return false;
    const find = compilePhrase(phrase);
    const aliases = text.split('\n').flatMap((line) => find(line)?.values.get('alias') ?? []);
    for (const alias of aliases) {
      this.#check(alias, name, `"nodes.${participant}.alias"`);
      this.names.set(alias, name);
    }
    return aliases.length > 0;
  }

  #check(alias: string, name: string, key: string): void {
    const owner = this.names.get(alias) ?? name;
    if (owner !== name)
      throw new FuzzError(
        `${key} finds the same value in the logs of ${owner} and ${name}`,
        'choose a phrase that a node logs only with its own ID',
      );
    if (AMBIGUOUS.test(alias))
      throw new FuzzError(
        `${key} finds "${alias}" in the log of ${name}, which is so short that other values may equal it`,
        'give the node a longer ID, such as {name}',
      );
  }
}
