/** Keeps marks such as "missing" in view when a diagram is wider than its pane. */

const MARGIN = 8;
/** From the row of the label down to the arrow's line, in the units of the diagram. */
const TO_LINE = 13;
const LOOP_HEIGHT_MIN = 40;
/** The name of the file stays above its quoted lines. */
const FILE_HEIGHT = 24;

/** Moves each hidden mark to the nearest edge of the pane, and onto its arrow's line, where it covers no label. */
export function keepMarksVisible(pane: Element): void {
  const marks = [...pane.querySelectorAll<SVGTextElement>('text.mark:not(:empty)')];
  for (const mark of marks) mark.removeAttribute('transform');
  const left = pane.getBoundingClientRect().left + MARGIN;
  const right = left + pane.clientWidth - 2 * MARGIN;
  const measured = marks.map((mark) => ({ mark, box: mark.getBoundingClientRect(), matrix: mark.getScreenCTM() }));
  for (const { mark, box, matrix } of measured) {
    const shift = Math.max(0, left - box.left) + Math.min(0, right - box.right);
    if (shift !== 0 && matrix !== null) mark.setAttribute('transform', `translate(${shift / matrix.a} ${TO_LINE})`);
  }
  keepLoopMarkVisible(pane);
}

/** The numbers of a loop stand on its lower edge. While the pane ends above that edge, they stand at the pane's. */
function keepLoopMarkVisible(pane: Element): void {
  const mark = pane.querySelector<SVGTextElement>('.loop .mark:not(:empty)');
  if (mark === null) return;
  const bottom = Math.min(innerHeight, pane.getBoundingClientRect().top + pane.clientHeight) - MARGIN;
  const top = (mark.previousElementSibling ?? mark).getBoundingClientRect().top + LOOP_HEIGHT_MIN;
  const shift = Math.min(0, Math.max(bottom, top) - mark.getBoundingClientRect().bottom);
  mark.setAttribute(
    'transform',
    `translate(0 ${shift / (mark.getScreenCTM()?.d ?? 1)}) ${mark.getAttribute('transform') ?? ''}`,
  );
}

/** Scrolls each list of quoted lines to its marked one, which long lines before it may have pushed out of view. */
export function showMarkedLines(scope: Element): void {
  for (const list of scope.querySelectorAll('.lines > div')) {
    const outer = list.getBoundingClientRect();
    const { top, bottom } = (list.querySelector('.marked') ?? list).getBoundingClientRect();
    list.scrollTop += Math.min(top - outer.top - FILE_HEIGHT, Math.max(0, Math.ceil(bottom - outer.bottom)));
  }
}
