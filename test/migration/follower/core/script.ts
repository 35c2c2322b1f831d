/**
 * The commands of the golden scripts. A position is OFFSET@EPOCH, and a batch of one record is its position, with
 * `/1+2+3` if it names voters. Lists have commas. A stand-in is node 1.
 *
 * - `shadow`, `stand-in [voters=1,2,3] [epoch=N] [leader=N] [log=BATCHES]`: starts the follower.
 * - `fetched leader=N@EPOCH [error=CODE] [committed=N] [log=BATCHES] [diverges=POSITION] [snapshot=POSITION]`,
 *   `part leader=N@EPOCH [error=CODE]`, `rejected CODE`, `failed HOW`: the outcome of the last fetch.
 * - `vote|pre-vote from=N@EPOCH end=POSITION [cluster=ID] [directory=N]`, `begin from=N@EPOCH`, `end from=N@EPOCH`.
 * - `written`, `wait MS`, `status`.
 */
import { assertNever, must } from '../../../../src/base/assert.ts';
import { type ErrorCode, errorCodeOf } from '../../../../src/base/error.ts';
import {
  type FileChange,
  FOLLOWER_LIMITS,
  type FollowerEffect,
  type FollowerEvent,
  type NoResponse,
} from '../../../../src/migration/follower/core/events.ts';
import { FollowerCore } from '../../../../src/migration/follower/core/follower-core.ts';
import type { CheckedBatch } from '../../../../src/net/kafka/log/checked-batch.ts';
import * as kafka from './kafka-messages.ts';

type Values = ReadonlyMap<string, string>;
const FETCH_BYTES = 100;

export class Script {
  #started: FollowerCore | null = null;
  #nowMs = 0;
  #fetch: Extract<FollowerEffect, { kind: 'fetch' | 'fetchSnapshot' }> | null = null;

  run(command: string): readonly string[] {
    const [name = '', ...words] = command.split(' ');
    const values: Values = new Map(words.map((word) => word.split('=') as [string, string]));
    if (name === 'status') return [this.#status()];
    if (name === 'shadow' || name === 'stand-in') this.#start(name === 'shadow', values);
    if (name === 'wait') this.#nowMs += Number(words[0]);
    const effects = this.#core.step(this.#eventOf(name, words[0] ?? '', values), this.#nowMs);
    for (const effect of effects) if (effect.kind === 'fetch' || effect.kind === 'fetchSnapshot') this.#fetch = effect;
    return effects.flatMap(describe);
  }

  get #core(): FollowerCore {
    return must(this.#started, 'the script has started no follower');
  }

  #start(isShadow: boolean, values: Values): void {
    const config = {
      self: isShadow ? null : { id: 1, directoryId: kafka.uuidOf(1) },
      clusterId: kafka.CLUSTER_ID,
      bootstrapServers: isShadow ? [2, 3].map((id) => kafka.peer(id).address) : [],
      voters: listOf(values.get('voters')).map((id) => kafka.peer(Number(id))),
      listenerName: 'CONTROLLER',
      limits: { ...FOLLOWER_LIMITS, fetchBytes: FETCH_BYTES },
    };
    const leaderId = values.has('leader') ? Number(values.get('leader')) : null;
    const quorumState = { epoch: Number(values.get('epoch') ?? 0), leaderId, voted: null };
    this.#started = new FollowerCore(config, { quorumState, snapshot: null, batches: batchesOf(values) }, this.#nowMs);
  }

  #eventOf(name: string, first: string, values: Values): FollowerEvent {
    const id = this.#fetch?.id ?? 0;
    const [sender, senderEpoch] = pairOf(values.get('from') ?? values.get('leader'));
    const outcome = { leaderId: sender, leaderEpoch: senderEpoch, error: (values.get('error') ?? 'NONE') as ErrorCode };
    switch (name) {
      case 'shadow':
      case 'stand-in':
      case 'wait':
        return { kind: 'tick' };
      case 'written':
        return { kind: 'written' };
      case 'failed':
        return { kind: 'fetchFailed', id, failure: first as NoResponse, message: `the controller is ${first}` };
      case 'rejected':
        return { kind: 'fetched', id, body: kafka.rejectedFetch(first as ErrorCode) };
      case 'fetched': {
        const position = (key: string): { endOffset: number; epoch: number } => {
          const [endOffset, epoch] = pairOf(values.get(key));
          return { endOffset, epoch };
        };
        const content = {
          highWatermark: Number(values.get('committed') ?? -1),
          records: kafka.bytesOf(batchesOf(values)),
          divergingEpoch: position('diverges'),
          snapshotId: position('snapshot'),
        };
        return { kind: 'fetched', id, body: kafka.fetchResponse({ ...outcome, ...content }) };
      }
      case 'part': {
        const sent = this.#fetch?.kind === 'fetchSnapshot' ? this.#fetch.body.topics[0]?.partitions[0] : null;
        const { snapshotId, position } = must(sent, 'no part of a snapshot was requested');
        const snapshot = kafka.snapshot(snapshotId.endOffset, snapshotId.epoch);
        return { kind: 'snapshotFetched', id, body: kafka.snapshotResponse(outcome, snapshot, position, FETCH_BYTES) };
      }
      case 'vote':
      case 'pre-vote': {
        const [lastOffset, lastOffsetEpoch] = pairOf(values.get('end'));
        const voter = { voterDirectoryId: kafka.uuidOf(Number(values.get('directory') ?? 1)) };
        const campaign = { replicaId: sender, replicaEpoch: senderEpoch, lastOffset, lastOffsetEpoch, ...voter };
        const body = kafka.voteRequest({ ...campaign, preVote: name === 'pre-vote' }, values.get('cluster'));
        return { kind: 'Vote', id: sender, body };
      }
      case 'begin':
        return { kind: 'BeginQuorumEpoch', id: sender, body: kafka.beginRequest(sender, senderEpoch) };
      case 'end':
        return { kind: 'EndQuorumEpoch', id: sender, body: kafka.endRequest(sender, senderEpoch) };
      default:
        throw new Error(`unknown command ${name}`);
    }
  }

  #status(): string {
    const { epoch, leader, end, voters, haveVotersChanged, isVoter, problem } = this.#core;
    const notes = [haveVotersChanged ? 'they have changed' : null, isVoter ? null : 'not a voter', problem];
    const facts = `epoch ${epoch}, leader ${leader?.id ?? 'none'}, end ${end.offset}@${end.epoch}`;
    return [`${facts}, voters [${voters.map(({ id }) => id)}]`, ...notes.filter((note) => note !== null)].join('; ');
  }
}

function listOf(text: string | undefined): readonly string[] {
  return text?.split(',') ?? [];
}

function pairOf(text = '-1@-1'): readonly [number, number] {
  const [first, second] = text.split('@');
  return [Number(first), Number(second)];
}

function batchesOf(values: Values): readonly CheckedBatch[] {
  return listOf(values.get('log')).map((text) => {
    const [position, voters] = text.split('/');
    const [at, epoch] = pairOf(position);
    return voters === undefined ? kafka.batch(at, epoch) : kafka.votersBatch(at, epoch, voters.split('+').map(Number));
  });
}

function positionsOf(batches: readonly CheckedBatch[]): string {
  return batches.map(({ baseOffset, epoch }) => `${baseOffset}@${epoch}`).join();
}

/** Probes have their own tests. */
function describe(effect: FollowerEffect): readonly string[] {
  switch (effect.kind) {
    case 'fetch': {
      const { fetchOffset, lastFetchedEpoch, currentLeaderEpoch } = must(effect.body.topics[0]?.partitions[0], 'fetch');
      const who = `as replica ${effect.body.replicaId} in epoch ${currentLeaderEpoch}`;
      return [`fetch ${fetchOffset}@${lastFetchedEpoch} from ${effect.to.host} ${who}`];
    }
    case 'fetchSnapshot':
      return [`fetch the snapshot from ${effect.to.host} at byte ${effect.body.topics[0]?.partitions[0]?.position}`];
    case 'probe':
      return [];
    case 'write':
      return [`write: ${describeChange(effect.change)}`];
    case 'respond': {
      const partition = effect.body.topics[0]?.partitions[0];
      if (partition === undefined) return [`to node${effect.id}: ${errorCodeOf(effect.body.errorCode)}`];
      const { errorCode, voteGranted, leaderId, leaderEpoch } = partition;
      const outcome = voteGranted ? 'granted' : errorCode === 0 ? 'no error, no vote' : errorCodeOf(errorCode);
      return [`to node${effect.id}: ${outcome}, epoch ${leaderEpoch}, leader ${leaderId}`];
    }
    case 'load':
      return [`load the snapshot ${effect.snapshot.id.offset}@${effect.snapshot.id.epoch}`];
    case 'commit':
      return [`commit ${positionsOf(effect.batches)}`];
    case 'fail':
      return [`fail with ${effect.failure.code}: ${effect.failure.message}`];
    default:
      return assertNever(effect);
  }
}

function describeChange(change: FileChange): string {
  switch (change.kind) {
    case 'quorumState': {
      const { epoch, leaderId, voted } = change.state;
      return `epoch ${epoch}, leader ${leaderId ?? 'none'}, voted for ${voted?.id ?? 'none'}`;
    }
    case 'append':
      return `append ${positionsOf(change.batches)}`;
    case 'truncate':
      return `truncate to ${change.endOffset}`;
    case 'install':
      return `install the snapshot ${change.snapshot.id.offset}@${change.snapshot.id.epoch}`;
    default:
      return assertNever(change);
  }
}
