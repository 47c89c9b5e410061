/** Where an event was read: `trace.json:12`, or `trace.json:1:345` if an earlier event is on the same line. */
export const eventPlace = ({ source, line, column }: Place): string =>
  column === undefined ? `${source}:${line}` : `${source}:${line}:${column}`;

interface Place {
  readonly source: string;
  readonly line: number;
  readonly column?: number | undefined;
}
