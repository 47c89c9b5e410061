/** Which project a report is about, at which commit, and when it was written. */
export interface Origin {
  readonly project: string;
  /** The full hash. Absent if the project has no commit. */
  readonly commit?: string;
  /** The work tree differed from the commit. Absent if that is not known. */
  readonly hasUncommittedChanges?: boolean;
  /** ISO 8601 in UTC, such as `2026-03-01T09:30:00Z`. */
  readonly date: string;
}

const SHORT_HASH_LENGTH = 8;

/** `shop · commit 1a2b3c4d with uncommitted changes · 2026-03-01 09:30 UTC`. The caller escapes it. */
export function originText({ project, commit, hasUncommittedChanges, date }: Origin): string {
  const changes = hasUncommittedChanges === true ? ' with uncommitted changes' : '';
  const version = commit === undefined ? [] : [`commit ${commit.slice(0, SHORT_HASH_LENGTH)}${changes}`];
  return [project, ...version, `${date.slice(0, 10)} ${date.slice(11, 16)} UTC`].join(' · ');
}
