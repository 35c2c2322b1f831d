/**
 * Lets Kafka's brokers try a change of their configs before it is stored. The core cannot wait, so the command then
 * runs with the verdicts (`controller/configs/trial-verdict.ts`).
 *
 * Requests in Kafka's protocol must not pass through here. A broker has tried what it forwards, and it forwards each
 * trial too.
 *
 * Invariants:
 * 1. The brokers are asked with the controller's login. So they hear only of a change that the client may make.
 * 2. Such commands take turns, so that each trial sees the commands before it. No other command waits.
 */
import { failure } from '../../base/error.ts';
import { requestFailure } from '../../brokers/broker-errors.ts';
import type { TriedChange } from '../../brokers/config-trial.ts';
import { unlogged as withoutLog } from '../../controller/access/client.ts';
import { brokersToTry, type TrialResult, trialVerdict } from '../../controller/configs/trial-verdict.ts';
import type { ControllerService, Sender } from '../../engine/driver/ports.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { StateView } from '../../metadata/state-view.ts';
import type { AlteredResource, Command } from '../../schema/commands/commands.ts';
import type { CommandResult } from '../../schema/descriptions.ts';

type Alteration = Extract<Command, { readonly kind: TriedChange['kind'] }>;
type Submitter = Pick<ControllerService, 'submit'>;

export const MAX_WAITING_TRIALS = 100;
const BROKERS_AT_ONCE = 16;
const TOO_MANY = failure('REQUEST_TIMED_OUT', `${MAX_WAITING_TRIALS} changes wait for the brokers; try again`);
const NOT_TRIED = failure('REQUEST_TIMED_OUT', 'the cluster has changed before the brokers were asked; try again');

export interface TrialPorts {
  /** Takes the dry runs. */
  readonly unlogged: Submitter;
  state(): Pick<StateView, 'brokers' | 'configs'>;
  /** Resolves to why the broker rejects the change, or null. Rejects if the broker cannot be asked. */
  tryChange(broker: BrokerRegistration, change: TriedChange): Promise<string | null>;
}

export function withConfigTrials<S extends Submitter>(service: S, ports: TrialPorts): S {
  let turns: Promise<void> = Promise.resolve();
  let waiting = 0;
  const submit: Submitter['submit'] = (command, done, sender, parts) => {
    if (!needsTrial(ports, command)) return service.submit(command, done, sender, parts);
    if (waiting >= MAX_WAITING_TRIALS) {
      const trials = command.resources.map((resource) => ({ ...resource, failure: TOO_MANY }));
      return service.submit({ ...command, trials }, done, sender, parts);
    }
    waiting++;
    turns = turns.then(async () => {
      const trials = await verdictsOn(ports, command, sender);
      const result = await new Promise<CommandResult>((end) =>
        service.submit({ ...command, trials }, end, sender, parts),
      );
      waiting--;
      done(result);
    });
  };
  return { ...service, submit };
}

function needsTrial(ports: TrialPorts, command: Command): command is Alteration {
  if (command.kind !== 'AlterConfigs' && command.kind !== 'IncrementalAlterConfigs') return false;
  return (
    command.skipBrokerCheck !== true && command.resources.some((one) => brokersToTry(ports.state(), one).length > 0)
  );
}

async function verdictsOn(ports: TrialPorts, command: Alteration, sender?: Sender): Promise<AlteredResource[]> {
  // Invariant 1. If the dry run fails, the command itself gets the same error, unless the cluster changes meanwhile.
  const quiet = sender && { ...sender, client: sender.client && withoutLog(sender.client) };
  const dryRun = await new Promise<CommandResult>((done) =>
    ports.unlogged.submit({ ...command, validateOnly: true }, done, quiet),
  );
  const checked = dryRun.kind === 'reply' && dryRun.reply.kind === command.kind ? dryRun.reply.resources : [];
  const verdicts: AlteredResource[] = [];
  for (const [at, change] of changesOf(command).entries()) {
    const brokers = brokersToTry(ports.state(), change);
    if (brokers.length === 0) continue;
    if (checked[at]?.failure !== null) verdicts.push({ ...change, failure: checked[at]?.failure ?? NOT_TRIED });
    else verdicts.push(trialVerdict(ports.state(), change, await resultsOf(ports, brokers, change)));
  }
  return verdicts;
}

function changesOf(command: Alteration): readonly TriedChange[] {
  return command.kind === 'AlterConfigs'
    ? command.resources.map((resource) => ({ kind: command.kind, ...resource }))
    : command.resources.map((resource) => ({ kind: command.kind, ...resource }));
}

async function resultsOf(
  ports: TrialPorts,
  brokers: readonly BrokerRegistration[],
  change: TriedChange,
): Promise<readonly TrialResult[]> {
  const resultOf = async (broker: BrokerRegistration): Promise<TrialResult> => {
    const { brokerId, fenced } = broker;
    if (fenced) return { brokerId, kind: 'untried', reason: 'it is fenced', isPermanent: false };
    try {
      const reason = await ports.tryChange(broker, change);
      return reason === null ? { brokerId, kind: 'accepted' } : { brokerId, kind: 'rejected', reason };
    } catch (thrown) {
      return { brokerId, kind: 'untried', ...requestFailure(thrown) };
    }
  };
  const results: TrialResult[] = [];
  for (let from = 0; from < brokers.length; from += BROKERS_AT_ONCE)
    results.push(...(await Promise.all(brokers.slice(from, from + BROKERS_AT_ONCE).map(resultOf))));
  return results;
}
