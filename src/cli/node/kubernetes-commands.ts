/** `quorate kubernetes …`: the commands that the pods of the Helm chart and of Strimzi run. */
import { existsSync } from 'node:fs';
import { usageError } from '../../base/common-errors.ts';
import { thisMachine } from '../../config/host-environment.ts';
import { ACCOUNT_DIRECTORY, type KubernetesApi, openKubernetes } from '../../node/pods/kubernetes/kubernetes-api.ts';
import { findNeeds, whyNotStop } from '../../node/pods/kubernetes/node-need.ts';
import { findPodSettings, writePodSettings } from '../../node/pods/kubernetes/pod-settings.ts';
import { stopHook } from '../../node/pods/kubernetes/stop-hook.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { argument, type GlobalOptions, idNumber, option } from '../options.ts';
import { repeatCheck, WAIT } from '../quorum/wait-option.ts';

const ACCOUNT = option('--account-dir <dir>', 'where the files of the service account are').default(ACCOUNT_DIRECTORY);

const PREPARE_POD = [
  argument('<file>', 'the .properties file to write'),
  option('--machine <name>', 'the Kubernetes node that runs this pod'),
  option('--rack-label <label>', 'the label of that node whose value becomes broker.rack'),
  option('--service <name>', 'advertise the node port or load balancer of this service as the listener OUTSIDE'),
  option('--host <host>', 'with --service: advertise this host instead of the address'),
  option('--advertise <listeners>', "with --service: the broker's other advertised listeners"),
  ACCOUNT,
] as const;

const PREPARE_STRIMZI = [
  argument('<file>', "the operator's file for this node"),
  option('--into <dir>', 'where to write the file and the certificates for `quorate server`').makeOptionMandatory(),
  option('--cluster-id <id>', 'the id of the cluster').makeOptionMandatory(),
  option('--back', "hand the node back to Kafka's own controller"),
  option('--brokers', 'run a pod with only a broker under `quorate server` too'),
  ACCOUNT,
] as const;

const PRE_STOP = [
  option(
    '--stateful-set <name>',
    'do not wait if this StatefulSet is deleted or has no replicas',
  ).makeOptionMandatory(),
  option('--lease <name>', 'the lease that the pods of the cluster take in turn').makeOptionMandatory(),
  option('--unless-file <path>', 'end the wait when this file exists'),
  WAIT,
  ACCOUNT,
] as const;

const CHECK_SCALE_DOWN = [
  argument('<ids...>', 'the nodes whose pods would be removed').argParser(
    (text: string, before: readonly number[] | undefined): readonly number[] => [...(before ?? []), idNumber(text)],
  ),
] as const;

export const KUBERNETES_COMMANDS = group(
  command('prepare-pod', "write a broker's rack and outside address to a file", PREPARE_POD, preparePod),
  command(
    'prepare-strimzi',
    "migrate a Strimzi pod to Quorate's controller or back, and print which program the pod starts",
    PREPARE_STRIMZI,
    prepareStrimzi,
  ),
  command(
    'pre-stop',
    "wait until it is safe to stop this pod's node, and it is this pod's turn to stop",
    PRE_STOP,
    preStop,
  ),
  command('check-scale-down', 'check that nodes have no replicas and no vote', CHECK_SCALE_DOWN, checkScaleDown),
);

async function preparePod(context: CliContext, options: OptionsOf<typeof PREPARE_POD>, file: string): Promise<void> {
  const { io, print, exitWith } = context;
  const api = requireKubernetes(options.accountDir);
  const find = () => findPodSettings(api, options);
  const { settings, notes, awaited } = await repeatCheck(io, true, find, (found) => found.awaited ?? undefined);
  for (const note of notes) io.err(`note: ${note}\n`);
  if (awaited !== null) {
    io.err(`error: ${awaited}; see its events with kubectl describe\n`);
    return exitWith(EXIT_CODES.unhealthy);
  }
  writePodSettings(file, settings);
  print({ file, settings }, () => Object.entries(settings).map(([key, value]) => `${key}=${value}`));
}

async function prepareStrimzi(
  { io, print }: CliContext,
  options: OptionsOf<typeof PREPARE_STRIMZI>,
  file: string,
): Promise<void> {
  const { prepareStrimziPod } = await import('../../node/pods/strimzi/prepare-strimzi-pod.ts');
  const { into, clusterId, back, brokers, accountDir } = options;
  const start = await prepareStrimziPod(io, requireKubernetes(accountDir), {
    file,
    into,
    clusterId,
    supervisesBrokers: brokers === true,
    handsBack: back === true,
  });
  print({ start }, () => [start]);
}

function requireKubernetes(accountDir: string): KubernetesApi {
  const api = openKubernetes(thisMachine.environment, accountDir);
  if (api === null)
    throw usageError(`this is no pod: it needs KUBERNETES_SERVICE_HOST, and a service account in ${accountDir}`);
  return api;
}

async function preStop({ io, print, exitWith }: CliContext, options: OptionsOf<typeof PRE_STOP>): Promise<void> {
  const { statefulSet, lease, unlessFile } = options;
  const api = openKubernetes(thisMachine.environment, options.accountDir);
  const hook = stopHook(io, { api, statefulSet, lease, pod: thisMachine.hostname }, () => whyNotStop(io, options));
  const check = async (): Promise<string | null> =>
    unlessFile !== undefined && existsSync(unlessFile) ? null : hook();
  const reason = await repeatCheck(io, options.wait, check, (found) => found ?? undefined);
  print({ mayStop: reason === null, reason }, () => [
    reason === null ? 'The pod may stop.' : `It must wait: ${reason}`,
  ]);
  if (reason !== null) exitWith(EXIT_CODES.unhealthy);
}

async function checkScaleDown(context: CliContext, options: GlobalOptions, ids: readonly number[]): Promise<void> {
  const nodes = await withAdmin(context.io, options, (admin) => findNeeds(admin, ids));
  const isOk = nodes.every(({ reasons }) => reasons.length === 0);
  context.print({ ok: isOk, nodes }, () =>
    nodes.map(({ nodeId, reasons }) =>
      reasons.length === 0
        ? `Node ${nodeId} has no replicas and no vote.`
        : `Node ${nodeId} ${reasons.join(' and ')}. First run: quorate cluster remove-node ${nodeId} --wait 0`,
    ),
  );
  if (!isOk) context.exitWith(EXIT_CODES.unhealthy);
}
