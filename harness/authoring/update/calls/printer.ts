/** Writes a stretch of the fresh diagram, with the author's own lines wherever they still apply. */
import { EMPTY_REPLY, type Arrow } from '../../record/index.ts';
import { indented, indentStep } from '../edits/arrows.ts';
import { isGuardNote, orphanedGuardNotes } from '../text/guard-notes.ts';
import type { Line, Splice } from '../text/lines.ts';
import { extentOf, type Branch, type Node, type Range } from '../text/outline.ts';
import { labelIn, newArrowOf, withLabel } from '../text/syntax.ts';
import { Kept, type Sources, type Wrap } from './kept.ts';
import { nodesIn, type Pairing } from './pairing.ts';
import type { Stretch } from './stretches.ts';
import { hasGoneArgument, hasOtherOutcomes, isProse, isRecordedLabel, isResultName, keepsGuard } from './words.ts';

/** What a printer reads. */
export interface Printing extends Sources {
  readonly isRecorded: boolean;
  /** Whether the kind and the statuses of an old arrow follow the fresh diagram. */
  readonly isOpen: (arrow: number) => boolean;
  /** The diagram's ID for a participant of the fresh diagram. */
  readonly idOf: (name: string) => string;
}

/** Fresh nodes, as lines without the indentation of their branch. */
interface Piece {
  readonly nodes: Range;
  readonly lines: readonly Line[];
}

/** A branch of a fresh fragment. `twin` is the old branch whose first line it may keep. */
interface Operand {
  readonly guard: string | undefined;
  readonly twin: Branch | undefined;
  readonly body: readonly Line[];
}

const ACTIVATION = /^\s*(?:de)?activate\s/iu;

/** Prints one stretch. */
export class Printer {
  readonly #printing: Printing;
  readonly #stretch: Stretch;
  readonly #kept: Kept;
  readonly #wraps: readonly Wrap[];
  readonly #step: string;

  constructor(printing: Printing, stretch: Stretch) {
    this.#printing = printing;
    this.#stretch = stretch;
    this.#kept = new Kept(printing, stretch);
    this.#wraps = this.#kept.wrapsIn(stretch.old);
    this.#step = indentStep(printing.context);
  }

  /** Undefined if the old lines cannot be edited. */
  get splice(): Splice | undefined {
    const { old, fresh } = this.#stretch;
    const extent = nodesIn(old).every((node) => node.extent !== null) ? extentOf(old) : null;
    const spans = old.map((node) => this.#printing.old.spanOf(node));
    const [at = 0, last = 0] = [spans[0]?.first, spans.at(-1)?.last];
    const alone = this.#wraps.filter(({ cover }) => cover.length === 0).flatMap(({ above }) => above);
    const lines = [...alone, ...this.#sequence(fresh)].filter((line) => !this.#isOutdatedNote(line));
    return extent === null ? undefined : { at, remove: last - at + 1, insert: indented(extent.prefix, lines) };
  }

  /** The fresh diagram has its own notes on guards. In any other diagram, one goes with the last call that it protects. */
  #isOutdatedNote({ text, origin = 0 }: Line): boolean {
    const { isRecorded, context, pairing } = this.#printing;
    if (origin === 0 || !isGuardNote(text) || isProse(text.replace(/^[^:]*:/u, ''))) return false;
    const lost = nodesIn(this.#stretch.old).filter(({ arrows }) => arrows.every((one) => pairing.lost.has(one)));
    return isRecorded || orphanedGuardNotes(context.lines, lost).includes(origin);
  }

  #sequence(nodes: Range): Line[] {
    const pieces: Piece[] = nodes.map((node) => ({
      nodes: [node],
      lines: [...this.#notesOf(node), ...this.#linesOf(node)],
    }));
    for (const { cover, above, below, frame } of this.#wraps.filter((one) =>
      nodes.some((node) => node === one.cover[0]),
    )) {
      const holds = (piece: Piece): boolean => piece.nodes.some((node) => cover.includes(node));
      const at = pieces.findIndex(holds);
      const inner = pieces.splice(at, pieces.findLastIndex(holds) - at + 1);
      const lines = indented(
        frame === undefined ? '' : this.#step,
        inner.flatMap((piece) => piece.lines),
      );
      pieces.splice(at, 0, { nodes: inner.flatMap((piece) => piece.nodes), lines: [...above, ...lines, ...below] });
    }
    return pieces.flatMap(({ lines }) => lines);
  }

  #notesOf(node: Node): Line[] {
    const { pairing, context, idOf, isRecorded } = this.#printing;
    const { notes = [] } = (isRecorded && pairing.blocks.get(node)) || {};
    const sender = idOf(pairing.arrows[node.arrows[0] ?? -1]?.from ?? '');
    return notes.map((text) => ({
      text: `note right of ${context.syntax.name(sender)}: ${context.syntax.text(text)}`,
    }));
  }

  #linesOf(node: Node): Line[] {
    const { pairing } = this.#printing;
    const block = pairing.blocks.get(node);
    if (block === undefined) return [];
    if (!('operands' in block)) return this.#arrow(block, node.arrows[0] ?? -1);
    const own = node.branches.map((branch, at) => ({
      guard: block.operands[at]?.guard,
      twin: pairing.twins.get(branch),
      body: this.#sequence(branch.nodes),
    }));
    // The author's frame has the same condition.
    if (own.length === 1 && this.#wraps.some(({ frame }) => frame !== undefined && frame === own[0]?.twin))
      return own.flatMap(({ body }) => body);
    const operands = this.#withUntested(node, own).flatMap((one, at) => [
      this.#headOf(at === 0 ? block.kind : this.#dividerOf(block.kind), one),
      ...indented(this.#step, one.body),
    ]);
    return [...operands, { text: 'end' }];
  }

  #dividerOf(kind: string): string {
    return kind === 'par' ? this.#printing.context.syntax.and : 'else';
  }

  /** The branches of the old fragment that no test takes stay in it. */
  #withUntested({ kind }: Node, own: readonly Operand[]): Operand[] {
    const twin = own.find((one) => one.twin?.owner?.kind === kind)?.twin;
    const { branches = [] } = twin?.owner ?? {};
    const untested = (some: readonly Branch[]): Operand[] =>
      some
        .filter((one) => this.#printing.pairing.isUntested(one))
        .map((one) => ({ guard: undefined, twin: one, body: this.#kept.bodyOf(one) }));
    const at = branches.findIndex((one) => one === twin);
    return [...untested(branches.slice(0, at)), ...own, ...untested(branches.slice(at))];
  }

  #headOf(keyword: string, { guard, twin }: Operand): Line {
    const { context, isRecorded } = this.#printing;
    const [, written = keyword, rest = ''] = /^[\s>]*(\w+)(.*)$/u.exec(context.lines.at(twin?.line ?? 0)) ?? [];
    if (twin !== undefined && (guard === undefined || keepsGuard(rest.trim(), guard, isRecorded)))
      return { text: (written.toLowerCase() === keyword ? written : keyword) + rest, origin: twin.line };
    return { text: `${keyword} ${context.syntax.text(guard ?? '')}`.trimEnd() };
  }

  #arrow(arrow: Arrow, index: number): Line[] {
    const { pairing, context, old } = this.#printing;
    const origin = pairing.origins.paired.get(index);
    const [node] = pairing.old.pathOf(origin ?? -1);
    if (origin === undefined || !node?.extent) return this.#newArrow(arrow, index);
    const { first, last } = old.spanOf(node);
    const { line } = node.extent;
    const isGone = arrow.text === EMPTY_REPLY && this.#isOutdated(origin, arrow);
    const hasLostReply = context.draft.diagram.messages.some(
      (_, one) => pairing.lost.has(one) && this.#printing.callOf(one) === origin,
    );
    return old
      .relative(node, first, last)
      .filter((one) => !(hasLostReply && ACTIVATION.test(one.text)) && !(isGone && one.origin === line))
      .map((one) =>
        one.origin === line ? { ...one, text: this.#statement(one.text, origin, arrow, hasLostReply) } : one,
      );
  }

  /** The old statement, with the ends, the kind and the label that it needs now. */
  #statement(written: string, origin: number, arrow: Arrow, hasLostReply: boolean): string {
    const { context, idOf, isOpen } = this.#printing;
    const message = context.draft.diagram.messages[origin];
    if (message === undefined || origin === this.#printing.pairing.origins.start) return written;
    const before = newArrowOf(message);
    const kind = isOpen(origin) && ![before.kind, arrow.kind].includes('reply') ? kindOf(arrow) : before.kind;
    const now = { ...before, from: idOf(arrow.from), to: idOf(arrow.to), kind };
    const own = hasLostReply ? context.syntax.copy(message) : written;
    const statement = JSON.stringify(now) === JSON.stringify(before) ? own : context.syntax.arrow(now);
    const label = this.#isOutdated(origin, arrow) ? context.syntax.text(arrow.text) : labelIn(written);
    return labelIn(statement) === label ? statement : withLabel(statement, () => label);
  }

  #isOutdated(origin: number, arrow: Arrow): boolean {
    const { isRecorded, isOpen, context, idOf } = this.#printing;
    const { text = '', to } = context.draft.diagram.messages[origin] ?? {};
    if (arrow.kind !== 'reply') return isRecorded && this.#isFromSource(text, arrow);
    return (
      (isOpen(origin) && hasOtherOutcomes(text, arrow)) || (isRecorded && isResultName(text, to !== idOf(arrow.to)))
    );
  }

  /** Whether `record` wrote the label of a call, from this source or an earlier one. */
  #isFromSource(label: string, arrow: Arrow): boolean {
    const { origins, arrows } = this.#printing.pairing;
    return isRecordedLabel(label, arrow) || hasGoneArgument(label, [origins.written[arrows.indexOf(arrow)]]);
  }

  /** A further arrow for the same expression has the author's label too. Only a recorded diagram gets new results. */
  #newArrow(arrow: Arrow, index: number): Line[] {
    const { pairing, context, idOf, isRecorded } = this.#printing;
    const isResult = arrow.kind === 'reply' && arrow.isExit !== true;
    if (isResult && (!isRecorded || arrow.text === EMPTY_REPLY)) return [];
    const same = sameCallOf(pairing, index) ?? -1;
    const line = context.draft.diagram.messages[same]?.at.line;
    const isFresh = line === undefined || this.#isOutdated(same, arrow);
    const label = isFresh ? context.syntax.text(arrow.text) : labelIn(context.lines.at(line));
    const statement = context.syntax.arrow({
      from: idOf(arrow.from),
      to: idOf(arrow.to),
      kind: kindOf(arrow),
      label: '',
    });
    return [{ text: withLabel(statement, () => label) }];
  }
}

const kindOf = ({ kind }: Arrow): 'call' | 'reply' | 'async' => (kind === 'reply' || kind === 'async' ? kind : 'call');

/** The old arrow of the same call site, or else the only one of a call that is written in the same way. */
function sameCallOf({ origins: { candidates, written }, heirs, arrows }: Pairing, index: number): number | undefined {
  const own = candidates[index] ?? [];
  const paired = own.flatMap((old) => [heirs.get(old) ?? []].flat().map((heir) => ({ old, heir })));
  const alike = paired.filter(
    ({ heir }) => written[heir] === written[index] && arrows[heir]?.message === arrows[index]?.message,
  );
  return (alike.length === 1 ? alike[0] : paired.find(({ heir }) => arrows[heir]?.site === arrows[index]?.site))?.old;
}
