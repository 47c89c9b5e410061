import { firstOf } from '../../core/base/text/index.ts';
import type { ComparedStep, Comparison } from '../../checking/equivalence/index.ts';
import type { Contract, DrawnArrow } from '../../core/contract/index.ts';
import { printable } from '../../core/base/diagnostics/index.ts';

type Both = readonly [Contract, Contract];

/** Formats a comparison for the terminal. */
export function printComparison(
  both: Both,
  comparison: Comparison,
  remarks: readonly string[],
  ignoreText: boolean,
): string {
  const [a, b] = both;
  const orders = a.order === b.order ? a.order : `${a.order} and ${b.order}`;
  const head = [
    `A  ${nameOf(a)}`,
    `B  ${nameOf(b)}`,
    `order: ${orders}; ${ignoreText ? 'texts ignored' : 'texts compared'}`,
    ...remarks.map((remark) => `note: ${remark}`),
  ];
  return [...head, '', ...outcomeLines(both, comparison)].map((line) => `${printable(line).trimEnd()}\n`).join('');
}

const arrowText = ({ from, to, text, style }: DrawnArrow): string =>
  `${from} ${style === 'dashed' ? '-->' : '->'} ${to}${text.trim() === '' ? '' : `: ${text}`}`;

const nameOf = ({ spec }: Contract): string => `${spec.file} "${spec.name}"`;

function outcomeLines(both: Both, comparison: Comparison): readonly string[] {
  switch (comparison.kind) {
    case 'same':
      return ['= same: both allow the same traces'];
    case 'unknown':
      if (comparison.isDeclined === true)
        return [
          `? inconclusive: the diagrams may differ in ${comparison.bound}, which diff cannot compare`,
          '  apart from that, both allow the same traces; "asdrawn explain" shows the rules of each',
        ];
      return [
        `? inconclusive: limit exceeded: ${comparison.bound}`,
        `  no trace of up to ${comparison.depth} messages distinguishes the diagrams`,
      ];
    case 'different':
      return differenceLines(both, comparison);
  }
}

const SIDES = ['A', 'B'] as const;

function differenceLines(both: Both, difference: Comparison & { readonly kind: 'different' }): readonly string[] {
  const { allowedBy, at, trace, expected } = difference;
  const [lax, strict] = [SIDES[allowedBy], SIDES[allowedBy === 0 ? 1 : 0]];
  const stricter = both[allowedBy === 0 ? 1 : 0];
  const rows = trace.map((step, index) => stepCells(both, step, at === 'goes-on' && index === trace.length - 1));
  const columns = [0, 1].map((column) => Math.max(0, ...rows.map((cells) => cells[column]?.length ?? 0)));
  const claim =
    at === 'goes-on'
      ? `${lax} allows this trace, ${strict} does not allow its last message:`
      : trace.length === 0
        ? `${lax} allows an empty trace, ${strict} does not`
        : `after this trace ${lax} may end, and ${strict} may not:`;
  return [
    `✗ different: ${claim}`,
    ...rows.map(
      ([mark = '', text = '', where = '']) =>
        `  ${mark.padEnd(columns[0] ?? 0)} ${text.padEnd(columns[1] ?? 0)}   ${where}`,
    ),
    ...expectedLines(stricter, expected, strict),
  ];
}

const END_WORDS = { both: '', send: ' (sent)', receive: ' (received)' } as const;

/**
 * The cells of one step: a marker, the message as the first diagram that has it words it, and its line in each diagram.
 */
function stepCells(both: Both, { end, arrows }: ComparedStep, isLast: boolean): readonly string[] {
  const side = arrows[0].length > 0 ? 0 : 1;
  const drawn = both[side].drawn[arrows[side][0] ?? -1];
  const places = arrows.map((own, index) => {
    const lines = own.map((arrow) => both[index === 0 ? 0 : 1].drawn[arrow]?.line ?? 0);
    return lines.length === 0
      ? `${SIDES[index] ?? ''}: –`
      : `${SIDES[index] ?? ''}: line ${[...new Set(lines)].join(' or ')}`;
  });
  return [isLast ? '✗' : '|', `${drawn === undefined ? '' : arrowText(drawn)}${END_WORDS[end]}`, places.join('   ')];
}

const EXPECTED_MAX = 6;

function expectedLines(contract: Contract, expected: readonly number[], side: string): readonly string[] {
  if (expected.length === 0) return [`there ${side} allows nothing more`];
  const arrows = expected.flatMap((index) => contract.drawn[index] ?? []);
  const lines = arrows.map((arrow) => `${arrow.file}:${arrow.line}  ${arrowText(arrow)}`);
  return [`there ${side} allows:`, ...firstOf(lines, EXPECTED_MAX).map((line) => `  ${line}`)];
}
