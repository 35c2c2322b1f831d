/**
 * PreviewChange: what a command would destroy. The command's own handler decides it, and the records are dropped. So
 * the preview cannot differ from the command in what is refused, or in what is written.
 *
 * Invariants:
 * 1. A preview writes no records, except for an empty transaction if it is very long.
 * 2. The text of a loss names only topics that the command has named. Others are in its list, which is filtered by the
 *    client's rights.
 */
import { assertNever } from '../../base/assert.ts';
import { mapInSteps, PAUSE, type Pausing } from '../../base/collections/steps.ts';
import { type Failure, isFailure } from '../../base/error.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import { distinctAcls } from '../../schema/commands/acls.ts';
import type { Replies, Reply, WriteCommand } from '../../schema/commands/commands.ts';
import type {
  DestructiveCommand,
  Loss,
  PreviewChangeCommand,
  PreviewChangeReply,
} from '../../schema/commands/previews.ts';
import { addedPartitions, deletedTopics, lossOf, removedAcls, removedPassword } from '../../schema/loss-text.ts';
import type { Decision } from '../context.ts';
import { checkedUnit, type Outcome, stepsOf } from '../outcome.ts';
import { featureLosses } from './feature-losses.ts';
import { keepingLoss } from './keeping-loss.ts';
import { RetentionChanges } from './retention-changes.ts';
import { retentionLosses } from './retention-losses.ts';
import { endsTiering, tieringLoss } from './tiering-loss.ts';

type Decide = (command: WriteCommand) => Outcome;

export function previewChange(decision: Decision, { change }: PreviewChangeCommand, decide: Decide): Outcome {
  return checkedUnit('preview', previewOf(decision, change, decide));
}

function* previewOf(
  decision: Decision,
  command: DestructiveCommand,
  decide: Decide,
): Pausing<PreviewChangeReply | Failure> {
  const { state } = decision;
  const retention = new RetentionChanges(decision);
  const ofSingleConfigs: Loss[] = [];
  // Only a change of configs is read from its records.
  const validateOnly = command.kind !== 'AlterConfigs' && command.kind !== 'IncrementalAlterConfigs';
  const outcome = decide('validateOnly' in command ? { ...command, validateOnly } : command);
  const reply = yield* replyOf(outcome, (record) => {
    if (record.kind !== 'Config') return;
    retention.add(record);
    const { resourceType, resourceName, name, value } = record;
    const write = {
      resourceType,
      resourceName,
      name,
      value,
      before: state.configs.valueOf(resourceType, resourceName, name),
    };
    if (endsTiering(write)) ofSingleConfigs.push(lossOf(tieringLoss(resourceName)));
    const ofKeeping = keepingLoss(write);
    if (ofKeeping !== null) ofSingleConfigs.push(lossOf(ofKeeping));
  });
  if (isFailure(reply)) return reply;
  switch (command.kind) {
    case 'AlterConfigs':
    case 'IncrementalAlterConfigs':
      return previewWith([...ofSingleConfigs, ...(yield* retentionLosses(retention, state.topics))]);
    case 'AlterUserScramCredentials': {
      const { results } = reply as Replies[typeof command.kind];
      const changed = new Set(results.flatMap(({ user, failure }) => (failure === null ? user : [])));
      const removed = command.deletions.filter(({ name }) => changed.has(name));
      const [first] = command.upsertions;
      const losesAccess = results.some(
        ({ user, failure }) => user === first?.name && failure?.code === 'POLICY_VIOLATION',
      );
      const stored = first !== undefined && losesAccess ? state.scramCredentials.of(first.name, first.mechanism) : null;
      return { ...previewWith(removed.map(removedPassword), results), ...(stored && { storedSalt: stored.salt }) };
    }
    case 'CreatePartitions': {
      const { topics } = reply as Replies[typeof command.kind];
      const grown = command.topics.filter((_, at) => topics[at]?.failure === null);
      const countOf = (name: string): number | null => state.topics.byName(name)?.partitionCount ?? null;
      return previewWith(yield* mapInSteps(grown, ({ name, count }) => addedPartitions(name, countOf(name), count)));
    }
    case 'DeleteAcls': {
      const { results } = reply as Replies[typeof command.kind];
      return previewWith(removedAcls(yield* mapInSteps(distinctAcls(results), (acl) => acl)));
    }
    case 'DeleteTopics': {
      const { topics, notKept = [] } = reply as Replies[typeof command.kind];
      const deleted = command.topics.filter((_, at) => topics[at]?.failure === null);
      // The refusal of an id may have the name of its topic (invariant 2).
      const named = topics.filter((_, at) => 'name' in (command.topics[at] ?? {}));
      return previewWith([...deletedTopics(deleted), ...notKept.map(lossOf)], named);
    }
    case 'UpdateFeatures':
      return previewWith(command.updates.flatMap((update) => featureLosses(state.features, update)));
    default:
      return assertNever(command);
  }
}

/** Takes all steps of an outcome without writing them. */
function* replyOf(outcome: Outcome, onRecord: (record: MetadataRecord) => void): Pausing<Reply | Failure> {
  const steps = stepsOf(outcome);
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    step.value.forEach(onRecord);
    if (outcome.kind === 'transaction') yield PAUSE; // invariant 1
  }
}

function previewWith(
  losses: readonly Loss[],
  items: readonly { readonly failure: Failure | null }[] = [],
): PreviewChangeReply {
  return { kind: 'PreviewChange', losses, refusals: items.flatMap(({ failure }) => failure ?? []) };
}
