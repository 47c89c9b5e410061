import { basename, join, resolve } from 'node:path';
import { XMLParser } from 'fast-xml-parser';
import { maskText } from '../../core/base/secrets/index.ts';
import { ellipsized } from '../../core/base/text/index.ts';
import { startOf } from '../gate/own-outputs.ts';
import { readStart } from '../input/file-start.ts';
import { foldersAbove } from '../input/folders-above.ts';
import { isInside, isLinkToPrivateFile, projectRootOf } from '../input/project.ts';

const MANIFEST_BYTES_MAX = 1024 * 1024;
const NAME_LENGTH_MAX = 100;
/** An absolute path, a URL, an address for ssh, or a build variable that was not replaced. */
const NOT_A_NAME = /^(?:[/\\~]|[a-z]:[/\\])|:\/\/|\S@\S+:|\$\{/i;

/** Each reader returns the candidates for the name, best first. It may throw if the file is invalid. */
const MANIFESTS: Readonly<Record<string, (text: string) => readonly unknown[]>> = {
  'package.json': (text) => [(JSON.parse(text) as { name?: unknown }).name],
  'pyproject.toml': (text) => ['project', 'tool.poetry'].map((table) => nameInTable(text, table)),
  'pom.xml': (text) => {
    const parser = new XMLParser({ parseTagValue: false });
    const { project } = parser.parse(text) as { project: { name?: unknown; artifactId?: unknown } };
    return [project.name, project.artifactId];
  },
  'settings.gradle': gradleNames,
  'settings.gradle.kts': gradleNames,
};

/** The name in the nearest manifest of the repository. Without one, the name of the repository's folder, or of this one. */
export async function projectName(folder: string): Promise<string> {
  const root = projectRootOf(folder);
  const name = await declaredName(foldersAbove(folder).filter((above) => isInside(above, root)));
  return ellipsized(maskText(name ?? (basename(resolve(root)) || 'unnamed project')), NAME_LENGTH_MAX);
}

async function declaredName(folders: readonly string[]): Promise<string | undefined> {
  for (const folder of folders)
    for (const [file, namesIn] of Object.entries(MANIFESTS)) {
      const candidates = await manifestText(join(folder, file))
        .then(namesIn)
        .catch((): readonly unknown[] => []);
      const name = candidates.find(isName);
      if (name !== undefined) return name.trim().replace(/\s+/g, ' ');
    }
  return undefined;
}

async function manifestText(file: string): Promise<string> {
  if ((await startOf(file)) === '' || isLinkToPrivateFile(file)) throw new Error('there is no manifest to read');
  return new TextDecoder().decode(await readStart(file, MANIFEST_BYTES_MAX));
}

const isName = (value: unknown): value is string =>
  typeof value === 'string' && value.trim() !== '' && !NOT_A_NAME.test(value.trim());

function nameInTable(toml: string, table: string): string | undefined {
  const body = toml.split(/^[ \t]*\[/m).find((part) => part.startsWith(`${table}]`));
  return /^[ \t]*name[ \t]*=[ \t]*(["'])(.*?)\1/m.exec(body ?? '')?.[2];
}

function gradleNames(text: string): readonly unknown[] {
  return [/^[ \t]*rootProject\.name[ \t]*=[ \t]*(["'])(.*?)\1/m.exec(text)?.[2]];
}
