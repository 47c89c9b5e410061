import { exists } from './files.ts';

/** The default path of a spec's binding. */
export const bindingFileOf = (spec: string): string => `${spec.replace(/\.[^./\\]*$/, '')}.bindings.yaml`;

/** The existing `.bindings.yaml` or `.bindings.yml` file next to a spec, or null. */
export async function findBindingFile(spec: string): Promise<string | null> {
  const preferred = bindingFileOf(spec);
  for (const file of [preferred, preferred.replace(/yaml$/, 'yml')]) if (await exists(file)) return file;
  return null;
}
