/** Reads package.json, which is two folders up in a checkout and one up in the package. */
export function readVersion(): string {
  // The launcher calls this too, and importing a built-in module would cost it several milliseconds.
  const { readFileSync } = process.getBuiltinModule('node:fs');
  for (const path of ['../../package.json', '../package.json']) {
    try {
      const json: unknown = JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));
      if (typeof json === 'object' && json !== null && 'version' in json) return String(json.version);
    } catch {
      continue;
    }
  }
  return 'unknown';
}
