/** Reads `FILE#NAME`, as the reports print it, in the place of a path. */
import { existsSync } from 'node:fs';
import { problem, type Problem } from '../files.ts';

/** The paths, and the name of the diagram or section if one was given. A file's own name may contain `#`. */
export function splitNames(
  named: readonly string[],
  option: string | undefined,
): { readonly paths: readonly string[]; readonly diagram?: string } | Problem {
  const [address] = named.flatMap((text) => (existsSync(text) ? [] : (addressIn(text) ?? [])));
  if (address === undefined) return { paths: named };
  if (named.length === 1 && option === undefined) return { paths: [address.file], diagram: address.name };
  const message = 'FILE#NAME cannot be combined with another diagram, or with --diagram';
  return problem('CLI512', address.file, message, 'review one diagram at a time, or name only files and folders');
}

function addressIn(text: string): { readonly file: string; readonly name: string } | undefined {
  const at = [...text.matchAll(/#/gu)].map(({ index }) => index).find((index) => existsSync(text.slice(0, index)));
  return at === undefined ? undefined : { file: text.slice(0, at), name: text.slice(at + 1) };
}
