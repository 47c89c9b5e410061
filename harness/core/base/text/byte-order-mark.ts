/** For the strings that the library is given: `readFileSync(file, 'utf8')` keeps the mark. Our own decoder removes it. */
export const withoutByteOrderMark = (text: string): string => text.replace(/^\ufeff/, '');
