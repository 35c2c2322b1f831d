/** What a run has seen: all of it in `steps.log`, and what matters in its outcome. */
import { appendFileSync } from 'node:fs';

export interface DiskHarm {
  readonly kind: 'missing' | 'no-write' | 'no-start' | 'wrong-health' | 'endless-job' | 'no-retention';
  readonly text: string;
}

export class Journal {
  readonly harms: DiskHarm[] = [];
  /** What an operator would have noticed on the way, such as a command that has refused. */
  readonly notes: string[] = [];
  readonly #file: string;
  #when = '';

  constructor(file: string) {
    this.#file = file;
  }

  /** `when` stands before all that follows. */
  begin(when: string, text: string = when): void {
    this.#when = when;
    this.log(text);
  }

  harm(kind: DiskHarm['kind'], text: string): void {
    this.harms.push({ kind, text: `${this.#when}: ${text}` });
    this.log(`HARM: ${text}`);
  }

  note(text: string): void {
    this.notes.push(`${this.#when}: ${text}`);
    this.log(`  ${text}`);
  }

  log(text: string): void {
    appendFileSync(this.#file, `${new Date().toISOString()} ${text}\n`);
  }
}
