/** Parses and checks the changes that the page requests. */

import { z } from 'zod';
import { QuorateError } from '../../base/error.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { parseUuid, type Uuid } from '../../base/uuid.ts';
import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
} from '../../metadata/security/security-records.ts';

const filled = z.string().min(1);
const id = z.number().int().min(0).max(MAX_INT32);
/** −1: use the cluster's default. */
const count = z.number().int().min(-1).max(MAX_INT32);
const uuid = z.custom<Uuid>((text) => typeof text === 'string' && parseUuid(text) === text, 'must be a topic id');

const acl = z.strictObject({
  resourceType: nameIn(ACL_RESOURCE_TYPES),
  resourceName: filled,
  patternType: nameIn(ACL_PATTERN_TYPES),
  principal: filled,
  host: filled,
  operation: nameIn(ACL_OPERATIONS),
  permissionType: nameIn(ACL_PERMISSION_TYPES),
});

/** A change of one kind. With `dryRun`, the response only says what would happen. */
function change<Kind extends string, Fields extends z.ZodRawShape>(kind: Kind, fields: Fields) {
  return z.strictObject({ kind: z.literal(kind), ...fields, dryRun: z.boolean() });
}

/** The fields of all changes that start a move job. */
const JOB = {
  /** Bytes per second; 0: none. */
  throttle: z
    .number()
    .int()
    .refine((rate) => rate === 0 || rate >= 1024, 'must be 0 for none, or at least 1024 bytes per second'),
  ignoresRacks: z.boolean(),
  /** The plan that a dry run has shown. Left out: a new plan is made. */
  planId: filled.optional(),
};

export const REQUEST = z.discriminatedUnion('kind', [
  change('create-topic', {
    name: z.string(),
    partitions: count,
    replicationFactor: count,
    configs: z
      .array(z.strictObject({ name: filled, value: z.string() }))
      .readonly()
      .optional(),
  }),
  change('restore-topic', {
    topic: filled,
    topicId: uuid,
    newName: filled,
    /** The `lackCodes` of a dry run, or its `lacks`. With any other, nothing is restored. */
    acceptedLacks: z.array(z.string()).readonly().optional(),
  }),
  change('purge-topic', { topic: filled, topicId: uuid }),
  change('elect-leaders', { topic: z.string().nullable(), partition: id.nullable() }),
  change('transfer-leadership', { to: id.nullable() }),
  change('move-partition', {
    topic: z.string(),
    partition: id,
    /** Starts with the preferred leader; null: cancel the current move. */
    replicas: z.array(id).min(1).max(MAX_REPLICAS).readonly().nullable(),
  }),
  change('decommission', { brokerId: id, ...JOB }),
  change('rebalance', JOB),
  change('set-replication-factor', { topic: filled, factor: z.number().int().min(1).max(MAX_REPLICAS), ...JOB }),
  change('recommission', { brokerId: id }),
  change('demote', { brokerId: id, reason: z.string() }),
  change('promote', { brokerId: id }),
  change('cancel-job', { jobId: id }),
  change('switch-healing', { enabled: z.boolean() }),
  change('pause-healing', { paused: z.boolean() }),
  change('set-feature', { feature: z.string(), level: id }),
  change('set-setting', {
    resourceType: z.enum(['TOPIC', 'BROKER']),
    resourceName: filled,
    name: filled,
    /** null: restore the default. */
    value: z.string().nullable(),
  }),
  change('set-password', { user: filled, password: filled }),
  change('remove-user', { user: filled }),
  change('add-acl', { acl }),
  change('remove-acl', { acl }),
]);

/** A change that the console can make. It needs the role admin. */
export type ChangeRequest = Readonly<z.infer<typeof REQUEST>>;

/** Accepts the keys of `names`. */
function nameIn<K extends string>(names: Readonly<Record<K, unknown>>): z.ZodType<K> {
  return z.enum(Object.keys(names) as [K, ...K[]]) as unknown as z.ZodType<K>;
}

/** Throws INVALID_ARGUMENT that says which fields are wrong. */
export function readChange(body: unknown): ChangeRequest {
  const parsed = REQUEST.safeParse(body);
  if (!parsed.success) {
    const problems = parsed.error.issues.map(({ path, message }) =>
      [path.join('.'), message].filter(Boolean).join(': '),
    );
    throw new QuorateError('INVALID_ARGUMENT', problems.join('; '));
  }
  if (parsed.data.kind === 'elect-leaders' && parsed.data.topic === null && parsed.data.partition !== null) {
    throw new QuorateError('INVALID_ARGUMENT', 'topic: a partition is given without its topic; give the topic as well');
  }
  return parsed.data;
}
