/** The names of the topics that were deleted last, because their records have only an id. This is soft state. */
import type { Uuid } from '../../base/uuid.ts';
import type { Topic } from '../../metadata/topics.ts';

const MAX_NAMES = 1_000;

export class DeletedNames {
  #newer = new Map<Uuid, string>();
  /** They are dropped together, which costs a large deletion nothing. */
  #older = new Map<Uuid, string>();

  note({ id, name }: Pick<Topic, 'id' | 'name'>): void {
    if (this.#newer.size === MAX_NAMES) [this.#older, this.#newer] = [this.#newer, new Map()];
    this.#newer.set(id, name);
  }

  get(topicId: Uuid): string | null {
    return this.#newer.get(topicId) ?? this.#older.get(topicId) ?? null;
  }
}
