/** The metadata that `snapshot restore` starts from: a saved file, or the newest of the brokers' copies. */
import { resolve } from 'node:path';
import { stateError } from '../../../base/common-errors.ts';
import type { OffsetAndEpoch } from '../../../base/ids.ts';
import type { NodeConfig } from '../../../config/config.ts';
import type { Voter } from '../../../raft/membership/voters.ts';
import { copiesTable, formerVoters } from './broker-copies.ts';
import { positionText, type RestoredMetadata } from './local-broker.ts';
import { readOneHistory } from './one-history.ts';
import { readSavedFile } from './saved-file.ts';

export interface RestoreSource extends RestoredMetadata {
  readonly lastAppendMs: number;
  /** Other positions that the old log is known to have reached. */
  readonly seen: readonly OffsetAndEpoch[];
  /** The brokers whose history the operator has given up. */
  readonly droppedBrokerIds: readonly number[];
  /** The voters of the old quorum, if they are known and this node is one of them. */
  readonly voters: readonly Voter[] | null;
  /** Why secrets can be missing, and where to get them. */
  readonly secrets: { readonly cause: string; readonly todo: string };
  /** What was found, as data and as text. */
  readonly data: object;
  readonly lines: readonly string[];
  /** What the operator does next. */
  readonly nextSteps: readonly string[];
}

export function fileSource(file: string): RestoreSource {
  const { id, clusterId, state, lastContainedLogTimestampMs } = readSavedFile(file);
  return {
    name: resolve(file),
    end: id,
    state,
    mustBeNewest: false,
    clusterId,
    lastAppendMs: lastContainedLogTimestampMs,
    seen: [],
    droppedBrokerIds: [],
    voters: null,
    secrets: { cause: `${file} was saved with the role readOnly`, todo: 'use a file saved with the role admin' },
    data: {},
    lines: [],
    nextSteps: [
      'Restore the same file on every voter, then start them. The old controllers must not run any more.',
      'Restart brokers that registered after the file was saved.',
    ],
  };
}

export interface CopyOptions {
  /** The brokers whose copies are known to be missing. */
  readonly withoutBrokers?: readonly number[];
  readonly historyOf?: number;
}

/** Throws STORAGE_STATE if further copies are missing. */
export function brokersSource(
  dirs: readonly string[],
  { withoutBrokers = [], historyOf }: CopyOptions,
  node: NodeConfig,
): RestoreSource {
  const copies = readOneHistory(dirs, historyOf);
  const { all, newest, metadata, inTransaction, missingBrokers, leftOutConfigs, dropped } = copies;
  const missing = `${missingBrokers.length === 1 ? 'broker' : 'brokers'} ${missingBrokers.join(', ')}`;
  if (missingBrokers.some((id) => !withoutBrokers.includes(id))) {
    const what = `no copy was given for registered ${missing}, which may have metadata newer than ${positionText(newest.end)}`;
    const todo = `Give every voter the same copies, of all brokers. If some are lost, add --without-brokers ${missingBrokers.join(',')}`;
    throw stateError(`${what}. ${todo}`);
  }
  const name = `the copy of broker ${newest.brokerId} in ${newest.dir}`;
  return {
    name,
    end: newest.end,
    state: metadata.state,
    mustBeNewest: true,
    clusterId: metadata.clusterId,
    lastAppendMs: newest.lastAppendMs,
    seen: [...all, ...dropped].map(({ end }) => end),
    droppedBrokerIds: dropped.map(({ brokerId }) => brokerId),
    voters: formerVoters(metadata, node),
    secrets: {
      cause: `${name} is the newest, but that broker was not allowed to read secrets`,
      todo: 'give a complete copy that is at least as new',
    },
    data: { copies: all, missingBrokers, inTransaction, leftOutConfigs },
    lines: [
      `Copies of the metadata of cluster ${metadata.clusterId}:`,
      ...copiesTable(copies),
      ...(missingBrokers.length === 0 ? [] : [`No copy of ${missing} was given. Changes that only it has are lost.`]),
      ...dropped.map(({ brokerId }) => `Broker ${brokerId} has another history. Changes that only it has are lost.`),
      ...leftOutConfigs.map(
        ({ topic, name: config }) =>
          `The config ${config} of topic ${topic} is left out: broker ${newest.brokerId} has kept it from a deleted topic of that name.`,
      ),
      ...(inTransaction
        ? ['The newest copy ends inside a transaction, which is left out: check the last large change, and repeat it.']
        : []),
    ],
    nextSteps: [
      'Restore from the same copies on every voter: each must print this offset and epoch. Then start them.',
      'The old controllers must not run any more.',
    ],
  };
}
