/** A second implementation of the metadata state, with plain objects and the simplest possible rules. */

import { assertNever } from '../../src/base/assert.ts';
import type { BrokerRegistration } from '../../src/metadata/brokers.ts';
import type { DemotedBroker } from '../../src/metadata/demotions.ts';
import { expandRecord } from '../../src/metadata/expand-record.ts';
import type { PartitionView } from '../../src/metadata/image-readers.ts';
import type { MoveJob, PlannedMove } from '../../src/metadata/moves/move-records.ts';
import { moveKey } from '../../src/metadata/moves/move-tables.ts';
import { DIRECTORY_UNASSIGNED } from '../../src/metadata/partitions/directory-table.ts';
import type { MetadataRecord, SingleRecord } from '../../src/metadata/records.ts';
import type { RestartJob } from '../../src/metadata/restart-job.ts';
import type { StoredAcl } from '../../src/metadata/security/acls.ts';
import type { DelegationToken, ScramCredential } from '../../src/metadata/security/security-records.ts';
import type { StateDescription } from './describe-state.ts';

export interface NaiveTopic {
  name: string;
  id: string;
  partitions: PartitionView[];
}

export interface NaiveState {
  features: Record<string, number>;
  brokers: Record<number, Omit<BrokerRegistration, 'registrationOffset'>>;
  topics: NaiveTopic[];
  configs: Record<string, Record<string, string>>;
  nextProducerId: number | null;
  acls: StoredAcl[];
  quotas: Record<string, Record<string, number>>;
  scram: Record<string, ScramCredential>;
  moveJobs: MoveJob[];
  plannedMoves: Record<string, PlannedMove>;
  decommissioned: number[];
  demoted: DemotedBroker[];
  restartJobs: RestartJob[];
  tokens: DelegationToken[];
}

export class NaiveModel {
  state: NaiveState = {
    features: {},
    brokers: {},
    topics: [],
    configs: {},
    nextProducerId: null,
    acls: [],
    quotas: {},
    scram: {},
    moveJobs: [],
    plannedMoves: {},
    decommissioned: [],
    demoted: [],
    restartJobs: [],
    tokens: [],
  };
  /** The state at the begin marker of the open transaction. */
  atBegin: NaiveState | null = null;

  apply(record: MetadataRecord): void {
    for (const single of expandRecord(record)) this.#applySingle(single);
  }

  topic(id: string): NaiveTopic {
    const topic = this.state.topics.find((candidate) => candidate.id === id);
    if (topic === undefined) throw new Error(`no topic ${id}`);
    return topic;
  }

  describe(): StateDescription {
    const byText = (a: string, b: string): number => (a < b ? -1 : 1);
    const moves = Object.entries(this.state.plannedMoves).sort(([a], [b]) => byText(a, b));
    const configs = Object.keys(this.state.configs).sort(byText);
    return structuredClone({
      features: this.state.features,
      brokers: Object.values(this.state.brokers).sort((a, b) => a.brokerId - b.brokerId),
      topics: [...this.state.topics].sort((a, b) => byText(a.id, b.id)),
      configs: Object.fromEntries(configs.map((key) => [key, this.state.configs[key] ?? {}])),
      nextProducerId: this.state.nextProducerId,
      ...(Object.keys(this.state.quotas).length === 0 ? {} : { quotas: this.state.quotas }),
      ...(Object.keys(this.state.scram).length === 0 ? {} : { scram: this.state.scram }),
      ...(this.state.tokens.length === 0
        ? {}
        : { tokens: [...this.state.tokens].sort((a, b) => byText(a.tokenId, b.tokenId)) }),
      ...(this.state.moveJobs.length === 0 ? {} : { moveJobs: this.state.moveJobs }),
      ...(moves.length === 0 ? {} : { plannedMoves: moves.map(([, move]) => move) }),
      ...(this.state.decommissioned.length === 0
        ? {}
        : { decommissionedBrokers: this.state.decommissioned.toSorted((a, b) => a - b) }),
      ...(this.state.demoted.length === 0
        ? {}
        : { demotedBrokers: this.state.demoted.toSorted((a, b) => a.brokerId - b.brokerId) }),
      ...(this.state.restartJobs.length === 0 ? {} : { restartJobs: this.state.restartJobs }),
      ...(this.state.acls.length === 0 ? {} : { acls: [...this.state.acls].sort((a, b) => byText(a.id, b.id)) }),
    });
  }

  #applySingle(record: SingleRecord): void {
    const state = this.state;
    switch (record.kind) {
      case 'RegisterBroker': {
        const { kind: _, ...registration } = record;
        state.brokers[record.brokerId] = registration;
        break;
      }
      case 'UnregisterBroker':
        delete state.brokers[record.brokerId];
        break;
      case 'BrokerRegistrationChange': {
        const { kind: _, brokerId, brokerEpoch: _epoch, ...fields } = record;
        const broker = state.brokers[brokerId];
        if (broker !== undefined) state.brokers[brokerId] = { ...broker, ...given(fields) };
        break;
      }
      case 'Topic':
        state.topics.push({ name: record.name, id: record.topicId, partitions: [] });
        break;
      case 'RemoveTopic':
        delete state.configs[`TOPIC ${this.topic(record.topicId).name}`];
        state.topics = state.topics.filter((topic) => topic.id !== record.topicId);
        break;
      case 'Partition': {
        const { kind: _, topicId, ...fields } = record;
        this.topic(topicId).partitions.push(inReplicaOrder(fields));
        break;
      }
      case 'PartitionChange': {
        const { kind: _, topicId, partition, ...fields } = record;
        const partitions = this.topic(topicId).partitions;
        const before = partitions[partition];
        if (before === undefined) throw new Error('no such partition');
        const replicas = record.replicas ?? before.replicas;
        const directories = replicas.map((broker) => {
          return before.directories[before.replicas.indexOf(broker)] ?? DIRECTORY_UNASSIGNED;
        });
        partitions[partition] = inReplicaOrder({
          ...before,
          directories,
          ...given(fields),
          leaderEpoch: before.leaderEpoch + (record.leader === null ? 0 : 1),
          partitionEpoch: before.partitionEpoch + 1,
        });
        break;
      }
      case 'ClearElr':
        for (const topic of state.topics.filter(({ name }) => [name, ''].includes(record.topicName))) {
          topic.partitions = topic.partitions.map((before) =>
            before.elr.length + before.lastKnownElr.length === 0
              ? before
              : { ...before, elr: [], lastKnownElr: [], partitionEpoch: before.partitionEpoch + 1 },
          );
        }
        break;
      case 'Config': {
        const key = `${record.resourceType} ${record.resourceName}`;
        const values = { ...state.configs[key] };
        if (record.value === null) delete values[record.name];
        else values[record.name] = record.value;
        if (Object.keys(values).length === 0) delete state.configs[key];
        else state.configs[key] = values;
        break;
      }
      case 'FeatureLevel':
        if (record.level === 0) delete state.features[record.name];
        else state.features[record.name] = record.level;
        break;
      case 'ProducerIds':
        state.nextProducerId = record.nextProducerId;
        break;
      case 'AccessControlEntry': {
        const { kind: _, ...acl } = record;
        state.acls.push(acl);
        break;
      }
      case 'RemoveAccessControlEntry':
        state.acls = state.acls.filter(({ id }) => id !== record.id);
        break;
      case 'ClientQuota': {
        const entity = JSON.stringify(record.entity.map(({ type, name }) => [type, name]));
        const values = { ...state.quotas[entity] };
        if (record.value === null) delete values[record.key];
        else values[record.key] = record.value;
        if (Object.keys(values).length === 0) delete state.quotas[entity];
        else state.quotas[entity] = values;
        break;
      }
      case 'UserScramCredential': {
        const { kind: _, ...credential } = record;
        state.scram[`${record.mechanism} ${record.name}`] = credential;
        break;
      }
      case 'RemoveUserScramCredential':
        delete state.scram[`${record.mechanism} ${record.name}`];
        break;
      case 'DelegationToken': {
        const { kind: _, ...token } = record;
        state.tokens = [...state.tokens.filter(({ tokenId }) => tokenId !== token.tokenId), token];
        break;
      }
      case 'RemoveDelegationToken':
        state.tokens = state.tokens.filter(({ tokenId }) => tokenId !== record.tokenId);
        break;
      case 'MoveJob': {
        const { kind: _, ...job } = record;
        const hasEnded = !['RUNNING', 'CANCELLING'].includes(job.state);
        const isReplaced = ({ jobId }: MoveJob): boolean =>
          hasEnded ? (job.jobId - jobId) % 20 === 0 : jobId === job.jobId;
        state.moveJobs = [job, ...state.moveJobs.filter((each) => !isReplaced(each))];
        break;
      }
      case 'PlannedMove': {
        const { kind: _, ...move } = record;
        state.plannedMoves[moveKey(move)] = move;
        break;
      }
      case 'RemovePlannedMove':
        delete state.plannedMoves[moveKey(record)];
        break;
      case 'RestartJob':
        state.restartJobs = [record.job];
        break;
      case 'BrokerDemotion':
        state.demoted = state.demoted.filter(({ brokerId }) => brokerId !== record.brokerId);
        if (record.demotion !== null) state.demoted.push({ brokerId: record.brokerId, demotion: record.demotion });
        break;
      case 'BrokerDecommission':
        state.decommissioned = state.decommissioned.filter((brokerId) => brokerId !== record.brokerId);
        if (record.decommissioned) state.decommissioned.push(record.brokerId);
        break;
      case 'BeginTransaction':
        this.atBegin = structuredClone(state);
        break;
      case 'EndTransaction':
        this.atBegin = null;
        break;
      case 'AbortTransaction':
        if (this.atBegin !== null) this.state = this.atBegin;
        this.atBegin = null;
        break;
      case 'NoOp':
        break;
      default:
        assertNever(record);
    }
  }
}

function given<T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], null> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null)) as never;
}

function inReplicaOrder(partition: PartitionView): PartitionView {
  return {
    ...partition,
    isr: partition.replicas.filter((broker) => partition.isr.includes(broker)),
    elr: partition.replicas.filter((broker) => partition.elr.includes(broker)),
  };
}
