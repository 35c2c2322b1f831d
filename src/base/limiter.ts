/** A limit on concurrent work. It counts its rejections; its owner tracks how much is in use. */

/** How much of a limit is in use. Cheap enough to be read every second. */
export interface BoundUse {
  /** A stable name, also used in metrics, such as `waiting_commands`. docs/settings.md lists the names. */
  readonly name: string;
  /** Items or bytes in use now. For a limit per stream or peer, the value of the fullest one. */
  readonly inUse: number;
  readonly limit: number;
  /** How often this limit rejected something since the process started. */
  readonly refused: number;
}

export class Limiter {
  readonly name: string;
  readonly limit: number;
  #refused = 0;

  constructor(name: string, limit: number) {
    this.name = name;
    this.limit = limit;
  }

  /** Returns true if there is capacity for one more. Otherwise counts a rejection. */
  tryAdmit(inUse: number): boolean {
    if (inUse < this.limit) return true;
    this.#refused++;
    return false;
  }

  /** Counts a rejection for a limit that is checked elsewhere. */
  noteRefused(): void {
    this.#refused++;
  }

  use(inUse: number): BoundUse {
    return { name: this.name, inUse, limit: this.limit, refused: this.#refused };
  }
}
