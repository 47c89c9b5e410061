/** What is usual for one size of cluster. */
export interface Calibration {
  /** How often an answer has the ID that it is asked for: if that was never written, and if it was once. */
  readonly unwritten: number;
  readonly written: number;
  /** A second read no longer finds a run. */
  readonly consumes: boolean;
  /** The labels of the arrows of the confirmed run. */
  readonly usualArrows: readonly string[];
}
