/** Says which records or files a controller lacks, and what to do. The harmless step comes first. Pure. */
import { firstNames } from '../../../base/text/sentences.ts';
import { LOST_RECORDS_PAGE, type LostRecords, lostRecordsText } from '../../../raft/identity/lost-records.ts';
import type { ControllerDescription } from '../../../schema/descriptions.ts';

type Status = Pick<ControllerDescription, 'nodeId' | 'lostRecords' | 'missingFiles' | 'otherHistories'>;

const MAX_NAMED_BROKERS = 5;
/** A controller names this file when its whole directory is gone. */
const META_PROPERTIES = 'meta.properties';

const KAFKA_BROKER_ADVICE =
  "Either the broker comes from another cluster, or the controllers' disks were rolled back. First find out which it is. " +
  'If the broker comes from another cluster, stop it: this cluster needs nothing else. ' +
  'Only if the controllers have lost changes that you made, restore them from the brokers: ' +
  '(1) Stop all controllers and brokers. ' +
  "(2) Move each controller's directory to a safe place (on a combined node, move only __cluster_metadata-1). " +
  "(3) On each controller, run `quorate snapshot restore -c FILE --from-brokers DIR…` with a copy of the metadata of each of this cluster's brokers. " +
  '(4) Start the controllers and brokers. ' +
  `See ${LOST_RECORDS_PAGE}`;

const NATIVE_BROKER_ADVICE =
  "Either the broker comes from another cluster, or the controllers' disks were rolled back. First find out which it is. " +
  'If the broker comes from another cluster, stop it: this cluster needs nothing else. ' +
  'Only if the controllers have lost changes that you made, recover the quorum: ' +
  '(1) Stop all controllers. ' +
  '(2) Run `quorate quorum recover -c FILE --accept-data-loss` on the controller with the newest log. ' +
  '(3) Start that controller, and add the others again. ' +
  `See ${LOST_RECORDS_PAGE}`;

/** One message for all brokers, because a client chooses its ids. It takes no side, because nothing proves one. */
export function otherHistoryMessages(statuses: readonly Status[]): string[] {
  const all = statuses.flatMap(({ otherHistories }) => otherHistories ?? []);
  const [first] = all;
  if (first === undefined) return [];
  const others = [...new Set(all.map(({ brokerId }) => brokerId))].slice(1).map(String);
  const seen = `broker ${first.brokerId} has metadata that the controllers lack (up to offset ${first.endOffset}, epoch ${first.epoch}), so they send it no metadata`;
  const more = others.length === 0 ? '' : `. The same is true of brokers ${firstNames(others, MAX_NAMED_BROKERS)}`;
  const advice = first.brokerKind === 'kafka' ? KAFKA_BROKER_ADVICE : NATIVE_BROKER_ADVICE;
  return [`${seen}${more}. ${advice}`];
}

/** `canCommit`: the other controllers have a leader that works. */
export function lostRecordsMessages(statuses: readonly Status[], canCommit: boolean): string[] {
  const losses = statuses.flatMap(({ lostRecords }) => lostRecords ?? []);
  const ofBroker = losses.find(({ witness }) => witness !== 'controller');
  if (ofBroker !== undefined) return [oldReleaseMessage(ofBroker)];
  return canCommit ? losses.map(withLeaderMessage) : losses.slice(0, 1).map(withoutLeaderMessage);
}

export function missingFilesMessages(statuses: readonly Status[]): string[] {
  return statuses.flatMap(({ nodeId, missingFiles }) => {
    if (missingFiles === undefined) return [];
    if (missingFiles.includes(META_PROPERTIES)) {
      const what = `the directory of controller ${nodeId} no longer has its ${META_PROPERTIES}: do not stop the controller`;
      return `${what}. If its volume is not mounted, mount it again. If files were deleted, see ${LOST_RECORDS_PAGE}`;
    }
    const what = `files of controller ${nodeId} were removed or emptied while it ran (${missingFiles.join(', ')})`;
    return `${what}: do not stop it. It writes them again as soon as it has a leader and free space. Stop the program that removes them`;
  });
}

function oldReleaseMessage({ witnessId }: LostRecords): string {
  return (
    `controllers of release 0.7.0 have stopped voting, because broker ${witnessId} has metadata that they lack. ` +
    'That broker may come from another cluster. ' +
    '(1) Upgrade the controllers, which lets them vote again. ' +
    '(2) Run this command again'
  );
}

function withLeaderMessage(lost: LostRecords): string {
  const id = lost.witnessId;
  return (
    `${lostRecordsText(lost)}: a disk was rolled back, or has lost files. ` +
    `Controller ${id} does not vote until you repair it. ` +
    `(1) On node ${id}, run \`quorate log dump -c FILE\` to see its records, and repeat the changes that the cluster lacks. ` +
    '(2) Stop that node, and run `quorate storage repair -c FILE --yes`, which keeps the old files. ' +
    '(3) Start the node, and wait until `quorate quorum describe -c FILE --replication` shows it as an observer without lag. ' +
    `(4) Run \`quorate quorum replace-controller -c FILE --controller-id ${id}\`. ` +
    `See ${LOST_RECORDS_PAGE}`
  );
}

function withoutLeaderMessage(lost: LostRecords): string {
  return (
    `${lostRecordsText(lost)}: a disk was rolled back, or has lost files. ` +
    'First start the controllers that are down. ' +
    "If there is still no leader, and the cluster has Kafka's brokers, restore the controllers from the brokers: " +
    '(1) Stop all controllers and brokers. ' +
    "(2) Move each controller's directory to a safe place (on a combined node, move only __cluster_metadata-1). " +
    "(3) On each controller, run `quorate snapshot restore -c FILE --from-brokers DIR…` with a copy of the metadata of each of this cluster's brokers. " +
    '(4) Start the controllers and brokers. ' +
    "If there is still no leader, and the cluster does not have Kafka's brokers, recover the quorum instead: " +
    '(1) Stop all controllers. ' +
    '(2) Run `quorate quorum recover -c FILE --accept-data-loss` on the controller whose records you want to keep. ' +
    '(3) Start that controller, and add the others again. ' +
    `See ${LOST_RECORDS_PAGE}`
  );
}
