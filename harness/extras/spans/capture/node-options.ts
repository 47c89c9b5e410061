/**
 * Returns NODE_OPTIONS with a preload in front of the user's own options, so that it runs before their preloads.
 * `--require` also works for a process whose entry point is an ES module.
 */
export function withPreload(nodeOptions: string | undefined, preload: string): string {
  const option = `--require "${preload.replace(/["\\]/g, '\\$&')}"`;
  if (nodeOptions === undefined || nodeOptions === '') return option;
  return nodeOptions.includes(option) ? nodeOptions : `${option} ${nodeOptions}`;
}
