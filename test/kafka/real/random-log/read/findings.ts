/** Collects what the comparison finds. One fault shows at many points, so only the first of each sort is kept. */
import { differingIds, type Facts, partsOf } from './facts.ts';
import { explain, type KafkaState } from './known-differences.ts';

const MAX_VALUE_LENGTH = 600;

export class Findings {
  /** How often each check ran, and how often each known difference was seen. */
  readonly counts: Record<string, number> = {};
  readonly #faults = new Map<string, { readonly text: string; count: number }>();

  get faults(): readonly string[] {
    return [...this.#faults.values()].map(({ text, count }) => `${text} (${count} times)`);
  }

  count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1;
  }

  /** Faults are of one sort if their texts differ only in names and numbers. */
  fault(where: string, text: string, sort = text.replace(/\[.*?\]|\S*[\d_]\S*|[\w-]{22}/g, '')): void {
    const fault = this.#faults.get(sort) ?? { text: `${where}: ${text}`, count: 0 };
    fault.count++;
    this.#faults.set(sort, fault);
  }

  compare(check: string, where: string, quorate: Facts, kafka: KafkaState): void {
    this.count(check);
    for (const id of differingIds(quorate, kafka.now)) {
      const [ours, theirs] = [quorate.get(id), kafka.now.get(id)];
      const known = explain(id, ours, kafka);
      for (const name of known ?? []) this.count(`known: ${name}`);
      if (known !== null) continue;
      const text = `${check}: ${id} is ${ours?.slice(0, MAX_VALUE_LENGTH)}, but Kafka has ${theirs?.slice(0, MAX_VALUE_LENGTH)}`;
      this.fault(where, text, `${check} ${partsOf(id)[0]} ${differingFields(ours, theirs)}`);
    }
  }
}

function differingFields(ours: string | undefined, theirs: string | undefined): string {
  if (ours === undefined || theirs === undefined) return ours === undefined ? 'missing' : 'extra';
  if (!ours.startsWith('{')) return 'value';
  const fieldsOf = (value: string): Facts =>
    new Map(Object.entries(JSON.parse(value) as object).map(([name, field]) => [name, JSON.stringify(field)]));
  return differingIds(fieldsOf(ours), fieldsOf(theirs)).join();
}
