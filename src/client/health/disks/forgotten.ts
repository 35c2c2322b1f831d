/** Says what the disks of controllers have forgotten, and which commands mend it. Pure. */
import { LOST_RECORDS_PAGE, type LostRecords, lostRecordsText } from '../../../raft/identity/lost-records.ts';
import type { NodeStatus } from '../../../schema/descriptions.ts';

type Status = Pick<NodeStatus, 'nodeId' | 'lostRecords' | 'missingFiles'>;

const RESTORE =
  'stop all controllers and brokers. On each controller, move its directory away (on a combined node only __cluster_metadata-1), ' +
  'and run `quorate snapshot restore -c FILE --from-brokers DIR…` with a copy of the metadata of every broker. Then start them';

/** `canCommit`: the other controllers have a leader that works. */
export function lostRecordsMessages(statuses: readonly Status[], canCommit: boolean): string[] {
  const losses = statuses.flatMap(({ lostRecords }) => lostRecords ?? []);
  const ofBroker = losses.find(({ witness }) => witness !== 'controller');
  // Brokers have acted on the lost records, so it is not enough to drop them from one controller.
  if (ofBroker?.witness === 'kafka-broker') {
    const choice = `If the restore finds two histories, \`--history-of ${ofBroker.witnessId}\` keeps these records`;
    return [message(ofBroker, `To get them back, ${RESTORE}. ${choice}`)];
  }
  if (ofBroker !== undefined) return [message(ofBroker, `To go on, ${recover('the controller with the newest log')}`)];
  if (canCommit) return losses.map((lost) => message(lost, repair(lost)));
  return losses.slice(0, 1).map((lost) => {
    const others = `Without Kafka's brokers, ${recover('the controller whose records you want to keep')}`;
    return message(lost, `Start the controllers that are down. If there is still no leader, ${RESTORE}. ${others}`);
  });
}

export function missingFilesMessages(statuses: readonly Status[]): string[] {
  return statuses.flatMap(({ nodeId, missingFiles }) => {
    if (missingFiles === undefined) return [];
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
