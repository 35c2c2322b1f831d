/** Prints each distinct finding once, and counts how deep the cases of each protocol got. */
import { DEPTHS, type Outcome, type Problem, type Protocol } from './subject.ts';

export interface Finding extends Problem {
  readonly setup: string;
  /** The flags that run its cases again. */
  readonly replay: string;
  readonly steps: readonly string[];
  readonly lastLines: string;
}

function indented(text: string): string {
  return text.replace(/^/gm, '    ');
}

export class Report {
  readonly #findings = new Map<string, { readonly first: Finding; count: number }>();
  /** By set-up and protocol, a count for each of {@link DEPTHS}. */
  readonly #depths = new Map<string, number[]>();
  /** By set-up, the case with the longest stall. */
  readonly #stalls = new Map<string, { readonly stallMs: number; readonly number: number }>();
  /** The rows of `#depths` that need a response. */
  readonly #expected = new Set<string>();

  /** Counts the problem if it was found before. Returns whether it was. */
  countIfKnown(setup: string, { title }: Problem): boolean {
    const known = this.#findings.get(`${setup}: ${title}`);
    if (known !== undefined) known.count++;
    return known !== undefined;
  }

  add(finding: Finding): void {
    const { setup, title, detail, replay, steps, lastLines } = finding;
    if (this.countIfKnown(setup, finding)) return;
    this.#findings.set(`${setup}: ${title}`, { first: finding, count: 1 });
    const parts = [`FINDING in ${setup}: ${title}`, indented(detail), `  replay: npm test -- ports ${replay}`];
    console.log(
      [...parts, '  steps:', indented(steps.join('\n')), '  last lines:', indented(lastLines), ''].join('\n'),
    );
  }

  /** A protocol that is expected, and has no case that got a response, fails the run. */
  expect(setup: string, protocol: Protocol): void {
    this.#expected.add(`${setup} ${protocol}`);
    this.#countsOf(setup, protocol);
  }

  #countsOf(setup: string, protocol: Protocol): number[] {
    const key = `${setup} ${protocol}`;
    const counts = this.#depths.get(key) ?? DEPTHS.map(() => 0);
    this.#depths.set(key, counts);
    return counts;
  }

  count(setup: string, number: number, { protocol, depths, stallMs }: Outcome): void {
    if (stallMs !== undefined && stallMs >= (this.#stalls.get(setup)?.stallMs ?? 0))
      this.#stalls.set(setup, { stallMs, number });
    const counts = this.#countsOf(setup, protocol);
    for (const [at, depth] of DEPTHS.entries())
      if (depth === 'cases' || depths.includes(depth)) counts[at] = (counts[at] ?? 0) + 1;
  }

  /** Prints the totals, and returns whether the run has passed. */
  conclude(): boolean {
    const row = (name: string, cells: readonly (string | number)[]): string =>
      name.padEnd(26) + cells.map((cell) => String(cell).padStart(18)).join('');
    console.log(row('', DEPTHS));
    for (const [name, counts] of this.#depths) console.log(row(name, counts));
    for (const [name, { stallMs, number }] of this.#stalls)
      console.log(`the longest stall in ${name}: ${stallMs} ms of processor time, in case ${number}`);
    const shallow = [...this.#depths].filter(([name, counts]) => this.#expected.has(name) && counts.at(-1) === 0);
    for (const [name] of shallow) console.log(`FAILED: no case of ${name} got a response`);
    console.log(`${this.#findings.size} distinct findings on Node ${process.versions.node}`);
    for (const [name, { first, count }] of this.#findings)
      console.log(`  ${name} (${count} times)\n    ${first.replay}`);
    return shallow.length === 0 && this.#findings.size === 0;
  }
}
