/** Finds out which broker uses a client's connection, and reports when that broker is connected and disconnected. */
import type { Command } from '../../schema/commands/commands.ts';
import type { CommandResult } from '../../schema/descriptions.ts';
import type { ControllerService } from './ports.ts';

export class ConnectedBroker {
  readonly #service: Pick<ControllerService, 'noteEvidence'>;
  /** null: no broker has used it yet. */
  #brokerId: number | null = null;
  #isOver = false;

  constructor(service: Pick<ControllerService, 'noteEvidence'>) {
    this.#service = service;
  }

  /** Whether a broker has used it. */
  get isIdentified(): boolean {
    return this.#brokerId !== null;
  }

  /** Notes a request of this broker. The connection belongs to the first one that it names. */
  identify(brokerId: number): void {
    if (this.#isOver || brokerId < 0 || this.#brokerId !== null) return;
    this.#brokerId = brokerId;
    this.#service.noteEvidence({ kind: 'connected', brokerId });
  }

  /** Notes a command that the client may send. */
  noteCommand(command: Command): void {
    if (command.kind === 'BrokerHeartbeat') this.identify(command.brokerId);
  }

  /** Notes a command's result. A process whose registration is rejected is not the broker. */
  noteResult(command: Command, result: CommandResult): void {
    if (command.kind === 'RegisterBroker' && result.kind === 'reply') this.identify(command.brokerId);
  }

  close(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    if (this.#brokerId !== null) this.#service.noteEvidence({ kind: 'disconnected', brokerId: this.#brokerId });
  }
}
