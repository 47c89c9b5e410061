/** The IDs of clients, and their spellings on the wire. */

/** The number of clients whose IDs are looked for. */
const IDS_MAX = 400;
/** No spelling is longer. */
export const ID_BYTES_MAX = 20;

let count = 0;

/**
 * Such as `r100107482`. It is long enough to be found in binary data. Its number is in the middle, since Base64 mixes the
 * first and last characters with their neighbors.
 */
export const newRunId = (): string => `r1${String(++count % 100_000).padStart(5, '0')}482`;

/** As it is, as hex, and as Base64 at each of the three offsets. */
function spellingsOf(id: string): readonly string[] {
  const hex = Buffer.from(id).toString('hex');
  const whole = (skipped: number): string => id.slice(skipped, id.length - ((id.length - skipped) % 3));
  return [id, hex, hex.toUpperCase(), ...[0, 1, 2].map((skipped) => btoa(whole(skipped)))];
}

export class RunIds {
  readonly #ids: string[] = [];
  #bySpelling = new Map<string, string>();
  #pattern = /(?!)/g;

  add(id: string): void {
    this.#ids.push(id);
    const spelled = this.#ids.slice(-IDS_MAX).flatMap((one) => spellingsOf(one).map((text) => [text, one] as const));
    this.#bySpelling = new Map(spelled);
    this.#pattern = new RegExp([...this.#bySpelling.keys()].map((text) => RegExp.escape(text)).join('|'), 'g');
  }

  /** `text` has one character for each byte. */
  foundIn(text: string): readonly string[] {
    return [...new Set(text.match(this.#pattern))].flatMap((spelling) => this.#bySpelling.get(spelling) ?? []);
  }
}
