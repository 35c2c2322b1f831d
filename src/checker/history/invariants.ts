/** The invariants of a run, each in one line, and how to report violations. */

import type { ProcessEnd } from '../cluster/checked-process.ts';
import { seconds } from '../run.ts';

export const INVARIANTS = {
  'acked message kept':
    'a message acknowledged by the ISR is in the final read at its offset, with its content and leader epoch',
  'refused message absent': 'a message that was definitely rejected is never read',
  'at most once': 'no message is in the log twice',
  'nothing invented': 'every message read is one that was sent to that partition, with the content that was sent',
  'batch whole': 'the log has a contiguous prefix of the messages of each call, in order',
  'real-time order': 'a message sent after another one was acknowledged has a higher offset',
  'no gaps': 'a consumer sees offsets from 0, one after the other',
  'nothing changes': 'all readers get the same message at an offset, at any time',
  'epochs rise': 'leader epochs never fall along the offsets',
  'everything consumed': 'every consumer, live or final, reads each partition to the same end',
  'linearizable keys': 'a read of a key returns the last write before it, in one order that agrees with real time',
  'acked topic kept': 'a topic whose creation was acknowledged is there, with its partitions and replicas',
  'refused topic absent': 'a topic whose creation was definitely rejected, or never requested, does not exist',
  'isr full': 'after the faults every partition has a leader, and all its replicas are in sync',
  'progress after faults': 'after the faults everything works again in bounded time',
  'processes stay up': 'a process exits only because of a fault, for an allowed reason, or cleanly on request',
  'run not void': 'enough was acknowledged, consumed and broken that a loss would have shown',
} as const;

export type Invariant = keyof typeof INVARIANTS;

/** `Other`: the invariants of a run that checks something else than a broker. */
export interface Violation<Other extends string = never> {
  readonly invariant: Invariant | Other;
  readonly evidence: string;
}

/** Collects violations. Only the first few of each invariant are reported in full. */
export class Findings<Other extends string = never> {
  static readonly SHOWN_PER_INVARIANT = 8;
  readonly #byInvariant = new Map<Invariant | Other, string[]>();

  add(invariant: Invariant | Other, evidence: string): void {
    const found = this.#byInvariant.get(invariant);
    if (found === undefined) this.#byInvariant.set(invariant, [evidence]);
    else found.push(evidence);
  }

  /** Adds processes that should not have ended. */
  addEnds(ends: readonly ProcessEnd[]): void {
    for (const { process, cause, code, signal, atMs, excused, lastWords } of ends) {
      if (excused) continue;
      const how = signal === null ? `with code ${code}` : `by ${signal}`;
      this.add('processes stay up', `${process}, ${cause}, ended ${how} at ${seconds(atMs)}\n${lastWords}`);
    }
  }

  get violations(): readonly Violation<Other>[] {
    return [...this.#byInvariant].flatMap(([invariant, found]) => {
      const shown = found.slice(0, Findings.SHOWN_PER_INVARIANT).map((evidence) => ({ invariant, evidence }));
      const rest = found.length - shown.length;
      return rest === 0 ? shown : [...shown, { invariant, evidence: `and ${rest} more of this kind` }];
    });
  }
}

export function formatVerdict<Other extends string>(
  violations: readonly Violation<Other>[],
  texts: Readonly<Record<Invariant | NoInfer<Other>, string>>,
): string {
  if (violations.length === 0) return 'verdict: good';
  const lines = violations.map(({ invariant, evidence }) => `  ${invariant}: ${evidence.replaceAll('\n', '\n      ')}`);
  const invariants = [...new Set(violations.map(({ invariant }) => invariant))].map(
    (invariant) => `BROKEN ${invariant}: the checker expected that ${texts[invariant]}`,
  );
  return ['verdict: invariants are violated', ...lines, ...invariants].join('\n');
}
