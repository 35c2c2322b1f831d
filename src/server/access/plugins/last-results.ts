/**
 * Keeps a plug-in's last result for each controller and broker, so that its failure costs neither the quorum nor a
 * broker's session.
 *
 * 1. A plug-in that responds in time always decides.
 * 2. Otherwise its last yes counts. A no replaces that yes, even if it arrives late.
 * 3. While a call is overdue, a client with a last yes does not wait, and causes no further call.
 */
import { PluginError } from '../../../jvm/plugin-error.ts';
import { BoundedMap } from '../../../net/bounded-map.ts';

/** The wait of a client with a last yes. Controllers give a connection a second, and it may need two plug-ins. */
export const GRACE_MS = 200;
/** The wait of other clients. A broker gives up its heartbeat after 4.5 s. */
export const MEMBER_TIMEOUT_MS = 2_000;
const MAX_CLIENTS = 10_000;

interface Entry<T> {
  /** null: the plug-in has said no. undefined: it has said nothing. */
  last: T | null | undefined;
  overdueCalls: number;
}

export class LastResults<T> {
  readonly #title: string;
  readonly #entries = new BoundedMap<string, Entry<T>>(MAX_CLIENTS);

  /** `title` names the plug-in. */
  constructor(title: string) {
    this.#title = title;
  }

  /** null means no. `presumed`: the last yes if there is no result for this key yet. Rejects with PluginError. */
  get(key: string, ask: () => Promise<T | null>, presumed: T | null = null): Promise<T | null> {
    const entry = this.#entries.get(key) ?? { last: undefined, overdueCalls: 0 };
    this.#entries.set(key, entry);
    const lastYes = (): T | null => (entry.last === undefined ? presumed : entry.last);
    if (entry.overdueCalls > 0 && lastYes() !== null) return Promise.resolve(lastYes());
    return new Promise((resolve, reject) => {
      const fallBack = (thrown: unknown): void =>
        thrown instanceof PluginError && lastYes() !== null ? resolve(lastYes()) : reject(thrown);
      const waitMs = lastYes() === null ? MEMBER_TIMEOUT_MS : GRACE_MS;
      let isOverdue = false;
      const timer = setTimeout(() => {
        isOverdue = true;
        entry.overdueCalls++;
        fallBack(new PluginError(`${this.#title} is unavailable: it gave no response in ${waitMs} ms`));
      }, waitMs);
      ask()
        .finally(() => {
          clearTimeout(timer);
          if (isOverdue) entry.overdueCalls--;
        })
        .then((result) => {
          entry.last = result;
          resolve(result);
        }, fallBack);
    });
  }
}
