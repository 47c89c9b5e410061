import { exists } from './files.ts';

/** The path of a spec's default binding, or of the variant that `--bindings` selects. */
export const bindingFileOf = (spec: string, variant?: string): string =>
  `${spec.replace(/\.[^./\\]*$/, '')}${variant === undefined ? '' : `.${variant}`}.bindings.yaml`;

/** The existing `.bindings.yaml` or `.bindings.yml` file next to a spec, or null. */
export async function findBindingFile(spec: string, variant?: string): Promise<string | null> {
  const preferred = bindingFileOf(spec, variant);
  for (const file of [preferred, preferred.replace(/yaml$/, 'yml')]) if (await exists(file)) return file;
  return null;
}
