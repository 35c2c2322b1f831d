/** Commands for passwords of users, with Kafka's names and semantics. */
import {
  SCRAM_MECHANISMS,
  type ScramCredential,
  type ScramMechanism,
} from '../../metadata/security/security-records.ts';
import {
  bytes,
  enumOf,
  failed,
  inlineOutcome,
  int32,
  optional,
  repeated,
  repeatedMessage,
  string,
  uint32,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import { type CommandOf, change, query, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './query.ts';

const mechanism = enumOf<ScramMechanism>(SCRAM_MECHANISMS);

const credential = message<ScramCredential>({
  name: [1, string],
  mechanism: [2, mechanism],
  salt: [3, bytes],
  storedKey: [4, bytes],
  serverKey: [5, bytes],
  iterations: [6, int32],
});

/** Sets or removes passwords of users. */
export const alterUserScramCredentials = change('AlterUserScramCredentials', {
  field: 25,
  request: {
    deletions: [1, repeatedMessage({ name: [1, string], mechanism: [2, mechanism] })],
    upsertions: [2, repeated(credential)],
  },
  reply: {
    /** Each user once; null: done. An invalid credential refuses all changes of its user, but no other. */
    results: [1, repeatedMessage({ user: [1, string], failure: [2, optional(failed)] })],
  },
  needs: () => [onCluster('ALTER')],
  changes: ({ results }) => ({
    event: 'users-altered',
    items: results.map(({ user, failure }) => ({ name: user, failure })),
  }),
});
export type AlterUserScramCredentialsCommand = CommandOf<typeof alterUserScramCredentials>;
export type AlterUserScramCredentialsReply = ReplyOf<typeof alterUserScramCredentials>;

const credentialWithoutKeys = message({ mechanism: [1, mechanism], iterations: [2, uint32] });

export const describeUserScramCredentials = query('DescribeUserScramCredentials', {
  field: 26,
  request: {
    /** null: all. */
    users: [1, optional(wrappedList(string))],
    consistency: [2, consistency],
  },
  reply: {
    /** In the order of the request; if all were requested, in ascending order of name. */
    users: [
      1,
      repeatedMessage({
        user: [1, string],
        result: inlineOutcome({ credentials: [2, repeated(credentialWithoutKeys)] }, 3),
      }),
    ],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type DescribeUserScramCredentialsCommand = CommandOf<typeof describeUserScramCredentials>;
export type DescribeUserScramCredentialsReply = ReplyOf<typeof describeUserScramCredentials>;
