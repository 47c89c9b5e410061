export { checkWire } from './check-wire.ts';
export { arrowCountOf, arrowWithoutId, awaitsArrow, heldArrowsOf, messagesOfArrow, type HeldArrow } from './holds.ts';
