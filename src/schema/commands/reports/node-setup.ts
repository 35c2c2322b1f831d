/** What a node with only a broker says about its setup. It has no port at which `doctor --cluster` could ask. */
import { bool, optional, string, uint64 } from '../../fields.ts';
import { message } from '../../message.ts';

/** The setup of a running node with only a broker. */
export interface NodeSetup {
  /** The release of Quorate. */
  readonly release: string;
  readonly runsAsRoot: boolean;
  /** The limit of its broker; null: it is not measured. */
  readonly maxOpenFiles: number | null;
  /** Why it cannot always disconnect the clients of its broker; null: it can. */
  readonly disconnectProblem: string | null;
}

export const nodeSetup = message<NodeSetup>({
  release: [1, string],
  runsAsRoot: [2, bool],
  maxOpenFiles: [3, optional(uint64)],
  disconnectProblem: [4, optional(string)],
});
