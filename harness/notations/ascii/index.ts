export { commentSignOf } from './cells/cells.ts';
export { cellsOf } from './cells/display-width.ts';
export { isClearlyDrawn, lacksHeads, seemsDrawn } from './meant-as.ts';
export { hasFigure, readFigures } from './read-figures.ts';
export { isErrorPage, looksLikeAscii, readAscii } from './read-ascii.ts';
export { type Excerpt, type Excerpts, readExcerpts } from './excerpts/read-excerpts.ts';
