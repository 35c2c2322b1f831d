/** Checks how the nodes are set up on their machines: backups, directories, limits, users and metrics. */
import { machineRemarks } from '../../../client/health/machine-remarks.ts';
import { unobeyedRemarks } from '../../../client/health/remarks.ts';
import { spaceRemarks } from '../../../client/health/space-remarks.ts';
import type { NodeSetup } from '../../../schema/commands/reports/node-setup.ts';
import type { NodeDescription } from '../../../schema/node-description.ts';
import { misplacedBackups } from '../doctor-backups.ts';
import { type Finding, problem, warning } from '../doctor-finding.ts';
import { checkOpenFiles } from '../doctor-process.ts';
import { type BrokerConfigs, type ClusterFacts, hasYaml, merged, onEach, valueIn } from './cluster-facts.ts';

const BACKUPS = 'docs/disaster.md, "Back up on a schedule"';
const TEMPORARY = /^(\/tmp|\/var\/tmp|\/dev\/shm)(?=\/|$)/;

export function* machineFindings({ nodes, brokers, brokerConfigs, health }: ClusterFacts): Iterable<Finding> {
  const alone = brokers.flatMap(({ brokerId, setup }) => (setup === undefined ? [] : { nodeId: brokerId, ...setup }));
  yield* merged([
    ...onEach(nodes, nodeFindings),
    ...onEach(alone, (setup) => processFindings(setup, true)),
    ...onEach(brokerConfigs, (broker) => temporary(logDirsOf(broker))),
  ]);
  for (const { status } of health.controllers) {
    if (typeof status === 'string' || status.backupProblem === undefined) continue;
    yield problem(
      'backups',
      `node ${status.nodeId}: the last backup has failed: ${status.backupProblem}; see ${BACKUPS}`,
    );
  }
  for (const remark of health.controllers.flatMap(unobeyedRemarks)) yield problem('settings', remark);
  for (const remark of machineRemarks(health.controllers, brokers)) yield warning('limits', remark);
  // These share one cure.
  const space = spaceRemarks(brokers);
  if (space.length > 0) yield warning('disks', space.join('; '));
}

function* nodeFindings(node: NodeDescription): Iterable<Finding> {
  const { settings, dataDirs, brokerSettings } = node;
  const [backupKey, httpKey] = hasYaml(node)
    ? ['backup.dir', 'http in its entry of controllers']
    : ['quorate.backup.dir', 'quorate.http.listener'];
  const backupDir = valueIn(settings, 'backup.dir');
  if (backupDir === null) yield warning('backups', `no backups are saved; set ${backupKey} (${BACKUPS})`);
  else yield* misplacedBackups(backupDir, dataDirs);
  yield* temporary(dataDirs);
  yield* processFindings({ ...node, maxOpenFiles: maxOpenFilesOf(node) }, brokerSettings.length > 0);
  if (valueIn(settings, 'http.port') === null)
    yield warning(
      'metrics',
      `/metrics is not served, so no alert of Quorate can fire; set ${httpKey} (docs/metrics.md)`,
    );
}

function* processFindings(setup: NodeSetup, hasBroker: boolean): Iterable<Finding> {
  const { maxOpenFiles, disconnectProblem, runsAsRoot } = setup;
  if (maxOpenFiles === null) yield warning('unchecked', 'the limits are not measured; run quorate doctor there');
  else yield* [checkOpenFiles(maxOpenFiles, hasBroker)].filter(({ status }) => status !== 'ok');
  if (disconnectProblem !== null)
    yield warning('sockets', `the clients of a hung broker may have to wait for their timeouts: ${disconnectProblem}`);
  if (runsAsRoot) yield warning('user', 'Quorate runs as root; give it a user of its own (docs/deploy.md, "systemd")');
}

/** A broker inherits the limit of its node, so that counts until the broker has been measured. */
function maxOpenFilesOf({ limits }: NodeDescription): number | null {
  const [use] = ['broker-files', 'controller-files'].flatMap((wanted) => limits.filter(({ name }) => name === wanted));
  return use?.limit ?? null;
}

function logDirsOf({ configs }: BrokerConfigs): readonly string[] {
  return (valueIn(configs, 'log.dirs') ?? valueIn(configs, 'log.dir') ?? '').split(',').map((dir) => dir.trim());
}

function temporary(dirs: readonly string[]): readonly Finding[] {
  return dirs
    .flatMap((dir) => TEMPORARY.exec(dir)?.[0] ?? [])
    .map((root) => problem('disks', `data is in ${root}, which the system empties; move it (docs/directories.md)`));
}
