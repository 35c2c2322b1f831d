/** Injects single faults, mends them after their time, and keeps a list of them. */
import { pause } from '../../e2e/until.ts';
import type { NodeId } from '../addresses.ts';
import { type Machines, NoJvmError } from '../machines.ts';
import { failuresOf, type NodesByRole, placeText, victimsOf } from './faults.ts';
import type { Fault, FaultKind } from './schedule.ts';

export interface Injected {
  readonly kind: FaultKind;
  /** The kind and the place, as in the output. */
  readonly text: string;
  /** The nodes that it has hit. */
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
    const failures = failuresOf(fault, roles);
    const text = placeText(fault, roles);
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
    this.faults.push({ kind: fault.kind, text, nodes: victimsOf(fault, roles), fromMs, mendedMs: Date.now() });
    this.#report(`mended ${text}`);
  }
}
