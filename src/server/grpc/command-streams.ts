/** All pipelined command streams of a listener, with the limit of their number and the load of the fullest one. */

import { FairLimiter } from '../../base/collections/fair-limiter.ts';
import { failure } from '../../base/error.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { ServiceForClients } from '../../engine/driver/ports.ts';
import type { Account } from '../../net/budget/connection-budget.ts';
import type { GrpcLimits } from '../../net/channel/options.ts';
import { failedCall } from '../../net/channel/status.ts';
import type { CommandStreamName } from '../../schema/command-frames.ts';
import type { Caller } from '../access/caller.ts';
import { containedService } from '../access/contained-service.ts';
import { type CommandCall, CommandStream } from './command-stream.ts';

export class CommandStreams {
  readonly #service: ServiceForClients;
  readonly #limits: GrpcLimits;
  readonly #calls: FairLimiter<CommandCall>;
  readonly #open = new Map<CommandCall, CommandStream>();
  readonly #commands: Limiter;
  readonly #responseBytes: Limiter;

  constructor(service: ServiceForClients, limits: GrpcLimits) {
    this.#service = service;
    this.#limits = limits;
    this.#calls = new FairLimiter('command_streams', limits.maxCommandStreams, (call) => this.#refuse(call));
    this.#commands = new Limiter('commands_per_stream', limits.maxCommandsPerStream);
    this.#responseBytes = new Limiter('answer_bytes_per_stream', limits.maxWaitingResponseBytes);
  }

  /** Serves one stream of `Commands` or `Session`. If `caller` is null, everybody may do everything. */
  serve(name: CommandStreamName, call: CommandCall, caller: Caller | null, account: Account): void {
    if (!this.#calls.tryAdd(account.owner, call)) {
      this.#refuse(call);
      return;
    }
    const service = containedService(this.#service, account.containment);
    const stream = new CommandStream(name, call, service, this.#limits, caller, account, {
      commands: this.#commands,
      responseBytes: this.#responseBytes,
      closed: () => {
        this.#calls.delete(call);
        this.#open.delete(call);
      },
    });
    this.#open.set(call, stream);
  }

  /** OVERLOADED would say that the commands in flight were not applied, so an open stream ends as a broken one does. */
  #refuse(call: CommandCall): void {
    const message = `the limit of ${this.#calls.limit} command streams is reached; use fewer streams`;
    const stream = this.#open.get(call);
    if (stream === undefined) call.emit('error', failedCall(failure('OVERLOADED', message)));
    else stream.end(failure('UNREACHABLE', message));
  }

  bounds(): readonly BoundUse[] {
    let commands = 0;
    let responseBytes = 0;
    for (const stream of this.#open.values()) {
      commands = Math.max(commands, stream.inFlight);
      responseBytes = Math.max(responseBytes, stream.responseBytes);
    }
    return [this.#calls.use(), this.#commands.use(commands), this.#responseBytes.use(responseBytes)];
  }
}
