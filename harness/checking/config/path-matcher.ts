import picomatch from 'picomatch';

/** Tests paths against a file name, folder name or glob. A folder matches everything below it. Paths use `/`. */
export function pathMatcher(pattern: string): (path: string) => boolean {
  const plain = pattern.replace(/^\.\/|\/$/g, '');
  if (plain === '' || plain === '.') return () => true;
  const matchesGlob = picomatch([plain, `${plain}/**`], { dot: true, nonegate: true });
  return (path) => path === plain || path.startsWith(`${plain}/`) || matchesGlob(path);
}
