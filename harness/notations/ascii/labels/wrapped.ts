/** Whether punctuation shows that two rows of text are one label. */
export const isWrapped = (upper: string, lower: string): boolean =>
  /[-,/+=&:;|([{]$/u.test(upper) || /^[-+&([{]|^[^([{]*[)\]}]/u.test(lower);
