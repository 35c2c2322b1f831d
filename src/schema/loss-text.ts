/**
 * The words for losses that a request shows by itself. The controller uses them, and so does a client that cannot get
 * a preview, as from a controller of release 0.5.0.
 */
import { assertNever } from '../base/assert.ts';
import { KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS } from '../base/settings/kept-topics.ts';
import { firstNames } from '../base/text/sentences.ts';
import { METADATA_VERSION, QUORATE_VERSION } from '../metadata/features.ts';
import type { Acl, ScramMechanism } from '../metadata/security/security-records.ts';
import type { FeatureUpdate } from './commands/features.ts';
import type { DestructiveCommand, Loss } from './commands/previews.ts';
import type { TopicSelector } from './commands/topics.ts';

export const TIERED = 'remote.storage.enable';
const RETENTION_CONFIG =
  /^(log\.)?(retention\.(ms|bytes)|cleanup\.policy)$|^(log\.cleaner\.)?(min\.compaction\.lag|delete\.retention)\.ms$/;
/** Further names are only counted. */
const MAX_TOPICS = 20;
const MAX_ACLS = 100;

/** Whether this config of a topic or a broker decides which messages are deleted. */
export function isRetentionConfig(name: string): boolean {
  return RETENTION_CONFIG.test(name);
}

/** A client asks for a preview only if a change names such a config. */
function mayDeleteMessages(name: string): boolean {
  return isRetentionConfig(name) || [TIERED, KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS].includes(name);
}

export function lossOf(text: string): Loss {
  return { text, topics: [], hasMoreTopics: false };
}

/** A loss with the topics that it reaches, without a full stop. */
export function lossText({ text, topics, hasMoreTopics }: Loss): string {
  if (topics.length === 0) return text;
  const names = hasMoreTopics
    ? `${topics.slice(0, MAX_TOPICS).join(', ')} and many more`
    : firstNames(topics, MAX_TOPICS);
  return `${text}. This applies to ${names}`;
}

export function selectorText(topic: TopicSelector): string {
  return 'name' in topic ? topic.name : topic.topicId;
}

export function deletedTopics(topics: readonly TopicSelector[]): readonly Loss[] {
  if (topics.length === 0) return [];
  const names = topics.map(selectorText).join(', ');
  return [lossOf(`${topics.length === 1 ? 'Topic' : 'Topics'} ${names} will be deleted with all messages`)];
}

export function removedAcls(acls: readonly Acl[]): readonly Loss[] {
  if (acls.length === 0) return [];
  const named = acls.slice(0, MAX_ACLS).map(({ principal, permissionType, operation, ...on }) => {
    return `${permissionType} ${principal} ${operation} on ${on.patternType} ${on.resourceType} '${on.resourceName}'`;
  });
  const more = acls.length > MAX_ACLS ? `; and ${acls.length - MAX_ACLS} more` : '';
  return [lossOf(`${acls.length} ACL(s) will be removed: ${named.join('; ')}${more}`)];
}

export function removedPassword(user: { readonly name: string; readonly mechanism: ScramMechanism }): Loss {
  return lossOf(`User ${user.name} will not be able to authenticate with ${user.mechanism} any more`);
}

/** `before` null: not known. */
export function addedPartitions(topic: string, before: number | null, after: number): Loss {
  const counts = before === null ? `${after} from now on` : `${before} to ${after}`;
  return lossOf(`partitions of ${topic}: ${counts}. They cannot be removed again, and keys move to other partitions`);
}

export function unsafeDowngrade({ feature, maxVersionLevel }: FeatureUpdate): Loss {
  return lossOf(`metadata that the lower level cannot hold is deleted (${feature}=${maxVersionLevel})`);
}

/** What a command may destroy, as far as it says so itself. The ACLs that a filter matches are not known. */
export function possibleLosses(command: DestructiveCommand): readonly Loss[] {
  switch (command.kind) {
    case 'AlterConfigs':
    case 'IncrementalAlterConfigs':
      return command.resources.flatMap(({ resourceType, resourceName, configs }) => {
        if (resourceType !== 'TOPIC' && resourceType !== 'BROKER') return [];
        // AlterConfigs deletes the keys that it leaves out.
        const names =
          command.kind === 'AlterConfigs' ? ['the configs'] : configs.map(({ name }) => name).filter(mayDeleteMessages);
        const whose = resourceName === '' ? 'all brokers' : `${resourceType.toLowerCase()} ${resourceName}`;
        const why = 'the controller has not said what the old value is';
        return names.map((name) => lossOf(`changing ${name} of ${whose} may delete messages; ${why}`));
      });
    case 'AlterUserScramCredentials':
      return command.deletions.map(removedPassword);
    case 'CreatePartitions':
      return command.topics.map(({ name, count }) => addedPartitions(name, null, count));
    case 'DeleteAcls':
      return [lossOf('all ACLs that match will be removed')];
    case 'DeleteTopics':
      return deletedTopics(command.topics);
    case 'UpdateFeatures':
      return command.updates.flatMap((update) => {
        const { feature, maxVersionLevel, upgradeType } = update;
        if (upgradeType === 'UNSAFE_DOWNGRADE') return unsafeDowngrade(update);
        if (upgradeType !== 'UPGRADE' || (feature !== METADATA_VERSION && feature !== QUORATE_VERSION)) return [];
        return lossOf(`${feature} is raised to ${maxVersionLevel}, and it may not be possible to lower it again`);
      });
    default:
      return assertNever(command);
  }
}
