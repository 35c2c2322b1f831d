/** All pipelined command streams of a listener, with the limit of their number and the load of the fullest one. */

import { Bound, type BoundUse } from '../../base/bound.ts';
import { failure } from '../../base/error.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import type { Account } from '../../net/budget/connection-budget.ts';
import type { GrpcLimits } from '../../net/channel/options.ts';
import { failedCall } from '../../net/channel/status.ts';
import type { CommandStreamName } from '../../schema/command-frames.ts';
import type { Caller } from '../access/gate.ts';
import { type CommandCall, CommandStream } from './command-stream.ts';

export class CommandStreams {
  readonly #service: ControllerService;
  readonly #limits: GrpcLimits;
  readonly #open = new Set<CommandStream>();
  readonly #streams: Bound;
  readonly #commands: Bound;
  readonly #answerBytes: Bound;

  constructor(service: ControllerService, limits: GrpcLimits) {
    this.#service = service;
    this.#limits = limits;
    this.#streams = new Bound('command_streams', limits.maxCommandStreams);
    this.#commands = new Bound('commands_per_stream', limits.maxCommandsPerStream);
    this.#answerBytes = new Bound('answer_bytes_per_stream', limits.maxWaitingAnswerBytes);
  }

  /** Serves one stream of `Commands` or `Session`. If `caller` is null, everybody may do everything. */
  serve(name: CommandStreamName, call: CommandCall, caller: Caller | null, account: Account): void {
    if (!this.#streams.admits(this.#open.size)) {
      const message = `${this.#streams.limit} command streams are served already; send commands on fewer`;
      call.emit('error', failedCall(failure('OVERLOADED', message)));
      return;
    }
    const stream = new CommandStream(name, call, this.#service, this.#limits, caller, account, {
      commands: this.#commands,
      answerBytes: this.#answerBytes,
      closed: () => this.#open.delete(stream),
    });
    this.#open.add(stream);
  }

  bounds(): readonly BoundUse[] {
    let commands = 0;
    let answerBytes = 0;
    for (const stream of this.#open) {
      commands = Math.max(commands, stream.inFlight);
      answerBytes = Math.max(answerBytes, stream.answerBytes);
    }
    return [this.#streams.use(this.#open.size), this.#commands.use(commands), this.#answerBytes.use(answerBytes)];
  }
}
