/**
 * Shares the threads of one plug-in among its users, so that a user whose calls are slow delays only itself.
 *
 * Invariants:
 * 1. The calls that run have at most {@link SHARED_SLOTS} and {@link RESERVED_SLOTS} slots, and a few more if the last
 *    one is large. A large call takes several slots, which limits the memory of the JVM too.
 * 2. One user takes no further slot once it has {@link SLOTS_PER_USER}.
 * 3. A reserved slot goes only to a user whose last call was quick, and who has no other call running. So even very
 *    many users who wait for a silent server do not stop those who need no server.
 * 4. Users who wait take turns.
 */

export const SHARED_SLOTS = 64;
export const RESERVED_SLOTS = 32;
/** As many as Kafka has threads for all requests. */
export const SLOTS_PER_USER = 8;
export const SLOT_BYTES: number = 64 * 1024;
export const MAX_QUEUED_CALLS = 10_000;
export const MAX_QUEUED_BYTES: number = 64 << 20;
export const QUICK_MS = 1_000;
const MAX_QUICK_USERS = 10_000;

export interface QueuedCall {
  readonly user: string;
  readonly bytes: number;
  /** The call keeps its slots until this resolves. It must not reject. */
  run(): Promise<void>;
}

export class CallQueue {
  readonly #nowMs: () => number;
  /** By user, in the order of their turns. */
  readonly #queued = new Map<string, Set<QueuedCall>>();
  readonly #slotsOf = new Map<string, number>();
  /** The oldest comes first. */
  readonly #quickUsers = new Set<string>();
  #slots = 0;
  #queuedCalls = 0;
  #queuedBytes = 0;

  constructor(nowMs: () => number = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  /** Runs the call now or later. False: too many calls wait, so it will not run. */
  tryAdd(call: QueuedCall): boolean {
    const { user, bytes } = call;
    if (this.#hasSlotFor(user)) {
      void this.#run(call);
      return true;
    }
    if (this.#queuedCalls >= MAX_QUEUED_CALLS || this.#queuedBytes + bytes > MAX_QUEUED_BYTES) return false;
    this.#queued.set(user, (this.#queued.get(user) ?? new Set<QueuedCall>()).add(call));
    this.#queuedCalls++;
    this.#queuedBytes += bytes;
    return true;
  }

  /** False: the call does not wait here, because it has begun. */
  tryRemove(call: QueuedCall): boolean {
    const calls = this.#queued.get(call.user);
    if (calls?.delete(call) !== true) return false;
    if (calls.size === 0) this.#queued.delete(call.user);
    this.#queuedCalls--;
    this.#queuedBytes -= call.bytes;
    return true;
  }

  #hasSlotFor(user: string): boolean {
    const own = this.#slotsOf.get(user) ?? 0;
    if (this.#slots < SHARED_SLOTS) return own < SLOTS_PER_USER; // invariant 2
    return this.#slots < SHARED_SLOTS + RESERVED_SLOTS && own === 0 && this.#quickUsers.has(user); // invariant 3
  }

  async #run({ user, bytes, run }: QueuedCall): Promise<void> {
    const slots = Math.min(Math.floor(bytes / SLOT_BYTES) + 1, SLOTS_PER_USER);
    const startMs = this.#nowMs();
    this.#addSlots(user, slots);
    await run();
    this.#addSlots(user, -slots);
    this.#noteDuration(user, this.#nowMs() - startMs);
    this.#runQueued();
  }

  #addSlots(user: string, slots: number): void {
    const own = (this.#slotsOf.get(user) ?? 0) + slots;
    if (own === 0) this.#slotsOf.delete(user);
    else this.#slotsOf.set(user, own);
    this.#slots += slots;
  }

  #noteDuration(user: string, durationMs: number): void {
    this.#quickUsers.delete(user);
    if (durationMs < QUICK_MS) this.#quickUsers.add(user);
    if (this.#quickUsers.size <= MAX_QUICK_USERS) return;
    const [oldest = user] = this.#quickUsers;
    this.#quickUsers.delete(oldest);
  }

  /** A user who gets a turn goes to the end of the map, where this loop meets it again (invariant 4). */
  #runQueued(): void {
    for (const [user, calls] of this.#queued) {
      if (!this.#hasSlotFor(user)) continue;
      const [call] = calls;
      if (call === undefined || !this.tryRemove(call)) continue;
      if (this.#queued.delete(user)) this.#queued.set(user, calls);
      void this.#run(call);
    }
  }
}
