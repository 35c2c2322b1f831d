/** How large the commands of a client may be, by gRPC or in frames. */

import { must } from '../../base/assert.ts';
import type { Pausing } from '../../base/collections/steps.ts';
import { errorOf, type Failure, succeeded } from '../../base/error.ts';
import type { RequestSize } from '../../base/request-size.ts';
import { type Allowance, SMALL_REQUEST } from '../../controller/access/allowance.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { Message } from '../../schema/message.ts';
import { type Caller, decide } from '../access/caller.ts';

/** How much of a command is decoded before a permission is checked; null: all of it. */
export function uncheckedSizeFor(caller: Caller | null): RequestSize | null {
  return caller === null || caller.isSuper ? null : SMALL_REQUEST;
}

/** The allowance for a command that is larger than that; null: it has no limit of its own. */
export function allowanceFor(caller: Caller, kind: Command['kind']): Promise<Allowance | Failure | null> {
  // The command is not decoded yet. Under this name, a broker's earlier yes counts while a Java authorizer is down.
  return decide(caller, 'Commands', (client) => client.allowanceFor(kind));
}

/** Decodes the command of a unary call within that allowance. Throws QuorateError. */
export function* decodeWithin(
  allowance: Allowance | Failure | null,
  request: Message<Command>,
  bytes: Uint8Array,
): Pausing<Command> {
  const allowed = allowance && succeeded(allowance);
  const command = yield* request.decodeInSteps(bytes, allowed?.limit ?? null);
  if (command === null) throw errorOf(must(allowed, 'only an allowance has a limit').refuse());
  return command;
}
