/** What `quorate adopt` prints about a step of the migration, and the sentences that several steps share. */
import { adoptCommand } from '../../migration/adoption/kafka-guard.ts';

export interface StepReport {
  /** What will happen, for the confirmation; null: the step was done before. */
  readonly consequences: string | null;
  /** The JSON output. */
  readonly data: object;
  readonly lines: readonly string[];
}

export function waitLine(file: string, flags: '--status' | '--back --status' = '--status'): string {
  return `Before you stop another node, wait for: ${adoptCommand(file, flags)} --wait`;
}
