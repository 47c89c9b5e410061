/** A system of nodes as a config states it. docs/guides/nodes.md describes each key. */

/** How to start the nodes of one participant. */
export interface NodeSettings {
  readonly command: string;
  /** A number, or a range such as `1..5`. Without it, there is one node. */
  readonly count?: number | string;
  /** A phrase that a node prints when it is ready, or a command that then exits with 0. Default: its port is open. */
  readonly ready?: string | { readonly command: string };
  /** The file or the URL of its trace. Default: its output. With `false`, only other nodes log its messages. */
  readonly trace?: string | boolean;
  readonly endpoint?: string;
  /** Replaces the `faults` of the system. */
  readonly faults?: string | readonly string[];
  /** By name: the text of a file that is written into its folder. */
  readonly files?: Readonly<Record<string, string>>;
  /** A command that runs to its end before the node's first start. */
  readonly before?: string;
  /** It starts when these nodes are ready. */
  readonly after?: string | readonly string[];
  /** The participants that any of its members may be. */
  readonly roles?: readonly string[];
  /** A phrase of its log. The value `{alias}` is read as its name in all logs. */
  readonly alias?: string;
}

/** The command that starts one run. */
export interface ClientSettings {
  readonly command: string;
  /** The most clients at a time. */
  readonly count?: number;
  readonly trace?: 'stdout';
}

/** The command that prints what the system has of one run. */
export interface ReadSettings {
  readonly command: string;
  /** Members may lag, or the command consumes what it reads. */
  readonly eventually?: boolean;
}

/** A placeholder with one item for each member. */
export interface ListSettings {
  readonly of: string;
  readonly item: string;
  /** Default: a comma. */
  readonly join?: string;
}

/** Any system whose nodes talk over TCP. A plain string is a command. */
export interface GridNodes {
  /** By participant. */
  readonly nodes: Readonly<Record<string, string | NodeSettings>>;
  readonly client: string | ClientSettings;
  readonly read?: string | ReadSettings | undefined;
  /** A command that runs once, when all nodes are ready. It is not in the trace. */
  readonly setup?: string | undefined;
  /** Where the arrows are taken from. By default, the first scenario decides. */
  readonly trace?: 'wire' | 'logs' | undefined;
  /** Starts new nodes for each scenario, whose start is then a part of it. */
  readonly fresh?: boolean | undefined;
  /** What the nodes should survive: `all`, `none`, or some of `crash`, `disconnect`, `pause` and `partition`. */
  readonly faults?: string | readonly string[] | undefined;
  /** With `shared`, all senders know a node by the same address. */
  readonly addresses?: 'shared' | undefined;
  /** By the name of its placeholder. */
  readonly lists?: Readonly<Record<string, ListSettings>> | undefined;
  /** Where the commands run. Default: the current folder. */
  readonly folder?: string;
}
