/** The buttons that copy a command. */

/** Handles every such button, including those rendered later. */
export function connectCopyButtons(): void {
  addEventListener('click', ({ target }) => {
    const code = target instanceof Element ? target.closest('[data-copy]')?.previousElementSibling : null;
    if (code instanceof Element) void copy(code).then(confirm.bind(null, code.nextElementSibling));
  });
}

/** A page on plain HTTP or in a sandbox has no clipboard API. If the older way fails too, the text is left selected. */
async function copy(code: Element): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(code.textContent);
    return true;
  } catch {
    getSelection()?.selectAllChildren(code);
    // oxlint-disable-next-line typescript/no-deprecated -- it is the only way without the clipboard API
    return document.execCommand('copy');
  }
}

function confirm(button: Element | null, isCopied: boolean): void {
  button?.replaceChildren(isCopied ? 'Copied' : 'Selected');
  for (const event of ['blur', 'pointerleave']) button?.addEventListener(event, reset, { once: true });
}

function reset({ target }: Event): void {
  if (target instanceof Element) target.replaceChildren('Copy');
}
