/** One request that may write. Closed when its response was flushed, or its client is gone. */
export interface OpenRequest {
  /** Call before sending a write to the store. */
  writing(): void;
  /** Call when the store replies, with undefined if nothing was written. */
  wrote(revision: number | undefined): void;
  close(): void;
}

/**
 * Holds back notifications of a revision until its writer's response is flushed. A pending write holds back all
 * revisions, because its own is not known yet.
 */
export class WriteGate {
  readonly #requests = new Set<RequestState>();
  readonly #opened: () => void;

  /** `opened` is called whenever a revision may no longer be held back. */
  constructor(opened: () => void) {
    this.#opened = opened;
  }

  open(): OpenRequest {
    const [requests, opened] = [this.#requests, this.#opened];
    const state: RequestState = { unanswered: 0, revisions: [] };
    requests.add(state);
    return {
      writing() {
        state.unanswered++;
      },
      wrote(revision) {
        state.unanswered--;
        if (revision !== undefined) state.revisions.push(revision);
        opened();
      },
      close() {
        if (requests.delete(state)) opened();
      },
    };
  }

  holds(revision: number): boolean {
    for (const { unanswered, revisions } of this.#requests) {
      if (unanswered > 0 || revisions.includes(revision)) return true;
    }
    return false;
  }
}

interface RequestState {
  unanswered: number;
  readonly revisions: number[];
}
