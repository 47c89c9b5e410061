/** The beam search that maps arrows to operations. The kind of sample only decides which moves there are. */

/** One way to map the next arrow. */
export interface Move<State, Choice> {
  readonly choice: Choice;
  /** The evidence for this choice, less the evidence against it. */
  readonly gain: number;
  /** What later arrows may gain through this choice. It keeps the move in the beam, and is no part of its score. */
  readonly outlook?: number;
  /** The state after the move. It is only computed for the moves that stay in the beam. */
  readonly next: () => State;
}

/** What to map: `steps` arrows, in order. */
export interface Alignment<State, Choice> {
  readonly steps: number;
  readonly initial: State;
  /** Must return at least one move, such as leaving the arrow unmapped. */
  readonly movesOf: (state: State, step: number) => readonly Move<State, Choice>[];
}

/** A mapping of the first arrows, as its last move. */
export interface Path<State, Choice> {
  readonly state: State;
  readonly score: number;
  readonly last: { readonly choice: Choice; readonly before: Path<State, Choice> } | undefined;
}

/** The choice for one arrow. `margin` is the score that is lost by taking `rival`, the best other choice, instead. */
export interface Decision<Choice> {
  readonly choice: Choice;
  readonly rival: { readonly choice: Choice; readonly margin: number } | undefined;
}

/** How many rivals of a choice are followed, for how many further arrows, and with what beam. */
const RIVALS = { count: 3, steps: 8, width: 3 };

/** The best complete mappings, the best first. `width` mappings are kept after each arrow. */
export function bestPaths<State, Choice>(alignment: Alignment<State, Choice>, width: number): Path<State, Choice>[] {
  const start = { state: alignment.initial, score: 0, last: undefined };
  return extend(alignment, start, { from: 0, to: alignment.steps, width }).sort(byScore);
}

/** The choices of a mapping, each with its closest rival. `isRival` says whether another choice would matter. */
export function decisionsOf<State, Choice>(
  alignment: Alignment<State, Choice>,
  path: Path<State, Choice>,
  isRival: (other: Choice, chosen: Choice) => boolean,
): Decision<Choice>[] {
  const prefixes = [path];
  for (let at = path.last; at !== undefined; at = at.before.last) prefixes.unshift(at.before);
  return prefixes.slice(1).flatMap(({ last }, step) => {
    if (last === undefined) return [];
    const to = Math.min(alignment.steps, step + 1 + RIVALS.steps);
    const others = alignment.movesOf(last.before.state, step).filter(({ choice }) => isRival(choice, last.choice));
    const rivals = others
      .sort((one, other) => rankOf(other) - rankOf(one))
      .slice(0, RIVALS.count)
      .map((move) => {
        const ends = extend(alignment, after(last.before, move), { from: step + 1, to, width: RIVALS.width });
        return {
          choice: move.choice,
          margin: (prefixes[to]?.score ?? 0) - Math.max(...ends.map(({ score }) => score)),
        };
      });
    return { choice: last.choice, rival: rivals.sort((one, other) => one.margin - other.margin)[0] };
  });
}

function extend<State, Choice>(
  { movesOf }: Alignment<State, Choice>,
  start: Path<State, Choice>,
  { from, to, width }: { readonly from: number; readonly to: number; readonly width: number },
): Path<State, Choice>[] {
  let beam = [start];
  for (let step = from; step < to; step++)
    beam = beam
      .flatMap((path) => movesOf(path.state, step).map((move) => ({ path, move, score: path.score + rankOf(move) })))
      .sort(byScore)
      .slice(0, width)
      .map(({ path, move }) => after(path, move));
  return beam;
}

const after = <State, Choice>(before: Path<State, Choice>, move: Move<State, Choice>): Path<State, Choice> => ({
  state: move.next(),
  score: before.score + move.gain,
  last: { choice: move.choice, before },
});

const rankOf = ({ gain, outlook = 0 }: { readonly gain: number; readonly outlook?: number }): number => gain + outlook;

const byScore = (one: { readonly score: number }, other: { readonly score: number }): number => other.score - one.score;
