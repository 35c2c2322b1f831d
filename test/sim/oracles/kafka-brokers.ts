import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { describeState, type StateDescription } from '../../metadata/describe-state.ts';
import type { LogClient } from '../kafka/log-client.ts';
import { firstEndingPast } from './log-mirror.ts';
import { isSampled, RecordOracle } from './oracle.ts';

interface Unit {
  readonly end: number;
  /** The controllers' state after it; null: not checked. */
  readonly image: string | null;
}

/** Compares the image of a Kafka broker, which is built from Kafka's records, with the committed log. */
export class KafkaBrokers extends RecordOracle<{ readonly isPresent: boolean }> {
  readonly id = 'C6';
  readonly invariant =
    "a Kafka broker that follows the log is told nothing that ends it, and shows the controllers' metadata";
  readonly #units: Unit[] = [{ end: 0, image: null }];
  #state: MetadataState | null = null;
  /** The offset of the last comparison. */
  #lookedAt = -1;
  /** Number of comparisons between the two images. */
  compared = 0;

  /** `isPresent`: this scenario has such a broker. */
  override unit(_records: readonly MetadataRecord[], state: MetadataState): void {
    if (!this.given.isPresent) return;
    this.#state = state;
    this.#units.push({
      end: state.appliedEndOffset,
      image: isSampled(state) ? textOf(visibleToKafka(state)) : null,
    });
  }

  ended(why: string): never {
    this.fail(`the broker's process has ended: ${why}`);
  }

  /** Called after each answer that the broker has processed. */
  shows({ image, logEnd }: LogClient): void {
    if (image.isInTransaction || logEnd === this.#lookedAt) return;
    this.#lookedAt = logEnd;
    const held = this.#units[firstEndingPast(this.#units, logEnd) - 1]?.image ?? null;
    if (held === null) return;
    this.compared++;
    this.#compare(textOf(image.describe()), held, logEnd);
  }

  /** Called when everything is healed and quiet, and the broker has the whole log. */
  checkFully({ image, logEnd }: LogClient): void {
    if (this.#state === null) return;
    this.#compare(textOf(image.describe()), textOf(visibleToKafka(this.#state)), logEnd);
  }

  #compare(shown: string, held: string, end: number): void {
    if (shown === held) return;
    let at = 0;
    while (shown[at] === held[at]) at++;
    const part = (text: string): string => text.slice(Math.max(0, at - 60), at + 60);
    this.fail(`at ${end} the broker shows …${part(shown)}…; the controllers hold …${part(held)}…`);
  }
}

/** Kafka's brokers see no move jobs, no marks of brokers, and not quorate.version. */
function visibleToKafka(state: MetadataState): StateDescription {
  const {
    moveJobs: _jobs,
    plannedMoves: _moves,
    decommissionedBrokers: _marks,
    demotedBrokers: _demoted,
    restartJobs: _restarts,
    ...visible
  } = describeState(state);
  const { 'quorate.version': _level, ...features } = visible.features;
  return { ...visible, features };
}

/** Fields whose order has no meaning. */
const UNORDERED = ['addingReplicas', 'removingReplicas'];

function textOf(description: StateDescription): string {
  return JSON.stringify(description, (key, value: unknown) =>
    UNORDERED.includes(key) ? [...(value as readonly number[])].sort((a, b) => a - b) : value,
  );
}
