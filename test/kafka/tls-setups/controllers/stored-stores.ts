/** Waits until Quorate has tried a stored key store or trust store, which it does only after its response. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../../e2e/until.ts';
import type { QuorateController } from './controllers.ts';
import type { Change } from './draw-changes.ts';
import { type Listener, prefixOf } from './draw-file.ts';

/** A build without this folder does not try them. */
const SOURCE = 'src/server/runtime/stores';
const STORE_KEY = /\.ssl\.(key|trust)store\./;
const NO_CONFIGS = '[]';

export class StoredStores {
  readonly #quorate: QuorateController;
  readonly #listener: string;
  readonly #isFollowed: boolean;
  readonly #configs = new Map<string, string>();
  #inUse = NO_CONFIGS;
  readonly #refused = new Set<string>();
  #seenEvents = 0;

  constructor(quorate: QuorateController, { name, hasTls }: Listener) {
    this.#quorate = quorate;
    this.#listener = name;
    this.#isFollowed = hasTls && existsSync(join(quorate.checkout, SOURCE));
  }

  /** Call this for each change that Quorate has stored. Returns why it does not use the stores, or null. */
  async untilTried({ ofNode = {} }: Change): Promise<string | null> {
    if (!this.#isFollowed) return null;
    for (const [key, value] of Object.entries(ofNode)) {
      if (!key.startsWith(prefixOf(this.#listener)) || !STORE_KEY.test(key)) continue;
      if (value === null) this.#configs.delete(key);
      else this.#configs.set(key, value);
    }
    const wanted = JSON.stringify([...this.#configs].toSorted());
    if (wanted === this.#inUse || this.#refused.has(wanted)) return null;
    await until(() => this.#events().length > this.#seenEvents, `the trial of the stores of ${this.#listener}`);
    const events = this.#events();
    this.#seenEvents = events.length;
    const refusal = events.at(-1)?.message ?? null;
    if (refusal === null) this.#inUse = wanted;
    else this.#refused.add(wanted);
    return refusal;
  }

  #events(): readonly { readonly message?: string }[] {
    const lines = this.#quorate.log.split('\n').slice(0, -1);
    return lines
      .filter((line) => line.includes('"event":"stored-stores-') && line.includes(`"listener":"${this.#listener}"`))
      .map((line) => JSON.parse(line));
  }
}
