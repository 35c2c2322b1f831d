/** Formats a machine for Kafka, and runs the model of Kafka on it. */
import { join } from 'node:path';
import { randomUuid, ZERO_UUID } from '../../../src/base/uuid.ts';
import { makeFolder, readFile, writeFile } from '../../../src/directories/file-tree.ts';
import { BOOTSTRAP_CHECKPOINT, META_PROPERTIES } from '../../../src/engine/storage/layout.ts';
import { kafkaMetaProperties } from '../../../src/engine/storage/meta-properties.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import { brokerCopyOf, kafkaLogOf } from '../../../src/migration/adoption/node-layout.ts';
import { idForBroker } from '../../../src/net/kafka/log/control-records.ts';
import { addRecord, recordEncoder } from '../../../src/net/kafka/log/records.ts';
import { decodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import type { Turns } from '../../../src/server/kafka/turns.ts';
import { simEndpoint } from '../world/network.ts';
import { addVoters, bytesOf, newBatch, type Voters, validBatches } from './kafka/batches.ts';
import { METADATA_VERSIONS } from './kafka/controller.ts';
import { Image } from './kafka/image.ts';
import { CLUSTER_ID, type KafkaNode, LISTENER, REQUEST_TIMEOUT_MS } from './kafka/node.ts';
import { KafkaReplica } from './kafka/replica.ts';
import { serveAsKafka } from './kafka/serve.ts';
import { snapshotFile } from './kafka/stored-log.ts';
import type { Machine, Running } from './machine.ts';
import type { MigrationWorld } from './migration-world.ts';
import { BROKER } from './plan.ts';

const START = { endOffset: 0, epoch: 0 };

/** Like `kafka-storage format`, with all voters as initial controllers in a dynamic quorum. */
export function formatForKafka(world: MigrationWorld, { id, directoryId, layout }: Machine): void {
  const { files, home } = layout;
  const head = { baseOffset: 0, epoch: 0, appendTimeMs: 0 };
  const level = {
    kind: 'FeatureLevel',
    name: 'metadata.version',
    level: METADATA_VERSIONS[world.plan.kafka.release],
  } as const;
  const bootstrap = newBatch({ ...head, control: false }, (writer) => addRecord(writer, level, recordEncoder(0)));
  makeFolder(files, home);
  makeFolder(files, kafkaLogOf(layout));
  writeFile(
    files,
    join(home, META_PROPERTIES),
    kafkaMetaProperties({ clusterId: CLUSTER_ID, nodeId: id, directoryId }),
  );
  writeFile(files, join(home, BOOTSTRAP_CHECKPOINT), bytesOf(new Image(START, [bootstrap]).snapshot()));
  if (!world.plan.isDynamic || id === BROKER) return;
  const voters = world.controllers.map((each) => voter(each.id, each.id, each.directoryId));
  const first = newBatch({ ...head, control: true }, (writer) => addVoters(writer, voters));
  writeFile(files, join(home, snapshotFile(START)), bytesOf(new Image(START, [first]).snapshot()));
}

/** Kafka exits at once if its `bootstrap.checkpoint` has no records. */
export function canStartKafka({ layout: { files, home } }: Running): boolean {
  return validBatches(readFile(files, join(home, BOOTSTRAP_CHECKPOINT)) ?? new Uint8Array()).length > 0;
}

/** Starts Kafka with its own configuration. On a combined node, its broker reads the controller's log. */
export function startKafka(running: Running): KafkaReplica {
  const { world, machine, process, layout } = running;
  const isController = machine.id !== BROKER;
  const replica = newReplica(running, {
    isController,
    directoryId: machine.directoryId,
    disk: subDisk(layout.files, layout.home),
    staticVoters: world.plan.isDynamic ? [] : world.controllers.map(({ id }) => voter(id, id)),
    bootstrapServers: world.controllers.map(({ id }) => simEndpoint(id)),
  });
  if (isController)
    world.network.listen({
      program: 'kafka',
      process,
      accept: () => ({
        send: (frame, respond) => serveAsKafka(replica, decodeRequest(frame), respond),
        close: () => {},
      }),
    });
  replica.start();
  return replica;
}

/** Starts the broker of `quorate server`, which has the id of a voter. `isRelayed`: it knows only its own node. */
export function startOwnBroker(running: Running, isRelayed: boolean): KafkaReplica {
  const { world, machine, layout } = running;
  const { id } = machine;
  makeFolder(layout.files, brokerCopyOf(layout));
  const replica = newReplica(running, {
    isController: false,
    directoryId: randomUuid(machine.random),
    disk: subDisk(layout.files, brokerCopyOf(layout)),
    staticVoters: isRelayed ? [voter(idForBroker(id, id), id)] : [],
    bootstrapServers: (isRelayed ? [machine] : world.controllers).map((each) => simEndpoint(each.id)),
  });
  replica.start();
  return replica;
}

export function turnsOf({ world: { timeline }, process }: Running): Turns {
  const after = (ms: number, callback: () => void): (() => void) => {
    const event = timeline.after(ms, 'timer', process.nodeId, () => process.run(callback));
    return () => {
      event.cancelled = true;
    };
  };
  return { nowMs: () => timeline.nowMs, defer: (callback) => void after(0.05, callback), after };
}

function voter(voterId: number, host: number, voterDirectoryId = ZERO_UUID): Voters[number] {
  const endpoints = [{ ...simEndpoint(host), name: LISTENER }];
  return {
    voterId,
    voterDirectoryId,
    endpoints,
    kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
  };
}

function newReplica(
  running: Running,
  own: Pick<KafkaNode, 'isController' | 'directoryId' | 'disk' | 'staticVoters' | 'bootstrapServers'>,
): KafkaReplica {
  const { world, machine, process } = running;
  const { ledger, counters } = world;
  const { id, random } = machine;
  const { nowMs, after } = turnsOf(running);
  const link = world.network.link(process, false);
  const replica: KafkaReplica = new KafkaReplica({
    ...{ ...world.plan.kafka, ...own, id, random, nowMs, after },
    send: (to, api, body, done) =>
      link.request(to, api, body, REQUEST_TIMEOUT_MS, (result) => done('failure' in result ? null : result.body)),
    events: {
      count: (name) => counters.add(name),
      note: (text) => world.note(id, `${own.isController ? 'Kafka' : 'broker'}: ${text}`),
      campaigned: (epoch) => ledger.campaigns(id, epoch),
      elected: (epoch) => ledger.kafkaLeads(id, epoch),
      committed: (batches) => {
        ledger.kafkaCommits(batches);
        if (ledger.isTakenOver) counters.add('kafka.commitAfterTakeOver');
      },
      applied: (topics, end) => {
        for (const topic of topics) ledger.shown.add(topic);
        if (replica.leading !== null)
          for (const topic of topics)
            if (!ledger.committed.has(topic)) ledger.commit(topic, ledger.isHandingBack ? end.epoch : 0);
      },
    },
  });
  return replica;
}
