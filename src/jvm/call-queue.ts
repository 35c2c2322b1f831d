/**
 * Shares the threads of one plug-in among its users, so that a user whose calls are slow delays only itself. Before a
 * login, the user is an address, whose calls may claim any name.
 *
 * Invariants:
 * 1. The calls that run have at most {@link SHARED_SLOTS} and {@link RESERVED_SLOTS} slots, and a few more if the last
 *    one is large. A large call takes several slots, which limits the memory of the JVM too.
 * 2. One user takes no further shared slot once it has {@link SLOTS_PER_USER}.
 * 3. A reserved slot goes only to a name that has had a call succeed, has been quick since, and has no other call
 *    running. So even very many users who wait for a silent server do not stop those who need no server, and a made-up
 *    name gains nothing.
 * 4. Users who wait take turns. When too many calls wait, the user with the most gives way.
 * 5. No further large login begins while those that run have {@link MAX_LARGE_LOGIN_BYTES}. A parsed token takes many
 *    times its size, in the heap that all plug-ins share.
 */
import { FairLimiter } from '../base/collections/fair-limiter.ts';

export const SHARED_SLOTS = 64;
export const RESERVED_SLOTS = 32;
/** As many as Kafka has threads for all requests. */
export const SLOTS_PER_USER = 8;
export const SLOT_BYTES: number = 64 * 1024;
export const MAX_QUEUED_CALLS = 10_000;
/** A call that waits counts once for each of these, which limits the memory of this process. */
const QUEUED_CALL_BYTES = 6 * 1024;
const LARGE_LOGIN_BYTES = 16 * 1024;
const MAX_LARGE_LOGIN_BYTES = 512 * 1024;
export const QUICK_MS = 1_000;
const MAX_QUICK_NAMES = 10_000;

export interface QueuedCall {
  readonly user: string;
  /** The user, together with what it claims to be. */
  readonly name: string;
  readonly bytes: number;
  /** null: it is no login. */
  readonly login: { readonly mayFillHeap: boolean } | null;
  /** The call keeps its slots until this resolves with whether it has succeeded. It must not reject. */
  run(): Promise<boolean>;
  /** Too many calls wait, so this one will not run. */
  drop(): void;
}

/** The calls that wait, by a key. The keys are in the order of their turns. */
type Lines = Map<string, Set<QueuedCall>>;

export class CallQueue {
  readonly #byUser: Lines = new Map();
  /** These calls are in the line of their user too, but need not wait for those before them there. */
  readonly #byQuickName: Lines = new Map();
  readonly #limiter = new FairLimiter<QueuedCall>('plugin_calls', MAX_QUEUED_CALLS, (call) => {
    this.tryRemove(call);
    call.drop();
  });
  readonly #slotsOfUser = new Map<string, number>();
  readonly #slotsOfName = new Map<string, number>();
  /** The oldest comes first. */
  readonly #quickNames = new Set<string>();
  #slots = 0;
  #largeLoginBytes = 0;

  /** Runs the call now or later, or drops it. */
  add(call: QueuedCall): void {
    const { user, name, bytes } = call;
    if (this.#hasSlotFor(call)) void this.#run(call);
    else if (!this.#limiter.tryAdd(user, call, Math.ceil(bytes / QUEUED_CALL_BYTES))) call.drop();
    else {
      this.#byUser.getOrInsert(user, new Set()).add(call);
      if (this.#quickNames.has(name)) this.#byQuickName.getOrInsert(name, new Set()).add(call);
    }
  }

  /** False: the call does not wait here, because it has begun. */
  tryRemove(call: QueuedCall): boolean {
    this.#limiter.delete(call);
    tryLeave(this.#byQuickName, call.name, call);
    return tryLeave(this.#byUser, call.user, call);
  }

  #hasSlotFor(call: QueuedCall): boolean {
    const { user, name } = call;
    if (largeBytesOf(call) > 0 && this.#largeLoginBytes >= MAX_LARGE_LOGIN_BYTES) return false; // invariant 5
    if (this.#slots < SHARED_SLOTS && (this.#slotsOfUser.get(user) ?? 0) < SLOTS_PER_USER) return true; // invariant 2
    return this.#slots < SHARED_SLOTS + RESERVED_SLOTS && this.#quickNames.has(name) && !this.#slotsOfName.has(name);
  }

  async #run(call: QueuedCall): Promise<void> {
    const startMs = performance.now();
    this.#count(call, 1);
    const hasSucceeded = await call.run();
    this.#count(call, -1);
    if (performance.now() - startMs >= QUICK_MS) this.#quickNames.delete(call.name);
    else if (hasSucceeded) this.#noteQuick(call.name);
    this.#runWaiting(this.#byUser);
    this.#runWaiting(this.#byQuickName);
  }

  #count(call: QueuedCall, sign: 1 | -1): void {
    const slots = sign * Math.min(Math.floor(call.bytes / SLOT_BYTES) + 1, SLOTS_PER_USER);
    addTo(this.#slotsOfUser, call.user, slots);
    addTo(this.#slotsOfName, call.name, slots);
    this.#slots += slots;
    this.#largeLoginBytes += sign * largeBytesOf(call);
  }

  #noteQuick(name: string): void {
    this.#quickNames.delete(name);
    this.#quickNames.add(name);
    if (this.#quickNames.size <= MAX_QUICK_NAMES) return;
    const [oldest = name] = this.#quickNames;
    this.#quickNames.delete(oldest);
  }

  /** A line that gets a turn goes to the end of the map, where this loop meets it again (invariant 4). */
  #runWaiting(lines: Lines): void {
    for (const [key, calls] of lines) {
      const [call] = calls;
      if (call === undefined || !this.#hasSlotFor(call)) continue;
      this.tryRemove(call);
      if (lines.delete(key)) lines.set(key, calls);
      void this.#run(call);
    }
  }
}

/** What a call counts as for invariant 5. */
function largeBytesOf({ login, bytes }: QueuedCall): number {
  if (login?.mayFillHeap === true) return MAX_LARGE_LOGIN_BYTES;
  return login !== null && bytes > LARGE_LOGIN_BYTES ? bytes : 0;
}

function tryLeave(lines: Lines, key: string, call: QueuedCall): boolean {
  const calls = lines.get(key);
  if (calls?.delete(call) !== true) return false;
  if (calls.size === 0) lines.delete(key);
  return true;
}

function addTo(counts: Map<string, number>, key: string, amount: number): void {
  const count = (counts.get(key) ?? 0) + amount;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
