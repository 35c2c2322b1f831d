/** Records the commands and replies of all clients, for the simulator's oracle of client histories. */
import { QuorateError } from '../../../src/base/error.ts';
import type { AdminClient } from '../../../src/client/admin-client.ts';
import { type Command, isRead, type Replies } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { ClientHistories } from '../../sim/oracles/client-histories.ts';
import { Violation } from '../../sim/oracles/oracle.ts';

/** A command that succeeded. */
export interface Succeeded {
  readonly atMs: number;
  readonly client: number;
  readonly isWrite: boolean;
}

export class ClientHistory {
  readonly succeeded: Succeeded[] = [];
  /** Number of failures, by error code. */
  readonly failures = new Map<string, number>();
  readonly #nowMs: () => number;
  /** Reads are linearizable, so none may be stale. */
  readonly #oracle = new ClientHistories(0);
  #number = 0;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  get operations(): number {
    return this.#oracle.operations;
  }

  get undecided(): number {
    return this.#oracle.undecided;
  }

  /** Executes a command and records it; null: it failed. */
  async execute<C extends Command>(
    admin: Pick<AdminClient, 'execute'>,
    client: number,
    command: C,
  ): Promise<Replies[C['kind']] | null> {
    const calledMs = this.#nowMs();
    const received = { number: ++this.#number, client, controller: 0, command, receivedMs: calledMs };
    this.#oracle.asked(received);
    const result = await resultOf(admin, command);
    const completedMs = this.#nowMs();
    this.#oracle.completed({ ...received, result, completedMs });
    if (result.kind === 'failed') {
      const { code } = result.failure;
      this.failures.set(code, (this.failures.get(code) ?? 0) + 1);
      return null;
    }
    this.succeeded.push({ atMs: completedMs, client, isWrite: !isRead(command) });
    return result.reply as Replies[C['kind']];
  }

  /** Describes the violated invariant; null: there is no violation. */
  problem(): string | null {
    try {
      this.#oracle.atEnd();
      return null;
    } catch (thrown) {
      if (thrown instanceof Violation) return thrown.message;
      throw thrown;
    }
  }
}

async function resultOf(admin: Pick<AdminClient, 'execute'>, command: Command): Promise<CommandResult> {
  try {
    return { kind: 'reply', reply: await admin.execute(command) };
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return { kind: 'failed', failure: { code: thrown.code, message: thrown.message }, leader: null };
  }
}
