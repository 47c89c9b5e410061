// Parses texts with Mermaid 11, the oldest release that we read. It runs as a separate process because Mermaid needs
// browser globals. It reads a JSON array of texts from standard input, and writes one line of JSON for each.
import DOMPurify from 'dompurify';
import { text } from 'node:stream/consumers';

// Without a DOM, DOMPurify lacks the functions that Mermaid calls for titles and boxes.
for (const name of ['addHook', 'removeHook', 'removeAllHooks']) DOMPurify[name] ??= () => undefined;
DOMPurify.sanitize ??= String;

const { default: mermaid } = await import('mermaid-11');
// A `box` asks the browser whether its first word is a color, and `details` looks up a page element. These stubs are
// installed after the import, or Mermaid would assume that it runs in a page.
const COLOURS =
  /^(?:transparent|aqua|purple|red|green|blue|gr[ae]y|yellow|orange|pink|black|white|(?:light|dark)\w+)$/i;
globalThis.window = {
  CSS: { supports: (_, value) => COLOURS.test(value) || /^(?:rgb|hsl)a?\s*\(.*\)$/i.test(value) },
};
globalThis.document = { getElementById: () => null };
mermaid.initialize({
  startOnLoad: false,
  suppressErrorRendering: true,
  maxTextSize: 1e7,
  securityLevel: 'loose',
  logLevel: 'fatal',
});

/** Restores entity codes from Mermaid's internal encoding. Mermaid's own decoding would produce HTML. */
const typed = (value) =>
  typeof value === 'string' ? value.replaceAll('ﬂ°°', '#').replaceAll('ﬂ°', '#').replaceAll('¶ß', ';') : value;

async function ask(given) {
  let diagram;
  try {
    diagram = await mermaid.mermaidAPI.getDiagramFromText(given);
  } catch (error) {
    return { ok: false, error: String(error?.message ?? error).slice(0, 300) };
  }
  if (diagram.type !== 'sequence') return { ok: false, error: `a diagram of type ${diagram.type}` };
  const { db } = diagram;
  const names = new Map(Object.entries(db.LINETYPE).map(([name, type]) => [type, name]));
  return {
    ok: true,
    title: typed(db.getDiagramTitle()),
    actors: [...db.getActors()].map(([id, { description, type, box }]) => ({
      id: typed(id),
      description: typed(description),
      type,
      ...(box === undefined ? {} : { box: db.getBoxes().indexOf(box) }),
    })),
    created: [...db.getCreatedActors()].map(([id, index]) => [typed(id), index]),
    destroyed: [...db.getDestroyedActors()].map(([id, index]) => [typed(id), index]),
    messages: db.getMessages().map(({ type, from, to, message, placement }) => ({
      n: names.get(type),
      from: typed(from),
      to: typed(to),
      msg: typed(message),
      ...(placement === undefined ? {} : { placement }),
    })),
  };
}

for (const given of JSON.parse(await text(process.stdin))) {
  const start = performance.now();
  const answer = await ask(given);
  process.stdout.write(`${JSON.stringify({ ...answer, ms: performance.now() - start })}\n`);
}
