/** `quorate doctor`: checks one node or a running cluster. Exit code 0, or 10 if there are problems. */
import { usageError } from '../../base/common-errors.ts';
import { counted } from '../../base/text/sentences.ts';
import { timeText } from '../../base/text/time-text.ts';
import { configRequests } from '../../client/broker-requests.ts';
import { bugReport } from '../../node/checks/cluster/bug-report.ts';
import { collectFacts } from '../../node/checks/cluster/collect-facts.ts';
import { earlyFailoverNotes } from '../../node/checks/cluster/early-failover-notes.ts';
import { examineCluster, notesOn } from '../../node/checks/cluster/examine-cluster.ts';
import { writeArchive } from '../../node/checks/cluster/write-archive.ts';
import type { Finding } from '../../node/checks/doctor-finding.ts';
import { examineNode } from '../../node/checks/examine-node.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { CONFIG_FILE, OVERRIDE, withFile } from '../config-options.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { NODE, option } from '../options.ts';

/** How long a controller may take to respond. */
const NODE_TIMEOUT_SECONDS = 5;
const CLUSTER_TIMEOUT_SECONDS = 10;

const DOCTOR = [
  CONFIG_FILE,
  NODE,
  OVERRIDE,
  option('--cluster', 'check whether the running cluster is fit for production'),
  option('--archive <file>', 'with --cluster: also write a .tar.gz for a bug report; read it before you share it'),
  BROKER_COMMAND_CONFIG,
] as const;
type Options = OptionsOf<typeof DOCTOR>;

export const DOCTOR_COMMAND = runs(DOCTOR, (context, options, named) =>
  (options.cluster ? checkCluster : checkNode)(context, withFile(options, named)),
);

async function checkNode(context: CliContext, options: Options): Promise<void> {
  if (options.archive !== undefined || options.brokerCommandConfig !== undefined)
    throw usageError('--archive and --broker-command-config are for a running cluster: add --cluster');
  const timeoutMs = (options.timeout ?? NODE_TIMEOUT_SECONDS) * 1000;
  printReport(context, reportOf(await examineNode(context.io, options, timeoutMs)), []);
}

async function checkCluster(context: CliContext, options: Options): Promise<void> {
  if (options.nodeId !== undefined || options.override !== undefined)
    throw usageError('--cluster checks all nodes as they run: leave out --node-id and --override');
  const { io } = context;
  const { archive = null, timeout = CLUSTER_TIMEOUT_SECONDS } = options;
  await withAdmin(io, { ...options, timeout }, async (admin, bootstrap) => {
    const clock = { monotonicMs: () => io.monotonicMs(), pause: (ms: number) => io.pause(ms) };
    const sources = { admin, bootstrap, configsOf: configRequests(io, options), ...clock };
    const facts = await collectFacts(sources, archive !== null);
    const notes = [...notesOn(facts), ...earlyFailoverNotes(facts)];
    const brokers = facts.explanations.map(({ brokerId, earlyFailover }) => ({ brokerId, earlyFailover }));
    const report = { ...reportOf(examineCluster(facts)), notes, brokers, archive };
    const summary = { release: io.version, time: timeText(io.wallMs()), ...report };
    if (archive !== null) await writeArchive(archive, await bugReport(sources, facts, summary));
    printReport(context, report, [
      ...report.notes.map((note) => `Note: ${note}`),
      ...(archive === null
        ? []
        : [`Wrote ${archive}. It names hosts, topics and users, so read it before you share it.`]),
    ]);
  });
}

interface Report {
  readonly problems: number;
  readonly warnings: number;
  readonly findings: readonly Finding[];
}

function reportOf(findings: readonly Finding[]): Report {
  return {
    problems: findings.filter(({ status }) => status === 'problem').length,
    warnings: findings.filter(({ status }) => status === 'warning').length,
    findings: findings.map(({ check, status, message }) => ({ check, status, message })),
  };
}

function printReport(context: CliContext, report: Report, lastLines: readonly string[]): void {
  context.print(report, () => [
    ...report.findings.flatMap(({ check, status, message }) =>
      message.split('\n').map((line) => `${status.padEnd(8)} ${check.padEnd(10)} ${line}`),
    ),
    `${counted(report.problems, 'problem')}, ${counted(report.warnings, 'warning')}`,
    ...lastLines,
  ]);
  if (report.problems > 0) context.exitWith(EXIT_CODES.unhealthy);
}
