/** Asks the controllers again and again about a broker that has no controller on its node. */
import { isFailure, messageOf } from '../../../base/error.ts';
import type { Admin } from '../../../client/admin.ts';
import type { PeerProgram } from '../../../net/kafka/peer-program.ts';
import type { NodeLogger } from '../../../server/runtime/logger.ts';
import type { Registration } from './broker-process-state.ts';

const INTERVAL_MS = 1_000;

export interface WatchedControllers {
  /** `silent`: the addresses to leave out. */
  open(silent: readonly string[]): Promise<Admin>;
  /** What runs at each of their addresses that responds. */
  findPrograms(): Promise<readonly PeerProgram[]>;
}

export class RegistrationWatch {
  readonly #brokerId: number;
  readonly #controllers: WatchedControllers;
  readonly #logger: NodeLogger;
  #admin: Admin | null = null;
  #registration: Registration = { kind: 'unknown' };
  #areKafkas = false;
  /** Until the next response or failure. */
  #silent: readonly string[] = [];
  #hasWarned = false;
  #timer: NodeJS.Timeout | null = null;
  #isClosed = false;

  constructor(brokerId: number, logger: NodeLogger, controllers: WatchedControllers) {
    this.#brokerId = brokerId;
    this.#controllers = controllers;
    this.#logger = logger;
    void this.#poll();
  }

  get registration(): Registration {
    return this.#registration;
  }

  /** Whether Kafka's controllers run the cluster. False while that is not known. */
  get areKafkas(): boolean {
    return this.#areKafkas;
  }

  /** Another controller is active. A request that waits for these would make a sound node unready. */
  leave(silent: readonly string[]): void {
    if (this.#silent.length > 0) return;
    this.#silent = silent;
    void this.#closeAdmin();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
    await this.#closeAdmin();
  }

  async #closeAdmin(): Promise<void> {
    const admin = this.#admin;
    this.#admin = null;
    await admin?.close();
  }

  async #poll(): Promise<void> {
    const silent = this.#silent;
    try {
      await this.#update();
    } catch (thrown) {
      if (this.#isClosed) return;
      // Otherwise `leave` has ended the request.
      if (silent === this.#silent) await this.#noteFailure(messageOf(thrown));
    }
    if (silent === this.#silent) this.#silent = [];
    if (!this.#isClosed) this.#timer = setTimeout(() => void this.#poll(), INTERVAL_MS);
  }

  /** The next connection knows all controllers again. */
  async #noteFailure(error: string): Promise<void> {
    if (this.#registration.kind === 'unknown') this.#warnOnce(error);
    else this.#registration = { kind: 'unavailable', why: 'no active controller responds' };
    await this.#closeAdmin();
  }

  async #update(): Promise<void> {
    const { kind } = this.#registration;
    // The cluster may go back to Kafka's controllers while this broker runs.
    const isInDoubt = kind === 'unknown' || kind === 'unavailable';
    this.#areKafkas = isInDoubt && areKafkas(await this.#controllers.findPrograms());
    if (this.#areKafkas) {
      this.#registration = { kind: 'unknown' };
      this.#warnOnce("the controllers are Kafka's own");
      return;
    }
    if (this.#isClosed) return;
    this.#admin ??= await this.#controllers.open(this.#silent);
    if (this.#isClosed) return this.#closeAdmin();
    this.#registration = await describe(this.#admin, this.#brokerId);
    this.#hasWarned = false;
  }

  #warnOnce(error: string): void {
    if (!this.#hasWarned) this.#logger.log('warn', 'kafka-broker-not-watched', { error });
    this.#hasWarned = true;
  }
}

/** A stand-in can describe brokers. A single controller of Kafka may be left over from a take-over. */
function areKafkas(programs: readonly PeerProgram[]): boolean {
  const count = (program: PeerProgram): number => programs.filter((each) => each === program).length;
  return count('standIn') === 0 && count('kafka') > count('quorate');
}

async function describe(admin: Admin, brokerId: number): Promise<Registration> {
  const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: [brokerId] });
  const [broker] = brokers;
  if (broker === undefined || isFailure(broker)) return { kind: 'unregistered' };
  const { brokerEpoch, fenced, inControlledShutdown } = broker;
  return { kind: 'registered', brokerEpoch, fenced, inControlledShutdown };
}
