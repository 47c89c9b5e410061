import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { Span, SpanFormat } from '../../sources/span-files/index.ts';
import { warning } from '../files/files.ts';

/** SDKs call a service without a name `unknown_service`, or `unknown_service:PROGRAM`. */
const isUnnamed = ({ resource }: Span): boolean => resource.service.startsWith('unknown_service');

/** Wraps the formats, so that the first span of a service without a name adds a warning to `warnings`. */
export function watchForUnnamedServices(formats: readonly SpanFormat[], warnings: Diagnostic[]): readonly SpanFormat[] {
  return formats.map((format) => ({
    ...format,
    decode: (document, origin) => {
      const decoded = format.decode(document, origin);
      const span = warnings.length === 0 ? decoded.spans.find(isUnnamed) : undefined;
      if (span !== undefined) warnings.push(unnamedService(span));
      return decoded;
    },
  }));
}

/** The script or program, if the SDK recorded it. Its arguments are left out, because they may hold secrets. */
function programOf({ attributes }: Span['resource']): string {
  const command = attributes['process.command'];
  return typeof command === 'string' ? ` (${command.replace(/^.*[\\/]/, '')})` : '';
}

const unnamedService = ({ resource, source, line }: Span): Diagnostic => ({
  ...warning(
    'CLI407',
    source,
    `a service${programOf(resource)} has no name, so it appears as "${resource.service}" and is indistinguishable from other such services`,
    "set OTEL_SERVICE_NAME for each service to its participant's name in the diagram; a test runner that is not drawn needs none",
  ),
  line,
});
