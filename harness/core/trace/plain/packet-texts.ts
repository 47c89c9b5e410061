/** Reads the request or the status in the column `Info` of Wireshark's list of packets. */

/** The names of each column in Wireshark and in tshark, the best first. */
const COLUMNS = {
  sender: [/^(?:Source|_ws\.col\.(?:Source|\w+_src))$/, /^ip(?:v6)?\.src(?:_host)?$/, /^\w+\.(?:src|srcport)$/],
  receiver: [
    /^(?:Destination|_ws\.col\.(?:Destination|\w+_dst))$/,
    /^ip(?:v6)?\.dst(?:_host)?$/,
    /^\w+\.(?:dst|dstport)$/,
  ],
  text: [/^(?:Info|_ws\.col\.[Ii]nfo)$/],
  seq: [/^(?:No\.|frame\.number|_ws\.col\.(?:No\.|number))$/],
  time: [/^frame\.time_(?:epoch|relative)$/, /^_ws\.col\.(?:Time|cls_time)$/],
  protocol: [/^(?:Protocol|_ws\.col\.[Pp]rotocol)$/],
};

/** The names that one column has among these. IPv4 and IPv6 addresses are in two. */
export const packetColumns = (column: keyof typeof COLUMNS, names: readonly string[]): readonly string[] =>
  COLUMNS[column].map((tier) => names.filter((name) => tier.test(name))).find(({ length }) => length > 0) ?? [];

/** Whether these are the columns of such a list. */
export const isPacketList = (names: readonly string[]): boolean =>
  (['text', 'sender', 'receiver'] as const).every((column) => packetColumns(column, names).length > 0);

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
  return texts[0] === undefined
    ? info.replace(GAP, '')
    : texts.map((text, at) => (text ?? String(parts[at])).trim()).join(' | ');
}
