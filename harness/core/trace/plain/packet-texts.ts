/** Reads the request or the status in the column `Info` of Wireshark's list of packets. */

/** Whether these are the columns of such a list. */
export const isPacketList = (names: readonly string[]): boolean =>
  ['Source', 'Destination', 'Info'].every((name) => names.includes(name));

/** A comment about a gap in the capture. One about a retransmission stays, because that packet is no new message. */
const GAP = /^(?:\[TCP (?:Previous segment not captured|ACKed unseen segment)\] *)+/;

/** The first group of each is the text. */
const SUMMARIES = [
  // `Status: 200 OK (REGISTER)`, `HTTP/1.1 404 Not Found  (text/html)`, `S: 250 OK`
  /^(?:Status:|Response:|S:|HEADERS\[\d+\]:|(?:Reply: )?[A-Z]+\/[\d.]+) +([1-6]\d\d\b[^(,]*)/,
  // `Request: REGISTER sip:example.com`, `C: EHLO mail`
  /^(?:Request|C): +([A-Z]+)(?: |$)/,
  // `GET /items HTTP/1.1`
  /^([A-Z-]+ \S+) (?:HTTP|RTSP)\/\d/,
  /^HEADERS\[\d+\]: ([A-Z]+ [^\s,]+)/,
];

/** The text as a diagram has it. An unknown summary stays as it is, and so do the bars between the messages of one packet. */
export function packetText(info: string): string {
  const parts = info.replace(GAP, '').replace(/ \|$/, '').split(' | ');
  const texts = parts.map((part) => SUMMARIES.map((summary) => summary.exec(part)?.[1]).find(Boolean));
  return texts[0] === undefined ? info : texts.map((text, at) => (text ?? String(parts[at])).trim()).join(' | ');
}
