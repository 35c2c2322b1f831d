/** Asks the controllers again and again about a broker that has no controller on its node. */
import { isFailure, messageOf } from '../../base/error.ts';
import type { NodeLogger } from '../../server/node/logger.ts';
import type { Admin } from '../connection/admin.ts';
import type { Registration } from './broker-process-state.ts';

const INTERVAL_MS = 1_000;

export class RegistrationWatch {
  readonly #brokerId: number;
  readonly #open: () => Promise<Admin>;
  readonly #logger: NodeLogger;
  #admin: Admin | null = null;
  #registration: Registration = { kind: 'unknown' };
  #hasWarned = false;
  #timer: NodeJS.Timeout | null = null;
  #isClosed = false;

  constructor(brokerId: number, open: () => Promise<Admin>, logger: NodeLogger) {
    this.#brokerId = brokerId;
    this.#open = open;
    this.#logger = logger;
    void this.#poll();
  }

  get registration(): Registration {
    return this.#registration;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
    await this.#admin?.close();
  }

  async #poll(): Promise<void> {
    try {
      this.#admin ??= await this.#open();
      if (this.#isClosed) return await this.#admin.close();
      this.#registration = await describe(this.#admin, this.#brokerId);
    } catch (thrown) {
      if (this.#isClosed) return;
      if (this.#registration.kind !== 'unknown')
        this.#registration = { kind: 'unavailable', why: 'no active controller responds' };
      else if (!this.#hasWarned) this.#logger.log('warn', 'kafka-broker-not-watched', { error: messageOf(thrown) });
      this.#hasWarned = true;
    }
    if (!this.#isClosed) this.#timer = setTimeout(() => void this.#poll(), INTERVAL_MS);
  }
}

async function describe(admin: Admin, brokerId: number): Promise<Registration> {
  const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: [brokerId] });
  const [broker] = brokers;
  if (broker === undefined || isFailure(broker)) return { kind: 'unregistered' };
  const { brokerEpoch, fenced, inControlledShutdown } = broker;
  return { kind: 'registered', brokerEpoch, fenced, inControlledShutdown };
}
