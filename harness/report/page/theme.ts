/** The reader's choice between light and dark. */

const KEY = 'asdrawn-theme';
const root = document.documentElement;

/** A report in a sandboxed frame has no storage, and then follows the system's theme. */
function withStorage(use: (storage: Storage) => void): void {
  try {
    use(localStorage);
  } catch {
    // The choice lasts until the page is loaded again.
  }
}

export function restoreTheme(): void {
  withStorage((storage) => {
    root.dataset['theme'] = storage.getItem(KEY) ?? '';
  });
}

export function switchTheme(): void {
  const theme = getComputedStyle(root).colorScheme === 'dark' ? 'light' : 'dark';
  root.dataset['theme'] = theme;
  withStorage((storage) => {
    storage.setItem(KEY, theme);
  });
}
