/**
 * The way of reports to one controller: one connection, with at most one report in flight. It uses only frames, because
 * gRPC would have to be loaded from a disk at the time of a failure.
 */
import { REPORT_CONNECT_MS } from '../../base/brokers/watch-times.ts';
import { type Failure, failure } from '../../base/error.ts';
import { DEFAULT_MAX_REQUEST_BYTES } from '../../client/core/admin-options.ts';
import { KEEPALIVE, Pipelines } from '../../client/pipeline.ts';
import type { ChannelTls } from '../../net/channel/channel-tls.ts';
import { FramedConnection } from '../../net/peer/framed-connection.ts';
import { GREETINGS } from '../../net/port/detect-protocol.ts';
import type { ReportNodeCommand } from '../../schema/commands/node-reports.ts';
import type { CommandResult } from '../../schema/descriptions.ts';

export interface ReportLink {
  /** Calls `compose` when the report can leave, and `done` once, but not from within this call or after `close`. */
  send(compose: () => ReportNodeCommand, done: (result: CommandResult) => void): void;
  /** Gives up the report in flight. A later one opens a new connection. */
  close(): void;
}

interface Connection {
  readonly frames: FramedConnection;
  readonly commands: Pipelines;
}

export class RemoteLink implements ReportLink {
  readonly #address: string;
  readonly #tls: ChannelTls;
  #connection: Connection | null = null;
  #done: ((result: CommandResult) => void) | null = null;
  /** The login of the connection ends soon, so the next report takes a new one. */
  #isExpiring = false;
  #count = 0;

  constructor(address: string, tls: ChannelTls) {
    this.#address = address;
    this.#tls = tls;
  }

  send(compose: () => ReportNodeCommand, done: (result: CommandResult) => void): void {
    if (this.#isExpiring) this.close();
    this.#done = done;
    const write = (): void => this.#connection?.commands.send(++this.#count, compose());
    if (this.#connection === null) this.#connection = this.#connect(write);
    else write();
  }

  close(): void {
    this.#connection?.commands.close();
    this.#connection?.frames.close();
    this.#connection = null;
    this.#isExpiring = false;
    this.#done = null;
  }

  #connect(ready: () => void): Connection {
    const commands = new Pipelines(
      (name, frame) => frames.send(name, frame),
      { onResult: (_number, result) => this.#settle(result), lost: (why) => this.#lose(why) },
      DEFAULT_MAX_REQUEST_BYTES,
    );
    const frames = new FramedConnection(GREETINGS.client, this.#address, this.#tls, REPORT_CONNECT_MS, KEEPALIVE, {
      ready,
      frame: (name, bytes) => {
        if (name === 'commands') commands.receive(name, bytes);
      },
      ended: (_wasAccepted, reason, { code }) =>
        this.#lose(failure(code === 'CLUSTER_AUTHORIZATION_FAILED' ? code : 'UNREACHABLE', reason)),
      expiring: () => {
        this.#isExpiring = true;
      },
      unknown: () => this.#lose(failure('UNSUPPORTED_VERSION', 'the other side does not accept frames')),
    });
    return { frames, commands };
  }

  #settle(result: CommandResult): void {
    const done = this.#done;
    this.#done = null;
    done?.(result);
  }

  #lose(why: Failure): void {
    const done = this.#done;
    this.close();
    done?.({ kind: 'failed', failure: why, leader: null });
  }
}

/** The link to the controller in this process. */
export class LocalLink implements ReportLink {
  readonly #submit: (report: ReportNodeCommand, done: (result: CommandResult) => void) => void;
  #closings = 0;

  constructor(submit: (report: ReportNodeCommand, done: (result: CommandResult) => void) => void) {
    this.#submit = submit;
  }

  send(compose: () => ReportNodeCommand, done: (result: CommandResult) => void): void {
    const closings = this.#closings;
    this.#submit(compose(), (result) => {
      if (closings === this.#closings) done(result);
    });
  }

  close(): void {
    this.#closings++;
  }
}
