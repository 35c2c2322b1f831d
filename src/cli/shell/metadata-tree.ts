/**
 * The metadata as directories and files, with the names of Kafka's metadata shell: `image` contains the cluster's
 * metadata, `local` information about this program.
 */

import { timeText } from '../../base/text/time-text.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { ShownMetadata, ShownVoter } from '../../client/metadata-source.ts';
import { demotedBrokerIds } from '../../metadata/demotions.ts';
import { METADATA_VERSION, QUORATE_VERSION } from '../../metadata/features.ts';
import { partitionView } from '../../metadata/image-readers.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { metadataVersionName } from '../../metadata/metadata-versions.ts';
import { decommissionedBrokerIds, jobsNewestFirst } from '../../metadata/moves/move-tables.ts';
import { CONFIG_RESOURCE_TYPES, type ConfigResourceType } from '../../metadata/records.ts';
import { newestRestart } from '../../metadata/restart-job.ts';
import { withoutSecrets } from '../../metadata/security/record-secrets.ts';
import { type QuotaEntity, SCRAM_MECHANISMS, type ScramMechanism } from '../../metadata/security/security-records.ts';
import type { TableName } from '../../metadata/state-parts.ts';
import type { Topic } from '../../metadata/topics.ts';
import { fieldsText, plain, recordData } from '../../schema/bytes/record-text.ts';
import {
  directoryOf,
  directoryOfMap,
  file,
  nodeName,
  type TreeDirectory,
  type TreeFile,
  type TreeNode,
  textOfName,
} from './tree-node.ts';

const OWN_TABLES: readonly TableName[] = [
  'decommissionedBrokers',
  'demotedBrokers',
  'moveJobs',
  'plannedMoves',
  'restartJobs',
];

/** `version` is the version of this program. */
export function metadataTree(metadata: ShownMetadata, version: string): TreeDirectory {
  const image = imageOf(metadata);
  const root = directoryOf({ image: () => image, local: () => directoryOf({ version: () => file(version) }) });
  // `/topics` also works for `/image/topics`, as in old versions of Kafka's shell.
  return { ...root, child: (name) => root.child(name) ?? image.child(name) };
}

function imageOf({ state, voters, ...position }: ShownMetadata): TreeDirectory {
  // The directories have the names that Kafka's shell uses.
  const tables: Readonly<Record<TableName, readonly [name: string, open: () => TreeNode]>> = {
    acls: ['acls', () => directoryOf({ byId: () => aclsOf(state) })],
    brokers: [
      'cluster',
      () => directoryOf({ brokers: () => brokersOf(state), controllers: () => controllersOf(voters) }),
    ],
    clientQuotas: ['clientQuotas', () => quotasOf(state)],
    configs: ['configs', () => configsOf(state)],
    delegationTokens: ['delegationToken', () => tokensOf(state)],
    decommissionedBrokers: ['decommissionedBrokers', () => file(decommissionedBrokerIds(state).join(', '))],
    demotedBrokers: ['demotedBrokers', () => file(demotedBrokerIds(state).join(', '))],
    features: ['features', () => featuresOf(state)],
    moveJobs: ['moveJobs', () => moveJobsOf(state)],
    plannedMoves: ['plannedMoves', () => plannedMovesOf(state)],
    producerIds: [
      'producerIds',
      () => directoryOf({ nextProducerId: () => file(state.producerIds.nextProducerId ?? -1) }),
    ],
    restartJobs: ['restartJob', () => fields(() => ({ ...newestRestart(state) }))],
    scramCredentials: ['scram', () => usersOf(state)],
    topics: ['topics', () => directoryOf({ byId: () => topicsById(state), byName: () => topicsByName(state) })],
  };
  // Until they are used, the tables that Kafka does not have are left out.
  const isShown = ([table]: readonly [string, unknown]): boolean =>
    state.features.levelOf(QUORATE_VERSION) > 0 || !OWN_TABLES.includes(table as TableName);
  const shown = Object.entries(tables)
    .filter(isShown)
    .map(([, entry]) => entry);
  return directoryOf({ ...Object.fromEntries(shown), provenance: () => provenanceOf(position) });
}

function provenanceOf({ offset, epoch, appendTimeMs }: Omit<ShownMetadata, 'state' | 'voters'>): TreeFile {
  const time = appendTimeMs === null ? null : timeText(appendTimeMs);
  const text = `offset ${offset}, epoch ${epoch}${time === null ? '' : `, time ${time}`}`;
  return { kind: 'file', text: () => text, data: () => ({ offset, epoch, time }) };
}

/** Calls `fieldsOf` only when the file is read. */
function fields(fieldsOf: () => Record<string, unknown>): TreeFile {
  const data = (): Record<string, unknown> => plain(fieldsOf()) as Record<string, unknown>;
  return { kind: 'file', text: () => fieldsText(data()), data };
}

// --- topics ----------------------------------------------------------------------------------------------------------

/** Caches sorted names: sorting a million of them takes a second, and each completion with Tab needs them. */
const SORTED_NAMES = new WeakMap<MetadataState, { readonly additions: number; readonly names: readonly string[] }>();

function topicsByName(state: MetadataState): TreeDirectory {
  return {
    kind: 'directory',
    names: () => {
      const { additions } = state.topics;
      const known = SORTED_NAMES.get(state);
      if (known?.additions === additions) return known.names;
      const names = Array.from(state.topics.all(), ({ name }) => name).sort();
      SORTED_NAMES.set(state, { additions, names });
      return names;
    },
    child: (name) => topicNode(state, state.topics.byName(name)),
  };
}

function topicsById(state: MetadataState): TreeDirectory {
  return {
    kind: 'directory',
    names: () => Array.from(state.topics.all(), ({ id }) => id).sort(),
    child: (id) => topicNode(state, state.topics.byId(id as Uuid)),
  };
}

function topicNode(state: MetadataState, topic: Topic | undefined): TreeDirectory | null {
  if (topic === undefined) return null;
  return {
    kind: 'directory',
    *names() {
      for (let partition = 0; partition < topic.partitionCount; partition++) yield String(partition);
      yield* ['id', 'name'];
    },
    child: (name) => {
      if (name === 'id') return file(topic.id);
      if (name === 'name') return file(topic.name);
      const partition = /^(0|[1-9]\d{0,9})$/.test(name) ? Number(name) : -1;
      const row = topic.rowOf(partition);
      if (row === -1) return null;
      return fields(() => {
        const { partition: _, ...view } = partitionView(state.partitions, row, partition);
        return view;
      });
    },
  };
}

// --- the rest --------------------------------------------------------------------------------------------------------

function brokersOf({ brokers }: MetadataState): TreeDirectory {
  return {
    kind: 'directory',
    names: () => brokers.all().map(({ brokerId }) => String(brokerId)),
    child: (name) => {
      const broker = brokers.get(/^\d+$/.test(name) ? Number(name) : -1);
      if (broker === undefined) return null;
      const { registrationOffset: _, brokerId: __, ...registration } = broker;
      return fields(() => registration);
    },
  };
}

function controllersOf(voters: readonly ShownVoter[]): TreeDirectory {
  return directoryOfMap(new Map(voters.map((voter) => [String(voter.id), voter])), ({ directoryId, endpoints }) =>
    fields(() => ({ directoryId, endpoints })),
  );
}

/** Looks settings up by name, because every topic may have some. */
function configsOf({ configs }: MetadataState): TreeDirectory {
  return {
    kind: 'directory',
    names: () =>
      Array.from(configs.all(), ({ resourceType, resourceName }) =>
        nodeName(resourceName === '' ? resourceType : `${resourceType}:${resourceName}`),
      ).sort(),
    child: (name) => {
      const [, type = '', rest] = /^([A-Z_]+)(?::(.+))?$/s.exec(name) ?? [];
      if (!(type in CONFIG_RESOURCE_TYPES)) return null;
      const resourceType = type as ConfigResourceType;
      const resourceName = rest === undefined ? '' : textOfName(rest);
      const values = configs.configsOf(resourceType, resourceName);
      if (values.size === 0) return null;
      const settings = Array.from(values, ([setting, value]) => {
        return { kind: 'Config', resourceType, resourceName, name: setting, value } as const;
      });
      return directoryOfMap(new Map(settings.map((each) => [nodeName(each.name), each])), (setting) =>
        file(withoutSecrets(setting).value ?? ''),
      );
    },
  };
}

function featuresOf({ features }: MetadataState): TreeDirectory {
  const others = [...features.all()].filter(([name]) => name !== METADATA_VERSION);
  return directoryOf({
    ...Object.fromEntries(others.map(([name, level]) => [`finalized_${nodeName(name)}`, () => file(level)])),
    metadataVersion: () => file(metadataVersionName(features.levelOf(METADATA_VERSION))),
  });
}

function aclsOf({ acls }: MetadataState): TreeDirectory {
  return {
    kind: 'directory',
    names: () => Array.from(acls.values(), ({ id }) => id).sort(),
    child: (name) => {
      const acl = acls.get(name);
      if (acl === undefined) return null;
      const { id: _, ...rest } = acl;
      return fields(() => rest);
    },
  };
}

const QUOTA_NAMES = { 'client-id': 'clientId', ip: 'ip', user: 'user' } as const;

function quotasOf({ clientQuotas }: MetadataState): TreeDirectory {
  const all = [...clientQuotas.values()].map((quotas) => [nodeName(entityName(quotas.entity)), quotas] as const);
  return directoryOfMap(new Map(all), ({ values }) => directoryOfMap(values, (value) => file(value)));
}

/** For example `clientId(a)_user(b)`. */
function entityName(entity: QuotaEntity): string {
  const parts = entity.map(({ type, name }) => {
    return `${QUOTA_NAMES[type]}(${name === null ? '<default>' : name.replace(/[\\()]/g, '\\$&')})`;
  });
  return parts.sort().join('_');
}

function usersOf({ scramCredentials }: MetadataState): TreeDirectory {
  const usersOfMechanism = (mechanism: ScramMechanism): TreeNode => {
    const credentials = [...scramCredentials.values()].filter((each) => each.mechanism === mechanism);
    return directoryOfMap(new Map(credentials.map((each) => [nodeName(each.name), each])), (credential) => {
      const { name: _, mechanism: __, ...data } = recordData({ kind: 'UserScramCredential', ...credential }).data;
      return fields(() => data);
    });
  };
  const mechanisms = Object.keys(SCRAM_MECHANISMS) as ScramMechanism[];
  return directoryOf(Object.fromEntries(mechanisms.map((each) => [each, () => usersOfMechanism(each)])));
}

function tokensOf({ delegationTokens }: MetadataState): TreeDirectory {
  const tokens = [...delegationTokens.values()].map((token) => [nodeName(token.tokenId), token] as const);
  return directoryOfMap(new Map(tokens), ({ tokenId: _, ...token }) => fields(() => token));
}

function moveJobsOf(state: MetadataState): TreeDirectory {
  const jobs = jobsNewestFirst(state).map((job) => [String(job.jobId), job] as const);
  return directoryOfMap(new Map(jobs), ({ jobId: _, ...job }) => fields(() => job));
}

function plannedMovesOf({ plannedMoves }: MetadataState): TreeDirectory {
  const moves = [...plannedMoves.values()].map(
    (move) =>
      [
        nodeName(
          `${move.topic}-${move.partition}${move.toDirectory === undefined ? '' : `@${move.toDirectory.brokerId}`}`,
        ),
        move,
      ] as const,
  );
  return directoryOfMap(new Map(moves), (move) => fields(() => ({ ...move })));
}
