import { exists } from './files.ts';
import { bindingFileOf } from '../../core/verdict/index.ts';

/** The existing `.bindings.yaml` or `.bindings.yml` file next to a spec, or null. */
export async function findBindingFile(spec: string, variant?: string): Promise<string | null> {
  const preferred = bindingFileOf(spec, variant);
  for (const file of [preferred, preferred.replace(/yaml$/, 'yml')]) if (await exists(file)) return file;
  return null;
}

/** The binding beside a diagram's file, which need not exist yet. */
export const usualFileOf = async (file: string): Promise<string> =>
  (await findBindingFile(file)) ?? bindingFileOf(file);
