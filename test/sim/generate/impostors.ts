/** Generates false claims of clients and controllers. */

import { MAX_EPOCH } from '../../../src/base/ids.ts';
import type { Random } from '../../../src/base/random.ts';
import { brokerIds, type ClientOp, controllerIds, type Fault, type ScenarioConfig } from '../scenario.ts';
import { between, chance, pick, uniform } from '../world/random-streams.ts';

const MEAN_GAP_MS = 700;
const FIRST_MS = 1_000;
/** The number of records between snapshots in scenarios without snapshots. */
const UNREACHABLE_RECORDS = 1_000_000;

/**
 * Generates clients with false or outdated claims: to be a voter, to be registered, or to have a position in the log.
 */
export function generateImpostors(config: ScenarioConfig, random: Random): ClientOp[] {
  const ops: ClientOp[] = [];
  const brokers = brokerIds(config);
  for (;;) {
    const atMs = (ops.at(-1)?.atMs ?? FIRST_MS) + uniform(random, 0, 2 * MEAN_GAP_MS);
    if (atMs >= config.activeMs) return ops;
    const node = pick(random, controllerIds(config));
    const draw = random.nextInt(3);
    if (draw === 0) ops.push({ kind: 'twin', atMs, node });
    else if (draw === 1) {
      const epochsOff = chance(random, 0.7) ? -1 : 1;
      ops.push({ kind: 'strayFollow', atMs, node, epochsOff, fromLogStart: isTrimmed(config) && chance(random, 0.5) });
    } else {
      const wantShutDown = chance(random, 0.2);
      const wantFence = !wantShutDown && chance(random, 0.2);
      const brokerId = brokers.length === 0 ? 0 : pick(random, brokers);
      ops.push({ kind: 'lateHeartbeat', atMs, brokerId, wantFence, wantShutDown });
    }
  }
}

/** Whether the beginning of the log is deleted during the run. */
function isTrimmed({ limits }: ScenarioConfig): boolean {
  return limits.snapshotRecords < UNREACHABLE_RECORDS;
}

const HAS_WRONG_EPOCHS = 0.1;
const WRONG_EPOCH_GAP_MS = 400;
const FIRST_WRONG_EPOCH_MS = 300;
/** Results of truncation to 32 bits, of an overflow, or of a missing value. */
const IMPOSSIBLE = [MAX_EPOCH, MAX_EPOCH + 1, 2 ** 32 - 1, 2 ** 53 - 1];

/**
 * Generates false claims about epochs: messages with the largest epochs and beyond, and candidates that are not voters.
 */
export function generateWrongEpochs(config: ScenarioConfig, random: Random): { ops: ClientOp[]; faults: Fault[] } {
  const ops: ClientOp[] = [];
  const faults: Fault[] = [];
  const ids = controllerIds(config);
  if (!chance(random, HAS_WRONG_EPOCHS)) return { ops, faults };
  for (let atMs = FIRST_WRONG_EPOCH_MS; atMs < config.activeMs; atMs += uniform(random, 0, 2 * WRONG_EPOCH_GAP_MS)) {
    const [from, to] = [pick(random, ids), pick(random, ids)];
    if (chance(random, 0.6)) faults.push({ kind: 'wrongEpoch', atMs, from, to, epoch: pick(random, IMPOSSIBLE) });
    else {
      const epochsAhead = between(random, 1, 3);
      ops.push({ kind: 'stranger', atMs, node: to, guise: 'withoutVote', message: 'Vote', epochsAhead });
    }
  }
  return { ops, faults };
}
