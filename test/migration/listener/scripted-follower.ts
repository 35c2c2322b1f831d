/** A follower whose view of Kafka's quorum a test sets, and what the leader of that quorum responds. */
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { KafkaReplayer, type ReplayedLog } from '../../../src/migration/follower/kafka-replayer.ts';
import type { FollowerStatus, KafkaVoter } from '../../../src/migration/follower/ports.ts';
import type { ApiRanges } from '../../../src/migration/listener/relay.ts';
import type { StandInVoter } from '../../../src/migration/listener/stand-in-requests.ts';
import { APIS, type ResponseFields } from '../../../src/net/kafka/wire/apis.ts';
import { CLUSTER_ID } from '../../engine/driver/small-cluster.ts';

export const NODE = 1;
export const ALIAS = 2_147_483_646;
export const EPOCH = 7;

/** Kafka's controllers also serve ControllerRegistration. */
export const KAFKA_APIS: ApiRanges = [
  ...Object.values(APIS).map(({ key, versions }) => ({
    apiKey: key,
    minVersion: versions[0],
    maxVersion: versions[1],
  })),
  { apiKey: 70, minVersion: 0, maxVersion: 0 },
];

export class ScriptedFollower implements StandInVoter {
  voters: readonly KafkaVoter[] = [1, 2, 3].map((id) => ({ id, address: { host: `node-${id}`, port: 9093 } }));
  /** null: there is none. */
  leaderId: number | null = 2;
  /** The requests of an election that it has got. */
  readonly calls: string[] = [];
  readonly #committed = new KafkaReplayer().end();

  status(): FollowerStatus {
    const { voters, leaderId } = this;
    const leader = voters.find(({ id }) => id === leaderId) ?? null;
    const log = { highWatermark: 0, end: { offset: offset(0), epoch: epoch(0) } };
    const more = { msSinceLeader: 0, problem: null, haveVotersChanged: false, isVoter: true };
    return { clusterId: CLUSTER_ID, epoch: epoch(EPOCH), leader, voters, ...log, ...more };
  }

  committed(): ReplayedLog {
    return this.#committed;
  }

  readonly vote: StandInVoter['vote'] = (_body, done) => this.#note('vote', done);
  readonly beginEpoch: StandInVoter['beginEpoch'] = (_body, done) => this.#note('begin', done);
  readonly endEpoch: StandInVoter['endEpoch'] = (_body, done) => this.#note('end', done);

  #note(call: string, done: (fields: { errorCode: number; topics: [] }) => void): void {
    this.calls.push(call);
    done({ errorCode: 0, topics: [] });
  }
}

type Fetched = ResponseFields<'Fetch'>['responses'][number]['partitions'][number];

/** The response of a controller that names `leaderId` as the leader. */
export function fetchResponse(leaderId: number, fields: Partial<Fetched> = {}): ResponseFields<'Fetch'> {
  const currentLeader = { leaderId, leaderEpoch: EPOCH };
  const empty = { errorCode: 0, highWatermark: 40, abortedTransactions: [], records: new Uint8Array() };
  return {
    responses: [{ topicId: ONE_UUID, partitions: [{ partitionIndex: 0, currentLeader, ...empty, ...fields }] }],
    nodeEndpoints: [{ nodeId: leaderId, host: `node-${leaderId}`, port: 9093 }],
  };
}
