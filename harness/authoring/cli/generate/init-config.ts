import { existsSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { Document } from 'yaml';
import { hasSecret } from '../../../core/base/secrets/index.ts';
import { rulesText, type Rules } from './init-rules.ts';
import type { SampleOptions } from '../../../cli/steps/sample.ts';

/** A global installation leaves no schema in the project. */
const SCHEMA = 'node_modules/asdrawn/specs/config.schema.json';

/** A path as the config writes it: relative to the working directory, with forward slashes. */
export const configPath = (path: string): string => relative('.', path).split(sep).join('/') || '.';

/** The config key that repeats this trace source. Null for standard input, `--listen`, or a source that contains a secret. */
export function sourceSetting(options: SampleOptions): object | null {
  const { command, calls, capture, proxy = [], endpoint, trace = [], field } = options;
  const fields = field && { fields: field };
  const files = [trace].flat();
  if (hasSecret([command ?? [], proxy.map(({ url }) => url), endpoint ?? []].flat().join(' '))) return null;
  const urls = Object.fromEntries(proxy.map(({ variable, url }) => [variable, url]));
  if (command !== undefined)
    return { command, ...(calls && { calls }), ...(capture && { capture }), ...(proxy.length > 0 && { proxy: urls }) };
  if (endpoint !== undefined) return { endpoint, ...fields };
  return files.length === 0 || files.includes('-') ? null : { trace: files.map(configPath), ...fields };
}

/** What a new config lists under `exclude`. */
export interface Exclusions {
  readonly unreadable: readonly string[];
  /** The paths that git ignores, and that contain diagrams. */
  readonly ignored: readonly string[];
  /** The diagrams that share a file with one that was named as `FILE#NAME`. */
  readonly unnamed: readonly string[];
}

const yaml = (content: object): string => new Document(content).toString({ lineWidth: 0 });

function excludeText({ unreadable, ignored, unnamed }: Exclusions): string {
  const group = (paths: readonly string[], comment: string): string =>
    paths.length === 0 ? '' : `# ${comment}\n${yaml(paths)}`.replace(/^(?=.)/gmu, '  ');
  const entries =
    group(unreadable, 'These diagrams could not be read. Remove each line once it is fixed.') +
    group(ignored, 'These are not part of the Git repository.') +
    group(unnamed, 'These were not named. To set one up, remove its line and run init again.');
  return entries === '' ? '' : `exclude:\n${entries}`;
}

/** The text of a new `asdrawn.config.yaml`. */
export function configText(
  specs: readonly string[],
  unexercised: readonly string[],
  options: SampleOptions & { readonly rules?: Rules },
  exclusions: Exclusions = { unreadable: [], ignored: [], unnamed: [] },
): string {
  const source = sourceSetting(options);
  return [
    existsSync(SCHEMA) ? `# yaml-language-server: $schema=${SCHEMA}\n` : '',
    yaml({ version: 1, specs }),
    excludeText(exclusions),
    source === null ? '# Set the trace source, for example:\n# command: [npm, test]\n' : yaml(source),
    yaml({ reports: { html: 'reports/asdrawn.html' } }),
    rulesText({ ...options.rules }),
    ...(unexercised.length === 0
      ? []
      : [
          '# These diagrams matched no event and are not checked. Remove each line once a test covers it.\n',
          yaml({ allowUnexercised: unexercised }),
        ]),
  ].join('');
}
