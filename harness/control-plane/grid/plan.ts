/** Finds the operations that exercise a diagram by trying them, and plays those at each replica count, without delays. */
import type { Contract } from '../../core/contract/index.ts';
import { isFailure, PLAIN, type Trial as GridTrial } from '../../grid/index.ts';
import { USUAL_SIZE, type Operation, type Size } from '../../sources/kubernetes/situations/index.ts';
import { drawnRepertoire, firstActions, fullRepertoire, type Repertoire } from './drawn-operations.ts';
import { namedSizes, SIZES } from './operations.ts';
import { isPlayable } from './squares.ts';
import type { PlanePlayer, Recording, Square } from './types.ts';

/** An operation at one replica count, which was played once. */
export type Trial = GridTrial<Square, Recording>;

/** The rows of a diagram's grid. */
export interface Plan {
  readonly contract: Contract;
  /** The diagram's own operations, which get every schedule. */
  readonly own: readonly Trial[];
  /** The other operations that start its flow. They reach no further arrow. */
  readonly others: readonly Trial[];
}

/** The most actions that follow the creation of an object. */
const ACTIONS_MAX = 4;

const fails = ({ cell }: Trial): boolean => isFailure(cell.verdict);

const reachedIn = ({ cell }: Trial): readonly number[] =>
  cell.verdict.arrows.filter(({ events }) => events > 0).map(({ index }) => index);

function reachesMore(trial: Trial, others: readonly Trial[]): boolean {
  const known = new Set(others.flatMap(reachedIn));
  return reachedIn(trial).some((arrow) => !known.has(arrow));
}

/** Each kind of object gets its own operation, so that a diagram about a pod meets bare and owned ones. */
function ownAmong(trials: readonly Trial[]): Trial[] {
  const own: Trial[] = [];
  for (const trial of trials) {
    const ofKind = own.filter(({ square }) => square.operation.kind === trial.square.operation.kind);
    if (ofKind.some(fails)) continue;
    if (fails(trial) || reachesMore(trial, ofKind)) own.push(trial);
  }
  return own;
}

/** Chooses the operations of one diagram. */
export class Planner {
  readonly #contract: Contract;
  readonly #player: PlanePlayer;
  readonly #isSimulated: boolean;
  readonly #repertoire: Repertoire;
  readonly #named: readonly Size[] | undefined;

  constructor(contract: Contract, player: PlanePlayer, isSimulated: boolean) {
    this.#isSimulated = isSimulated;
    this.#contract = contract;
    this.#player = player;
    this.#repertoire = isSimulated ? fullRepertoire(contract) : drawnRepertoire(contract);
    this.#named = namedSizes(contract);
  }

  async plan(): Promise<Plan> {
    const contract = this.#contract;
    const usual = await this.#tryUsualOperations();
    const own = ownAmong(usual);
    const creations = usual.filter(({ square }) => square.operation.actions.length === 0);
    await this.#extend(own, [...new Set([...creations, ...own])]);
    // The verdict on a creation says why nothing matched.
    if (own.length === 0) return { contract, own, others: creations };
    const others = usual.filter((trial) => !own.includes(trial) && reachedIn(trial).length > 0);
    // On a server, the other operations are drawn too, as scaling up is in a diagram of a ReplicaSet.
    const areOthersVaried = !this.#isSimulated && !own.some(fails);
    return {
      contract,
      own: await this.#atEachSize(own),
      others: areOthersVaried ? await this.#atEachSize(others) : others,
    };
  }

  async #tryUsualOperations(): Promise<readonly Trial[]> {
    const lists = firstActions(this.#repertoire);
    const kinds = this.#repertoire.kinds.filter((kind) => this.#named === undefined || kind !== 'pod');
    const trials: Trial[] = [];
    for (const operation of kinds.flatMap((kind) => lists.map((actions) => ({ kind, actions }))))
      for (const size of this.#named ?? [USUAL_SIZE]) trials.push(...this.#kept(await this.#try(operation, size)));
    return trials;
  }

  /** Adds to `own` the operations that reach further arrows with one more action, such as a second request. */
  async #extend(own: Trial[], queue: Trial[]): Promise<void> {
    for (const {
      square: { operation, size },
    } of queue)
      for (const action of operation.actions.length < ACTIONS_MAX ? this.#repertoire.actions : []) {
        if (own.some(fails) || this.#reachesAll(own)) return;
        const longer = await this.#try({ ...operation, actions: [...operation.actions, action] }, size);
        const useful = longer.filter((trial) => reachesMore(trial, own));
        own.push(...this.#kept(useful));
        queue.push(...useful);
      }
  }

  #reachesAll(trials: readonly Trial[]): boolean {
    const reached = new Set(trials.flatMap(reachedIn));
    return this.#contract.messages.every(({ drawn }) => reached.has(drawn));
  }

  /** A bare pod has no count, and a diagram that names one is played only for that. */
  async #atEachSize(trials: readonly Trial[]): Promise<readonly Trial[]> {
    const isFixed = ({ operation }: Square): boolean => this.#named !== undefined || operation.kind === 'pod';
    const rows = trials
      .flatMap(({ square }) => (isFixed(square) ? [square] : SIZES.map((size) => ({ ...square, size }))))
      .filter(isPlayable);
    await this.#player.prepare(rows, (play) => {
      this.#player.keep(this.#player.check(this.#contract, play));
    });
    const played: Trial[] = [];
    for (const { operation, size } of rows) played.push(...this.#kept(await this.#try(operation, size)));
    // A grid that has stopped keeps the trials that it has.
    const isLost = ({ cell }: Trial): boolean => played.every((one) => one.cell.id !== cell.id);
    return this.#player.stoppedBy === undefined ? played : [...played, ...trials.filter(isLost)];
  }

  #kept(trials: readonly Trial[]): readonly Trial[] {
    for (const { cell } of trials) this.#player.keep(cell);
    return trials;
  }

  /** No trial if the operation cannot be performed. */
  async #try(operation: Operation, size: Size): Promise<readonly Trial[]> {
    if (!isPlayable({ operation, size })) return [];
    const square = { operation, size, schedule: PLAIN };
    const cell = await this.#player.cell(this.#contract, square);
    return cell === undefined ? [] : [{ square, cell }];
  }
}
