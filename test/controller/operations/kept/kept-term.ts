/**
 * The soft state of one active controller. Unlike in `KeptCluster`, the test writes each record and each report itself,
 * so reports can be late, partial or missing.
 */
import { must } from '../../../../src/base/assert.ts';
import { type Uuid, ZERO_UUID } from '../../../../src/base/uuid.ts';
import type { ControllerContext } from '../../../../src/controller/operations/context.ts';
import { keptOrders } from '../../../../src/controller/operations/kept/kept-commands.ts';
import type { KeptEntry } from '../../../../src/controller/operations/kept/kept-table.ts';
import type { Acl } from '../../../../src/metadata/security/security-records.ts';
import type {
  DeletedTopic,
  KeptCopy,
  KeptOrders,
  KeptReport,
} from '../../../../src/schema/commands/reports/kept-reports.ts';
import { BareTerm } from '../../brokers/bare-term.ts';
import { named } from '../../requests.ts';

/** The default of how long a deleted topic is kept. */
export const KEEP_MS = 6 * 3_600_000;
/** A node that has not reported for this long is not waited for. */
export const SILENT_MS = 6_000;
export const ON_ALL = { replicas: [1, 2, 3], inSync: [1, 2, 3], leader: 1, leaderEpoch: 0 } as const;

export function deletedTopic(name: string, fields: Partial<DeletedTopic> = {}): DeletedTopic {
  return { topicId: named(name), name, deletedMs: 0, configs: [], partitions: [ON_ALL], ...fields };
}

export function copyOf(topic: DeletedTopic, fields: Partial<KeptCopy> = {}): KeptCopy {
  return { topic, state: 'KEPT', partitions: [0], bytes: 100, staged: null, ageMs: 0, ...fields };
}

/** The node has made folders for the topic whose id is `named(name)`. */
export function stagedAs(name: string, isPending = false): Pick<KeptCopy, 'staged'> {
  return { staged: { topicId: named(name), name, isPending } };
}

export class KeptTerm extends BareTerm {
  #sequence = 0;

  get kept(): ControllerContext['kept'] {
    return this.context.kept;
  }

  /** By default, it lets the user read `orders`. */
  addAcl(user: string, fields: Partial<Acl> = {}): void {
    const resource = { resourceType: 'TOPIC', resourceName: 'orders', patternType: 'LITERAL' } as const;
    const right = { principal: `User:${user}`, host: '*', operation: 'READ', permissionType: 'ALLOW' } as const;
    this.write({ kind: 'AccessControlEntry', id: named(`ACL ${this.endOffset}`), ...resource, ...right, ...fields });
  }

  /** As after a start of the node. */
  beginSession(brokerId: number): Uuid {
    return this.report(brokerId, { sessionId: ZERO_UUID }).sessionId;
  }

  /** By default a complete report without news. Begins a session if the node has none. */
  report(brokerId: number, fields: Partial<KeptReport> = {}): KeptOrders {
    const sessionId = fields.sessionId ?? this.kept.sessionOf(brokerId) ?? this.beginSession(brokerId);
    const news = { copies: [], isComplete: true, results: [], forgotten: [] };
    return keptOrders(this.decision, brokerId, { sessionId, sequence: ++this.#sequence, ...news, ...fields });
  }

  reportCopy(brokerId: number, topic: DeletedTopic, fields: Partial<KeptCopy> = {}): KeptOrders {
    return this.report(brokerId, { copies: [copyOf(topic, fields)] });
  }

  reportFromAll(...copies: readonly KeptCopy[]): void {
    for (const { brokerId } of this.state.brokers.all()) this.report(brokerId, { copies });
  }

  entryOf({ topicId }: DeletedTopic): KeptEntry {
    return must(
      this.kept.entries(this.now).find(({ topic }) => topic.topicId === topicId),
      'the topic is kept',
    );
  }
}
