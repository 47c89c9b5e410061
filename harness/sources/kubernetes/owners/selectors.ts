/** Decides which objects a request about a collection selects. */

const TERM = /(!?)([\w./-]+) *(!=|==?|notin\b|in\b)? *(\([^)]*\)|[\w.-]*)/g;

/** Whether these labels, each as `KEY=VALUE`, satisfy a selector such as `app=shop,tier in (web,db),!paused`. */
export function selects(selector: string, labels: readonly string[]): boolean {
  return [...selector.matchAll(TERM)].every(([, not, key = '', operator, values = '']) => {
    const has =
      operator === undefined
        ? labels.some((label) => label.startsWith(`${key}=`))
        : values
            .replace(/[() ]/g, '')
            .split(',')
            .some((value) => labels.includes(`${key}=${value}`));
    return has !== [not, operator].some((sign) => ['!', '!=', 'notin'].includes(String(sign)));
  });
}
