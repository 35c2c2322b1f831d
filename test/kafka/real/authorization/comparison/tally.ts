/** Counts the compared verdicts, and keeps those that neither equal Kafka's nor follow a known difference. */
import { type Compared, fits } from './compare.ts';
import { ALLOWED, expectationFor, SHOWN } from './differences.ts';
import { WAYS } from './outcomes.ts';

const SHOWN_RESPONSE_LENGTH = 500;

export class Tally {
  count = 0;
  /** One example for each kind of mistake. */
  readonly #mistakes = new Map<string, string>();
  /** By way: how often Quorate has said yes, and how often no. */
  readonly #byWay = new Map(WAYS.map((way) => [way, { yes: 0, no: 0 }]));
  readonly #byDifference = new Map<string, number>();

  /** `round` says how to repeat it. */
  add(compared: Compared, round: string): void {
    const { way, name, aspect, item, kafka, quorate, response } = compared;
    const { expected, title } = expectationFor(compared);
    const counts = this.#byWay.get(way);
    this.count++;
    if (counts !== undefined && aspect !== 'field') counts[quorate === ALLOWED || quorate === SHOWN ? 'yes' : 'no']++;
    if (!fits(quorate, expected)) {
      const text = JSON.stringify(response).slice(0, SHOWN_RESPONSE_LENGTH);
      const mistake = `${way}, ${name}, ${aspect}: ${quorate} instead of ${expected}`;
      if (!this.#mistakes.has(mistake)) this.#mistakes.set(mistake, `${mistake}, for ${item} in ${text}; ${round}`);
    } else if (title !== null && !fits(quorate, kafka))
      this.#byDifference.set(title, (this.#byDifference.get(title) ?? 0) + 1);
  }

  get mistakes(): readonly string[] {
    return [...this.#mistakes.values()];
  }

  /** The ways in which Quorate has never said yes, or never no. */
  get oneSidedWays(): readonly string[] {
    return [...this.#byWay].flatMap(([way, { yes, no }]) => (yes > 0 && no > 0 ? [] : way));
  }

  get summary(): string {
    return [
      `${this.count} verdicts were compared with Kafka's`,
      ...[...this.#byWay].map(([way, { yes, no }]) => `  ${way}: ${yes} yes, ${no} no`),
      ...[...this.#byDifference].map(([title, count]) => `  ${count} differ: ${title}`),
    ].join('\n');
  }
}
