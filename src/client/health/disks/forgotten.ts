/** Says which records or files a controller lacks, and what to do. The harmless step comes first. Pure. */
import { firstNames } from '../../../base/text/sentences.ts';
import { LOST_RECORDS_PAGE, type LostRecords, lostRecordsText } from '../../../raft/identity/lost-records.ts';
import type { ControllerDescription } from '../../../schema/descriptions.ts';

type Status = Pick<ControllerDescription, 'nodeId' | 'lostRecords' | 'missingFiles' | 'otherHistories'>;

const MAX_NAMED_BROKERS = 5;
/** A controller names this file when its whole directory is gone. */
const META_PROPERTIES = 'meta.properties';

const RESTORE =
  'stop all controllers and brokers. On each controller, move its directory away (on a combined node only __cluster_metadata-1), ' +
  "and run `quorate snapshot restore -c FILE --from-brokers DIR…` with a copy of the metadata of each of this cluster's brokers. Then start them";

/** One message for all brokers, because a client chooses its ids. It takes no side, because nothing proves one. */
export function otherHistoryMessages(statuses: readonly Status[]): string[] {
  const all = statuses.flatMap(({ otherHistories }) => otherHistories ?? []);
  const [first] = all;
  if (first === undefined) return [];
  const others = [...new Set(all.map(({ brokerId }) => brokerId))].slice(1).map(String);
  const seen = `broker ${first.brokerId} has metadata that the controllers lack (up to offset ${first.endOffset}, epoch ${first.epoch}), so it gets no records`;
  const more = others.length === 0 ? '' : `. So do these brokers: ${firstNames(others, MAX_NAMED_BROKERS)}`;
  const cure = first.brokerKind === 'kafka' ? RESTORE : recover('the controller with the newest log');
  return [
    `${seen}${more}. Either it comes from another cluster, or the controllers' disks were set back. ` +
      'First find out where it comes from. If it is from another cluster, stop it: this cluster needs nothing else. ' +
      `Only if the controllers have lost changes of yours, ${cure}. See ${LOST_RECORDS_PAGE}`,
  ];
}

/** `canCommit`: the other controllers have a leader that works. */
export function lostRecordsMessages(statuses: readonly Status[], canCommit: boolean): string[] {
  const losses = statuses.flatMap(({ lostRecords }) => lostRecords ?? []);
  const ofBroker = losses.find(({ witness }) => witness !== 'controller');
  if (ofBroker !== undefined) {
    const seen = `release 0.7.0 holds controllers back because broker ${ofBroker.witnessId} has metadata that they lack`;
    return [
      `${seen}. That broker may come from another cluster. Upgrade the controllers, which ends the hold, and run this command again`,
    ];
  }
  if (canCommit) return losses.map((lost) => message(lost, repair(lost)));
  return losses.slice(0, 1).map((lost) => {
    const others = `Without Kafka's brokers, ${recover('the controller whose records you want to keep')}`;
    return message(lost, `Start the controllers that are down. If there is still no leader, ${RESTORE}. ${others}`);
  });
}

export function missingFilesMessages(statuses: readonly Status[]): string[] {
  return statuses.flatMap(({ nodeId, missingFiles }) => {
    if (missingFiles === undefined) return [];
    if (missingFiles.includes(META_PROPERTIES)) {
      const what = `the directory of controller ${nodeId} no longer has its ${META_PROPERTIES}: do not stop the controller`;
      return `${what}. If its volume is away, mount it again. If files were deleted, see ${LOST_RECORDS_PAGE}`;
    }
    const what = `files of controller ${nodeId} were removed or emptied while it ran (${missingFiles.join(', ')})`;
    return `${what}: do not stop it. It writes them again, for which it needs a leader and free space. Stop the program that removes them`;
  });
}

function message(lost: LostRecords, cure: string): string {
  return `${lostRecordsText(lost)}: a disk was set back, or has lost files. ${cure}. See ${LOST_RECORDS_PAGE}`;
}

function repair({ witnessId }: LostRecords): string {
  return (
    `On node ${witnessId}, \`quorate log dump -c FILE\` shows its records: repeat the changes that the cluster lacks. ` +
    'Then stop that node, run `quorate storage repair -c FILE --yes`, which keeps the old files, and start it. ' +
    'When `quorate quorum describe -c FILE --replication` shows it as an observer without lag, ' +
    `run \`quorate quorum replace-controller -c FILE --controller-id ${witnessId}\``
  );
}

function recover(where: string): string {
  return `stop all controllers, run \`quorate quorum recover -c FILE --accept-data-loss\` on ${where}, start it, and add the others again`;
}
