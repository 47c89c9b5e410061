/** Chooses the attributes of an HTTP exchange that a report lists. A browser's request has dozens that explain nothing. */

const ROUTINE_HEADER =
  /^http\.(?:request|response)\.header\.(?:accept(?:-encoding|-language)?|sec-.*|user-agent|host|connection|keep-alive|date|vary|priority|pragma|content-length|transfer-encoding|upgrade-insecure-requests|(?:set-)?cookie)$/u;
const BODY_FIELD = /^http\.(request|response)\.body\b/u;
/** The markers of objects and lists, whose fields follow. */
const MARKER = /^[[{]…[\]}]$/u;
/** The marks that the translation of a control plane's trace leaves for the checker. */
const INFERRED = /^inferred\.(?:timer_sync|repeat)$/u;
const FIELDS_MAX = 20;

/** `name=value` for each attribute, without routine headers, and with the first fields of each body. */
export function listedAttributes(attributes: Readonly<Record<string, unknown>>): string[] {
  const fields = new Map<string, number>();
  const listed = Object.entries(attributes).flatMap(([name, value]) => {
    if (INFERRED.test(name)) return [];
    const side = BODY_FIELD.exec(name)?.[1];
    if (side === undefined ? ROUTINE_HEADER.test(name) : MARKER.test(String(value))) return [];
    const count = side === undefined ? 0 : (fields.get(side) ?? 0) + 1;
    if (side !== undefined) fields.set(side, count);
    return count > FIELDS_MAX ? [] : [`${name}=${String(value)}`];
  });
  const rest = [...fields].filter(([, count]) => count > FIELDS_MAX);
  return [...listed, ...rest.map(([side, count]) => `(${count - FIELDS_MAX} more ${side} fields in --json)`)];
}
