import type { WireClient, WireMessage, WireScenario } from '../../core/trace/index.ts';
import type { WireArrow, WireDiagram } from './arrows.ts';
import type { Lessons } from './lessons.ts';
import type { Links } from './owners.ts';

/** A message that is an arrow. A reply has the request that it answers. */
export interface Found {
  readonly arrow: WireArrow;
  readonly message: WireMessage;
  readonly call?: Found | undefined;
}

/** One run through the diagram. A client may make several. */
export interface WireRun {
  /** The client's ID, with a number from its second run on. */
  readonly id: string;
  /** Its place among the client's runs, from 0. */
  readonly ordinal: number;
  readonly client: WireClient;
  readonly scenario: WireScenario;
  /** The messages that may be its own. */
  readonly messages: WireMessage[];
  readonly found: Found[];
  /** The replies that report an error which no arrow draws, each with its request. */
  readonly errors: Found[];
  /** The replies that were taken for their arrow, although no undisturbed run has their words. */
  readonly unusual: Found[];
}

/** What all runs of one record are read with. */
export interface Context {
  readonly diagram: WireDiagram;
  /** The arrows of the other diagrams. */
  readonly rivals: readonly WireArrow[];
  readonly links: Links;
  readonly lessons: Lessons;
}

/** A record as one diagram sees it. */
export interface WireReading extends Context {
  readonly runs: readonly WireRun[];
}
