/** The media stream that SIP figures draw among their messages. */
import { cellAt, type Canvas } from './cells/canvas.ts';
import type { DrawnMessage } from './messages.ts';
import type { Reports } from './reports.ts';

const MEDIA = /\b(?:media|s?rtp)\b/iu;
const DOUBLE_LINE = /<[=═]{2}.*[=═]{2}>/u;

/** Makes `<=== RTP media ===>` optional, because a trace of the signalling does not have it. */
export function withOptionalMedia(message: DrawnMessage, canvas: Canvas, reports: Reports): DrawnMessage {
  const { together, text, row } = message;
  if (together === null || !MEDIA.test(text) || !DOUBLE_LINE.test(canvas.text(row, 0, canvas.width))) return message;
  if (together > 0) reports.add('ASC160', cellAt(row, 0), 'this media stream is read as optional');
  return { ...message, isOptional: true };
}
