/**
 * POST /api/changes: changes that people make in the console. The active controller makes them: this one, or another
 * one that gets the request from here. A dry run says what would happen.
 */

import { assertNever } from '../../base/assert.ts';
import { QuorateError, throwFailure } from '../../base/error.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import { HIDDEN } from '../../base/secret-configs.ts';
import { isHarmless } from '../../base/settings/shown-value.ts';
import { counted, sentence } from '../../base/text/sentences.ts';
import { describeBrokers } from '../../client/health/observe-nodes.ts';
import { refusedCaller } from '../../client/health/survey.ts';
import { mayTurnOnElr } from '../../client/minimums/common-minimum.ts';
import { previewAsDryRun, previewLosses } from '../../client/preview-losses.ts';
import { mechanismsOf, passwordRemoval, sendPassword, storedMechanisms } from '../../client/send-password.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { hasCommonMinimum } from '../../controller/features/update-features.ts';
import { ELR_FEATURE } from '../../metadata/features.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Acl } from '../../metadata/security/security-records.ts';
import type { AlterUserScramCredentialsCommand, CreatedTopic, NewTopic } from '../../schema/commands/commands.ts';
import { onTopic } from '../../schema/commands/needs.ts';
import type { DestructiveCommand } from '../../schema/commands/previews.ts';
import { lossText } from '../../schema/loss-text.ts';
import { aclFlags } from '../audit/revert-commands.ts';
import type { HttpRequest } from '../http/http-route.ts';
import type { ChangeRequest, ChangeResult } from './api.ts';
import type { Change, ChangeContext } from './change-context.ts';
import { readChange } from './change-request.ts';
import { commandLine } from './command-line.ts';
import { type ConsoleClient, unlessFailed } from './console-client.ts';
import type { KafkaViews } from './kafka/kafka-views.ts';
import { demote, promote } from './maintenance/demotion-changes.ts';
import { cancelJob, pauseHealing, recommission, turnHealing } from './maintenance/job-changes.ts';
import type { JobPlanner } from './maintenance/job-planner.ts';
import { purgeTopic, restoreTopic } from './maintenance/kept-topics.ts';
import { movePartition } from './maintenance/partition-move.ts';
import { type LedByOthers, ledByOthers, type TopicPartition } from './preferred-leaders.ts';
import { asUser } from './rights/user-readers.ts';
import { viewerOf, visibleTexts, visibleTopics } from './rights/visible-topics.ts';

/** Maximum number of names in a sentence. The rest are counted. */
const MAX_NAMES = 10;

export async function makeChange(
  client: ConsoleClient,
  planner: JobPlanner,
  kafka: Pick<KafkaViews, 'disksOf' | 'groupsOf' | 'logsOf'>,
  request: HttpRequest,
): Promise<ChangeResult> {
  const change = readChange(request.body);
  const origin = { principal: request.principal, address: request.address };
  // Some changes look at the topic before they run a command, and their errors say whether it exists.
  if ('topic' in change && change.topic !== null) await request.rights.require(onTopic('DESCRIBE', change.topic));
  // Their dry runs send no command, and must not promise what an ACL on the topic denies.
  const changedTopic = change.kind === 'elect-leaders' || change.kind === 'move-partition' ? change.topic : null;
  if (changedTopic !== null && request.rights.caller?.hasJavaAuthorizer !== true)
    await request.rights.require(onTopic('ALTER', changedTopic));
  const { execute } = asUser(client, request);
  const line: ChangeContext['line'] = (...words) => commandLine(client.node.config, ...words);
  const brokers = { groups: kafka.groupsOf(request), logs: kafka.logsOf(request), disksOf: kafka.disksOf(request) };
  const isPassedOn = !client.leads;
  try {
    const result = await carryOut(change, { client, session: request, execute, ...brokers, line }, planner);
    // A leader of release 0.5.0 or earlier logs only this controller as the client.
    if (isPassedOn && !change.dryRun)
      client.node.log('info', 'change-passed-on', { ...change, ...withoutSecrets(change), ...origin });
    return await visibleTexts(viewerOf(client.node, request), result);
  } catch (thrown) {
    if (!isPassedOn || !(thrown instanceof QuorateError) || !refusedCaller(thrown)) throw thrown;
    // A refusal begins with the principal that it is about.
    if (thrown.message.startsWith(`${request.principal} `)) throw thrown;
    throw new QuorateError('CLUSTER_AUTHORIZATION_FAILED', whereElse(client), { cause: thrown });
  }
}

function carryOut(change: ChangeRequest, context: ChangeContext, planner: JobPlanner): Promise<ChangeResult> {
  switch (change.kind) {
    case 'create-topic':
      return createTopic(change, context);
    case 'restore-topic':
      return restoreTopic(change, context);
    case 'purge-topic':
      return purgeTopic(change, context);
    case 'elect-leaders':
      return electLeaders(change, context);
    case 'transfer-leadership':
      return transferLeadership(change, context);
    case 'move-partition':
      return movePartition(change, context);
    case 'decommission':
    case 'rebalance':
    case 'set-replication-factor':
      return planner.carryOut(change, context);
    case 'recommission':
      return recommission(change, context);
    case 'demote':
      return demote(change, context);
    case 'promote':
      return promote(change, context);
    case 'cancel-job':
      return cancelJob(change, context);
    case 'switch-healing':
      return turnHealing(change, context);
    case 'pause-healing':
      return pauseHealing(change, context);
    case 'set-feature':
      return setFeature(change, context);
    case 'set-setting':
      return setSetting(change, context);
    case 'set-password':
      return setPassword(change, context);
    case 'remove-user':
      return removeUser(change, context);
    case 'add-acl':
    case 'remove-acl':
      return changeAcl(change, context);
    default:
      return assertNever(change);
  }
}

async function createTopic(change: Change<'create-topic'>, { execute, line }: ChangeContext): Promise<ChangeResult> {
  const { name, partitions, replicationFactor, configs = [], dryRun } = change;
  const topic: NewTopic = { name, partitions, replicationFactor, assignments: null, configs };
  const command = { kind: 'CreateTopics', topics: [topic], validateOnly: dryRun } as const;
  const created = unlessFailed((await execute(command)).topics[0]?.result);
  const flags = [
    ...(partitions === -1 ? [] : ['--partitions', String(partitions)]),
    ...(replicationFactor === -1 ? [] : ['--replication-factor', String(replicationFactor)]),
    ...configs.flatMap((config) => ['--config', `${config.name}=${config.value}`]),
  ];
  return {
    command: line('topics', 'create', '--topic', name, ...flags),
    message: `Topic ${name} ${dryRun ? 'gets' : 'was created with'} ${sizeOf(created)}.`,
  };
}

async function electLeaders(change: Change<'elect-leaders'>, context: ChangeContext): Promise<ChangeResult> {
  const { execute, line } = context;
  const { topic, partition, dryRun } = change;
  const which =
    topic === null ? ['--all'] : ['--topic', topic, ...(partition === null ? [] : ['--partition', String(partition)])];
  const command = line('partitions', 'elect', '--type', 'preferred', ...which);
  const found = await notPreferred(context, change);
  const maySee = topic === null ? await visibleTopics(viewerOf(context.client.node, context.session)) : null;
  const visible = (all: readonly TopicPartition[]) => (maySee === null ? all : all.filter((one) => maySee(one.topic)));
  const [electable, others] = [visible(found.electable), visible(found.others)];
  const isForAll = topic === null && electable.length === found.electable.length;
  const hidden = maySee === null ? '' : ' Topics on which you lack the permission Describe are left out.';
  if (dryRun || electable.length === 0) {
    const will = `${counted(electable.length, 'partition')} ${electable.length === 1 ? 'goes' : 'go'} back to the preferred leader`;
    return {
      command,
      message: `${electable.length === 0 ? 'No partition would get another leader' : will}${left(others)}.${hidden}`,
    };
  }
  const partitions = isForAll ? null : electable;
  const reply = await execute({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions });
  const elected = reply.partitions.filter(({ failure }) => failure === null);
  const refused = reply.partitions.filter(({ failure }) => failure !== null && failure.code !== 'ELECTION_NOT_NEEDED');
  const what = `${counted(elected.length, 'partition')} went back to the preferred leader`;
  return { command, message: `${what}${left(isForAll ? refused : [...others, ...refused])}.${hidden}` };
}

/** Throws UNKNOWN_TOPIC_OR_PARTITION. */
async function notPreferred(
  { client }: ChangeContext,
  { topic: name, partition }: Change<'elect-leaders'>,
): Promise<LedByOthers> {
  const sidelined = (await describeBrokers(client)).flatMap(({ brokerId, sickness }) =>
    sickness === undefined || sickness.stage === 'REPORTED' ? [] : [brokerId],
  );
  const { state } = client.node.driver.inspect();
  if (name === null) return inTurns(ledByOthers(state, sidelined, [{ firstRow: 0, count: state.partitions.rowEnd }]));
  const topic = state.topics.byName(name);
  const row = partition === null ? null : (topic?.rowOf(partition) ?? -1);
  if (topic === undefined || row === -1) {
    const what = topic === undefined ? `there is no topic '${name}'` : `topic ${name} has no partition ${partition}`;
    throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', what);
  }
  return inTurns(ledByOthers(state, sidelined, row === null ? topic.extents : [{ firstRow: row, count: 1 }]));
}

async function transferLeadership(
  change: Change<'transfer-leadership'>,
  context: ChangeContext,
): Promise<ChangeResult> {
  const { client, session, line } = context;
  const { to, dryRun } = change;
  const leader = client.node.driver.inspect().raft.leader?.id;
  const transfer = await client.transferLeadership(to, dryRun, session);
  const flags = to === null ? [] : ['--to', String(to)];
  return {
    command: line('quorum', 'transfer-leader', ...flags),
    message: `Controller ${transfer.to} ${dryRun ? 'takes over' : 'is taking over'} from controller ${leader}. Commands wait until then, and brokers keep running.`,
  };
}

function whereElse(client: ConsoleClient): string {
  const { leader } = client.node.driver.inspect().raft;
  const [address] = quorateAddresses(leader?.endpoints ?? []);
  const where =
    leader === null
      ? 'the active controller'
      : `the active controller, which is controller ${leader.id}${address === undefined ? '' : ` (${address})`}`;
  return `the other controllers reject changes from this one, because it lacks the permission to forward them (up to release 0.5.0, the role admin): use the console of ${where}`;
}

/** Replacements for the fields that must not be logged. */
function withoutSecrets(change: ChangeRequest): object {
  if (change.kind === 'set-password') return { password: HIDDEN };
  return change.kind === 'set-setting' && !isHarmless(change.name, change.value ?? '') ? { value: HIDDEN } : {};
}

function sizeOf({ partitions, replicationFactor }: CreatedTopic): string {
  const each = `${counted(partitions, 'partition')} of ${counted(replicationFactor, 'replica')} each`;
  return `${each}: ${counted(partitions * replicationFactor, 'replica')} in all`;
}

/** Says which partitions keep their leader because their preferred replica cannot lead. */
function left(partitions: readonly TopicPartition[]): string {
  if (partitions.length === 0) return '';
  const names = partitions.slice(0, MAX_NAMES).map(({ topic, partition }) => `${topic}-${partition}`);
  const more = partitions.length > MAX_NAMES ? ` and ${partitions.length - MAX_NAMES} more` : '';
  return `; ${partitions.length} cannot, since that replica is not in sync, or its broker is demoted, is sidelined or does not serve: ${names.join(', ')}${more}`;
}

/** The sentences to add to the message of a dry run. Throws if the command would be refused. */
async function lossesOf(execute: ChangeContext['execute'], command: DestructiveCommand): Promise<string> {
  const preview = 'validateOnly' in command ? previewLosses : previewAsDryRun;
  const { losses, refusals } = await preview({ execute }, command);
  throwFailure(refusals[0]);
  return losses.map((loss) => ` Warning: ${lossText(loss)}.`).join('');
}

async function setFeature(
  change: Change<'set-feature'>,
  { client, execute, line }: ChangeContext,
): Promise<ChangeResult> {
  const { feature, level, dryRun } = change;
  const { features } = await client.execute({ kind: 'DescribeFeatures' });
  const isUp = level >= (features.find(({ name }) => name === feature)?.level ?? 0);
  const upgradeType = isUp ? 'UPGRADE' : 'SAFE_DOWNGRADE';
  const updates = [{ feature, maxVersionLevel: level, upgradeType }] as const;
  const update = { kind: 'UpdateFeatures', updates, validateOnly: dryRun } as const;
  const verb = isUp ? 'upgrade' : 'downgrade';
  const command = line('features', verb, '--feature', `${feature}=${level}`);
  if (mayTurnOnElr(update)) checkCommonMinimum(client.node.driver.inspect().state, command);
  await execute(update);
  const losses = dryRun ? await lossesOf(execute, update) : '';
  const more =
    feature === ELR_FEATURE && isUp && level > 0
      ? ` With it, all brokers have the same min.insync.replicas, whatever their own files say.`
      : '';
  return {
    command,
    message: `${feature} ${dryRun ? 'can be' : 'was'} ${verb}d to ${level}.${more}${losses}`,
  };
}

/** Unlike the command line, the console does not ask the brokers for the minimum in their files. */
function checkCommonMinimum(state: ReadonlyState, command: string): void {
  if (state.features.levelOf(ELR_FEATURE) > 0 || state.brokers.clusterKind() !== 'kafka' || hasCommonMinimum(state))
    return;
  const risk = `${ELR_FEATURE} gives all brokers one min.insync.replicas, which could be lower than their present one`;
  throw new QuorateError('INVALID_UPDATE_VERSION', `${risk}. This command keeps the value that they use: ${command}`);
}

async function setSetting(change: Change<'set-setting'>, { execute, line }: ChangeContext): Promise<ChangeResult> {
  const { resourceType, resourceName, name, value, dryRun } = change;
  const configs = [{ name, operation: value === null ? 'DELETE' : 'SET', value }] as const;
  const resources = [{ resourceType, resourceName, configs }];
  const reply = await execute({ kind: 'IncrementalAlterConfigs', resources, validateOnly: dryRun });
  throwFailure(reply.resources[0]?.failure);
  const alteration = { kind: 'IncrementalAlterConfigs', resources, validateOnly: true } as const;
  const losses = dryRun ? await lossesOf(execute, alteration) : '';
  const whose = resourceType === 'TOPIC' ? 'topic' : 'broker';
  const flags = value === null ? ['--delete-config', name] : ['--add-config', `${name}=[${value}]`];
  const done = value === null ? 'its default value' : `the value ${value}`;
  const warning = reply.resources[0]?.warning;
  return {
    command: line('configs', 'alter', `--${whose}`, resourceName, ...flags),
    message: `${name} of ${whose} ${resourceName} ${dryRun ? 'gets' : 'has'} ${done}.${losses}${warning ? ` ${sentence(warning)}` : ''}`,
  };
}

async function setPassword(
  change: Change<'set-password'>,
  { client, execute, line }: ChangeContext,
): Promise<ChangeResult> {
  const { user, password, dryRun } = change;
  const isKnown = (await storedMechanisms(client, { name: user })).length > 0;
  await sendPassword({ execute }, { name: user, password }, async (addition) => {
    if (dryRun) await lossesOf(execute, addition);
    else await alterUsers(execute, addition);
  });
  const replaced = isKnown ? ', in place of the old one' : '';
  return {
    command: line('users', 'add', user, '--password-file', '-'),
    message: `User ${user} ${dryRun ? 'gets' : 'has'} a password for ${mechanismsOf({}).join(' and ')}${replaced}.`,
  };
}

async function removeUser(
  change: Change<'remove-user'>,
  { client, execute, line }: ChangeContext,
): Promise<ChangeResult> {
  const { user, dryRun } = change;
  const removal = await passwordRemoval(client, { name: user });
  const command = line('users', 'remove', user);
  if (dryRun) return { command, message: `The user can be removed.${await lossesOf(execute, removal)}` };
  await alterUsers(execute, removal);
  return { command, message: `User ${user} cannot authenticate with SCRAM any more.` };
}

async function alterUsers(execute: ChangeContext['execute'], change: AlterUserScramCredentialsCommand): Promise<void> {
  throwFailure((await execute(change)).results[0]?.failure);
}

async function changeAcl(
  change: Change<'add-acl' | 'remove-acl'>,
  { execute, line }: ChangeContext,
): Promise<ChangeResult> {
  const { kind, acl, dryRun } = change;
  const isNew = kind === 'add-acl';
  if (isNew) {
    const reply = await execute({ kind: 'CreateAcls', acls: [acl], validateOnly: dryRun });
    throwFailure(reply.results[0]?.failure);
  } else {
    const reply = await execute({ kind: 'DeleteAcls', filters: [acl], validateOnly: dryRun });
    if (reply.results[0]?.acls.length === 0) throw new QuorateError('RESOURCE_NOT_FOUND', 'there is no such ACL');
  }
  const verb = isNew ? (dryRun ? 'will be added' : 'was added') : dryRun ? 'will be removed' : 'was removed';
  return {
    command: line('acls', isNew ? 'add' : 'remove', ...aclFlags(acl)),
    message: `This ACL ${verb}: ${aclText(acl)}.`,
  };
}

function aclText(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
  const verb = permissionType === 'ALLOW' ? 'may' : 'may not';
  const names = patternType === 'PREFIXED' ? `names that begin with ${resourceName}` : resourceName;
  const from = host === '*' ? '' : ` from ${host}`;
  return `${principal} ${verb} ${operation} on ${resourceType} ${names}${from}`;
}
