/** Saves and restores the diagrams, bindings and scenario that a release had in `specs`. */
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { releaseNames } from './stored-project.ts';

/** Has a folder for each release that changed a file, with only those files. */
const CHANGES = join(import.meta.dirname, '.specs');

/** The bindings for real Kubernetes, such as `diagram.audit.bindings.yaml`, do not apply to the reference. */
const KEPT =
  /^(?:create-pod|pod-scheduling|pod-deletion|k8s-diagram-collection|lifecycle)\/(?!other-names)[\w-]+\.(?:txt|mmd|md|bindings\.yaml)$|^conformance\.scenario\.json$/;

/** Writes the files of a release into a folder, by applying the changes of all releases up to it. */
export function restoreSpecs(release: string, folder: string): void {
  const names = releaseNames();
  for (const name of names.slice(0, names.indexOf(release) + 1)) {
    if (existsSync(join(CHANGES, name))) cpSync(join(CHANGES, name), folder, { recursive: true });
  }
}

/** Stores the files of a `specs` folder that differ from those of the release before. */
export function saveSpecs(release: string, specs: string): void {
  const earlier = mkdtempSync(join(tmpdir(), 'asdrawn-specs-'));
  restoreSpecs(release, earlier);
  const files = readdirSync(specs, { recursive: true, encoding: 'utf8' }).filter((file) => KEPT.test(file));
  for (const file of files) {
    const [before, now] = [join(earlier, file), join(specs, file)];
    const isSame = existsSync(before) && readFileSync(before).equals(readFileSync(now));
    if (!isSame) cpSync(now, join(CHANGES, release, file));
  }
  rmSync(earlier, { recursive: true });
}
