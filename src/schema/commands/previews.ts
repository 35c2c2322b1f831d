/** The command that says what another command would destroy. */

import { assertNever } from '../../base/assert.ts';
import type { Failure } from '../../base/error.ts';
import { failed } from '../failures.ts';
import { absentAs, bool, bytes, repeated, string } from '../fields.ts';
import { type Message, message, type ValueCodec } from '../message.ts';
import { oneofKind } from '../oneof.ts';
import { type DeleteAclsCommand, deleteAcls } from './acls.ts';
import {
  type AlterConfigsCommand,
  alterConfigs,
  describeConfigs,
  type IncrementalAlterConfigsCommand,
  incrementalAlterConfigs,
} from './configs.ts';
import { change } from './declared.ts';
import { type UpdateFeaturesCommand, updateFeatures } from './features.ts';
import type { KnownTopics, Need } from './needs.ts';
import { type CreatePartitionsCommand, createPartitions, type DeleteTopicsCommand, deleteTopics } from './topics.ts';
import { type AlterUserScramCredentialsCommand, alterUserScramCredentials } from './users.ts';

/** A command that may destroy something. */
export type DestructiveCommand =
  | AlterConfigsCommand
  | AlterUserScramCredentialsCommand
  | CreatePartitionsCommand
  | DeleteAclsCommand
  | DeleteTopicsCommand
  | IncrementalAlterConfigsCommand
  | UpdateFeaturesCommand;

/** Says what a command would destroy, and changes nothing. It needs all the rights that the command needs. */
export interface PreviewChangeCommand {
  readonly kind: 'PreviewChange';
  /** Its `validateOnly` is ignored. */
  readonly change: DestructiveCommand;
}

/** Something that a command destroys, or that cannot be undone. */
export interface Loss {
  /** For people, such as "retention of orders: 30 days to 43 minutes". */
  readonly text: string;
  /**
   * The topics that it reaches through a default of the brokers: at most 1,000, by name. Topics that the client may
   * not describe are left out.
   */
  readonly topics: readonly string[];
  /** It reaches more than 1,000 topics. */
  readonly hasMoreTopics: boolean;
}

/** The reply to {@link PreviewChangeCommand}. */
export interface PreviewChangeReply {
  readonly kind: 'PreviewChange';
  /** A topic or resource whose change would be refused loses nothing. */
  readonly losses: readonly Loss[];
  /** Why named topics would not be deleted, or users not be changed. Other commands say that with `validateOnly`. */
  readonly refusals: readonly Failure[];
  /**
   * If the command's first password is refused because a broker uses the stored one: the salt of that one. With this
   * salt, the same password is accepted. SCRAM also sends it to every client that begins a login.
   */
  readonly storedSalt?: Uint8Array | undefined;
}

const loss = message<Loss>({ text: [1, string], topics: [2, repeated(string)], hasMoreTopics: [3, bool] });

export const previewChange = change<PreviewChangeCommand, PreviewChangeReply>('PreviewChange', {
  field: 47,
  request: {
    change: oneofKind<DestructiveCommand>({
      AlterConfigs: [1, asCase(alterConfigs.request)],
      AlterUserScramCredentials: [2, asCase(alterUserScramCredentials.request)],
      CreatePartitions: [3, asCase(createPartitions.request)],
      DeleteAcls: [4, asCase(deleteAcls.request)],
      DeleteTopics: [5, asCase(deleteTopics.request)],
      IncrementalAlterConfigs: [6, asCase(incrementalAlterConfigs.request)],
      UpdateFeatures: [7, asCase(updateFeatures.request)],
    }),
  },
  reply: { losses: [1, repeated(loss)], refusals: [2, repeated(failed)], storedSalt: [3, absentAs(undefined, bytes)] },
  needs: ({ change: command }, topics) => needsOf(command, topics),
  isRepeatable: true,
  changes: null,
});

function needsOf(command: DestructiveCommand, topics: KnownTopics): readonly Need[] {
  switch (command.kind) {
    case 'AlterConfigs':
    case 'IncrementalAlterConfigs': {
      // The reply shows old values.
      const resources = command.resources.map((each) => ({ ...each, configs: [], names: null }));
      return [
        ...alterConfigs.needs({ kind: 'AlterConfigs', resources, validateOnly: true }, topics),
        ...describeConfigs.needs({ kind: 'DescribeConfigs', resources }, topics),
      ];
    }
    case 'AlterUserScramCredentials':
      return alterUserScramCredentials.needs(command, topics);
    case 'CreatePartitions':
      return createPartitions.needs(command, topics);
    case 'DeleteAcls':
      return deleteAcls.needs(command, topics);
    case 'DeleteTopics':
      return deleteTopics.needs(command, topics);
    case 'UpdateFeatures':
      return updateFeatures.needs(command, topics);
    default:
      return assertNever(command);
  }
}

/** A oneof passes the whole command to its case, although the type of a case has no `kind`. */
function asCase<C extends DestructiveCommand>(request: Message<C>): ValueCodec<Omit<C, 'kind'>> {
  return request as unknown as ValueCodec<Omit<C, 'kind'>>;
}
