/** The attribute in which a translated event keeps its own text. */
export const RECORDED_TEXT = 'recorded.text';
