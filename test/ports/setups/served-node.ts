/** A node that the cases connect to, and the second client that watches it as a super user. */
import { messageOf } from '../../../src/base/error.ts';
import { type Epoch, offset } from '../../../src/base/ids.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import type { SecurityOptions } from '../../../src/client/client-tls.ts';
import { TIMEOUT_MS } from '../../e2e/until.ts';
import { type Listeners, runClientCase } from '../clients/client-case.ts';
import { USER } from '../clients/sasl.ts';
import type { Draw } from '../generate/draw.ts';
import { HIDDEN, LOOPBACK, shown } from '../generate/values.ts';
import type { Outcome, Problem, Subject } from '../subject.ts';
import type { NodeProcess } from './node-process.ts';

/** Changes that every user may make, and records that a controller writes by itself. */
const FREE_CHANGES = /DelegationToken|^NoOp$/;
const CHECK_TIMEOUT_MS = 30_000;

export interface ServedParts {
  readonly node: NodeProcess;
  readonly listeners: Listeners;
  /** The credentials of the super user. */
  readonly security: SecurityOptions;
  /** A shadow and a stand-in have no log of their own, and their leader is a mock that `stopMock` ends. */
  readonly stopMock?: () => Promise<void>;
}

/** What must stay as it is. */
interface State {
  readonly leader: string;
  readonly epoch: Epoch;
  readonly highWatermark: number;
  readonly auditEntries: readonly string[];
}

export class ServedNode implements Subject {
  readonly #parts: ServedParts;
  #state: State | null = null;

  static async start(parts: ServedParts): Promise<ServedNode> {
    const served = new ServedNode(parts);
    try {
      await parts.node.awaitReady(async () => (await served.#asAdmin((admin) => admin.listTopics(), 2000)) !== null);
      if (parts.stopMock === undefined) await served.#asAdmin((admin) => served.#plantSecrets(admin), TIMEOUT_MS);
      served.#state = await served.#asAdmin((admin) => served.#readState(admin), TIMEOUT_MS);
    } catch (thrown) {
      await served.stop();
      throw thrown;
    }
    parts.node.beginCounting();
    return served;
  }

  private constructor(parts: ServedParts) {
    this.#parts = parts;
  }

  run(draw: Draw): Promise<Outcome> {
    return runClientCase(draw, this.#parts.listeners);
  }

  async check(): Promise<readonly Problem[]> {
    const { node } = this.#parts;
    const unserved = (thrown: unknown): readonly Problem[] => [
      { title: 'a second client is not served', detail: messageOf(thrown) },
    ];
    const changes = await Promise.race([
      this.#asAdmin((admin) => this.#findChanges(admin), CHECK_TIMEOUT_MS).catch(unserved),
      node.program.ended.then(() => []),
    ]);
    const ending = await node.ending();
    return ending === null ? [...changes, ...node.logProblems()] : [ending];
  }

  lastLines(): string {
    return this.#parts.node.lastLines();
  }

  async stop(): Promise<void> {
    await this.#parts.node.stop();
    await this.#parts.stopMock?.();
  }

  get #address(): string {
    return `${LOOPBACK}:${this.#parts.listeners.port}`;
  }

  /** Each time on a new connection. */
  async #asAdmin<T>(work: (admin: AdminClient) => Promise<T>, timeoutMs: number): Promise<T> {
    const { security, node } = this.#parts;
    const admin = AdminClient.connect({
      bootstrap: [this.#address],
      timeoutMs,
      unreachableAfterMs: timeoutMs,
      ...security,
    });
    const ended = new Promise<never>((_, reject) => {
      void node.program.ended.then(() => reject(new Error('the node has ended')));
    });
    return Promise.race([work(admin), ended]).finally(() => admin.close());
  }

  async #plantSecrets(admin: AdminClient): Promise<void> {
    const resource = { resourceType: 'TOPIC', resourceName: `${HIDDEN}-topic`, patternType: 'LITERAL' } as const;
    const rule = { principal: `User:${HIDDEN}-user`, host: '*', operation: 'READ', permissionType: 'ALLOW' } as const;
    await admin.createAcls([{ ...resource, ...rule }]);
    for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const) {
      await admin.setPassword(USER.name, USER.password, { mechanism });
      for (const name of ['admin', `${HIDDEN}-user`]) await admin.setPassword(name, `${HIDDEN}-scram`, { mechanism });
    }
  }

  async #readState(admin: AdminClient): Promise<State> {
    const { leaderId, leaderEpoch, highWatermark } = await admin.describeQuorum();
    const audit = this.#parts.stopMock === undefined ? (await admin.describeAuditLog(this.#address)).entries : [];
    return {
      leader: `${leaderId} in epoch ${leaderEpoch}`,
      epoch: leaderEpoch,
      highWatermark: highWatermark ?? 0,
      auditEntries: audit.filter(({ command }) => !FREE_CHANGES.test(command)).map((entry) => shown(entry)),
    };
  }

  async #findChanges(admin: AdminClient): Promise<readonly Problem[]> {
    const [before, now] = [this.#state, await this.#readState(admin)];
    this.#state = now;
    if (before === null) return [];
    const problems: Problem[] = [];
    if (now.leader !== before.leader)
      problems.push({ title: 'the leader has changed', detail: `from ${before.leader} to ${now.leader}` });
    if (now.auditEntries.join() !== before.auditEntries.join())
      problems.push({ title: 'the audit log has changed', detail: now.auditEntries.join('\n') });
    if (now.highWatermark === before.highWatermark) return problems;
    const position = { offset: offset(before.highWatermark), epoch: before.epoch };
    for await (const { offset: at, record } of admin.follow({ position })) {
      if (!FREE_CHANGES.test(record.kind)) problems.push({ title: 'the metadata has changed', detail: shown(record) });
      if (at >= now.highWatermark - 1) break;
    }
    return problems;
  }
}
