/** What the tests have found so far. All workers append to one file, so that none tries a mutant that is dead. */
import { appendFileSync, fstatSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';

interface Entry {
  readonly test: string;
  /** `unusable`: the test fails without a mutant. `postponed`: it is too slow for this round. */
  readonly state: 'started' | 'done' | 'unusable' | 'postponed';
  readonly reached?: readonly number[];
  readonly killed?: readonly number[];
}

export class Journal {
  readonly states = new Map<string, Entry['state']>();
  readonly reached = new Set<number>();
  /** The test that has killed each mutant. */
  readonly killers = new Map<number, string>();
  readonly #file: number;
  #position = 0;

  constructor(dir: string) {
    this.#file = openSync(join(dir, 'journal'), 'a+');
  }

  append(entry: Entry): void {
    appendFileSync(this.#file, `${JSON.stringify(entry)}\n`);
  }

  /** Returns whether there were new entries. */
  refresh(): boolean {
    const bytes = Buffer.alloc(fstatSync(this.#file).size - this.#position);
    readSync(this.#file, bytes, { position: this.#position });
    this.#position += bytes.lastIndexOf('\n') + 1;
    const lines = bytes.toString().split('\n').slice(0, -1);
    for (const line of lines) {
      const { test, state, reached = [], killed = [] }: Entry = JSON.parse(line);
      this.states.set(test, state);
      for (const mutant of reached) this.reached.add(mutant);
      for (const mutant of killed) this.killers.set(mutant, test);
    }
    return lines.length > 0;
  }
}
