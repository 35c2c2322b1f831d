/** Injects single faults, mends them after their time, and keeps a list of them. */
import { pause } from '../../e2e/until.ts';
import type { NodeId } from '../addresses.ts';
import { type Machines, NoJvmError } from '../machines.ts';
import { failuresOf, type NodesByRole } from './faults.ts';
import { type Fault, type FaultKind, isOfCluster } from './schedule.ts';

export interface Injected {
  readonly kind: FaultKind;
  /** The kind and the place, as in the output. */
  readonly text: string;
  /** The nodes that it has hit. A cut link between two nodes hits both. */
  readonly nodes: readonly NodeId[];
  /** Wall times. */
  readonly fromMs: number;
  readonly mendedMs: number;
}

export class Injector {
  /** Those that are mended. */
  readonly faults: Injected[] = [];
  readonly #machines: Machines;
  readonly #report: (line: string) => void;

  constructor(machines: Machines, report: (line: string) => void) {
    this.#machines = machines;
    this.#report = report;
  }

  /** Returns when the fault is mended. */
  async run(fault: Fault, roles: NodesByRole): Promise<void> {
    await pause(fault.afterMs);
    const { kind, role, peer } = fault;
    const failures = failuresOf(fault, roles);
    const peers = kind === 'cut-link' ? [roles[peer]] : [];
    const place = [`of node ${roles[role]} (${role})`, ...peers.map((node) => `to node ${node}`)];
    const text = [kind, ...(isOfCluster(kind) ? [] : place)].join(' ');
    const fromMs = Date.now();
    try {
      this.#machines.inject(...failures);
    } catch (thrown) {
      if (!(thrown instanceof NoJvmError)) throw thrown;
      this.#report(`left out ${text}: ${thrown.message}`);
      return;
    }
    this.#report(text);
    await pause(fault.lengthMs);
    // A node that stops may wait for a quorum, and so for the start of another node.
    await Promise.all(failures.map((failure) => this.#machines.mend(failure)));
    const nodes = [...failures.map(({ node }) => node), ...peers];
    this.faults.push({ kind, text, nodes, fromMs, mendedMs: Date.now() });
    this.#report(`mended ${text}`);
  }
}
