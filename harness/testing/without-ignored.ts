import type { SpecVerdict } from '../verdict/index.ts';

const IGNORED = /^(\d+) events? without a .* not assigned to any instance: /u;

const FOREIGN = / was caused .* of another /u;

const LENT = /, so an event was shared /u;

/** What a stream does not follow: events without the key that no instance took, which it counts as taken; and what set events off. */
export function withoutIgnored(whole: SpecVerdict): SpecVerdict {
  const ignored = whole.remarks.flatMap((remark) => IGNORED.exec(remark)?.[1] ?? []);
  const taken = ignored.reduce((sum, count) => sum + Number(count), whole.counts.taken);
  const remarks = whole.remarks.filter(
    (remark) => !IGNORED.test(remark) && !FOREIGN.test(remark) && !LENT.test(remark),
  );
  return { ...whole, counts: { ...whole.counts, taken }, remarks };
}
