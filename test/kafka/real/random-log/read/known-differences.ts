/**
 * Everything in which Quorate's state may differ from Kafka's. Any other difference fails the test.
 * src/migration/follower/ODD-RECORDS.md explains them.
 */
import { MAX_REPLICAS } from '../../../../../src/metadata/partitions/isr-mask.ts';
import { type Facts, type PartitionFact, partsOf, type TokenFact } from './facts.ts';

/** All of Kafka's facts. */
export interface KafkaState {
  readonly now: Facts;
  /** In the snapshot with which the reading began. */
  readonly atStart: Facts;
}

interface KnownDifference {
  readonly name: string;
  readonly kind: string;
  /** Quorate's value in place of Kafka's. undefined: Quorate does not have the fact. */
  readonly convert: (value: string, id: string, kafka: KafkaState) => string | undefined;
}

const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    name: 'the ISR has the leader, and only replicas',
    kind: 'partition',
    convert: edited<PartitionFact>(({ isr, leader, replicas }) => ({
      isr: [...new Set([...isr, leader])].filter((id) => replicas.includes(id)),
    })),
  },
  {
    name: 'the ELR has only followers, the last known ELR lacks -1, and the epoch is one higher if both become empty',
    kind: 'partition',
    convert: edited<PartitionFact>(({ elr, lastKnownElr, leader, replicas, partitionEpoch }) => {
      const kept = {
        elr: elr.filter((id) => id !== leader && replicas.includes(id)),
        lastKnownElr: lastKnownElr.filter((id) => id >= 0),
      };
      const isEmptied = elr.length + lastKnownElr.length > 0 && kept.elr.length + kept.lastKnownElr.length === 0;
      return { ...kept, partitionEpoch: partitionEpoch + (isEmptied ? 1 : 0) };
    }),
  },
  {
    name: 'only replicas are being added or removed',
    kind: 'partition',
    convert: edited<PartitionFact>(({ adding, removing, replicas }) => ({
      adding: adding.filter((id) => replicas.includes(id)),
      removing: removing.filter((id) => replicas.includes(id)),
    })),
  },
  {
    name: 'the ISR and the ELR are in the order of the replicas',
    kind: 'partition',
    convert: edited<PartitionFact>(({ isr, elr, replicas }) => {
      const inOrder = (a: number, b: number): number => replicas.indexOf(a) - replicas.indexOf(b);
      return { isr: isr.toSorted(inOrder), elr: elr.toSorted(inOrder) };
    }),
  },
  {
    name: 'the configs of a deleted topic in a snapshot are dropped, so a later topic of that name does not get them',
    kind: 'config',
    convert: (value, id, { atStart }) => {
      const [, type, name] = partsOf(id);
      const isLeftOver = type === 'TOPIC' && atStart.get(id) === value && !atStart.has(JSON.stringify(['topic', name]));
      return isLeftOver ? undefined : value;
    },
  },
  {
    name: 'the quotas Infinity and NaN are the highest number',
    kind: 'quota',
    convert: (bits) => (bits.startsWith('"7ff') ? '"7fefffffffffffff"' : bits),
  },
  {
    name: 'a token ends between 1970 and 2^53 - 1 ms later',
    kind: 'token',
    convert: edited<TokenFact>(({ expiry, max }) => {
      const capped = (time: string): string => `${Math.min(Math.max(0, Number(time)), Number.MAX_SAFE_INTEGER)}`;
      return { expiry: capped(expiry), max: capped(max) };
    }),
  },
];

/** The rules of Quorate's controllers that Kafka's do not keep, as `violations` reports them. */
const INVARIANTS_THAT_KAFKA_BREAKS: readonly { readonly name: string; readonly pattern: RegExp }[] = [
  { name: 'a second reassignment keeps a list of the first', pattern: /^M13: .*: a replica is added or removed twice/ },
  { name: 'one request can create topics whose names collide', pattern: /^M14: .* collide$/ },
  {
    name: 'turning the ELR off leaves the partitions as they are',
    pattern: /^M3: .*: (the ISR is empty|it has an ELR though the feature is off)/,
  },
  {
    name: 'Kafka caps the minimum ISR by the replicas of partition 0, and does not always clear an ELR when it falls',
    pattern: /^M3: .*: it has an ELR though the ISR is large enough/,
  },
];

/** Why Kafka's own state has this violation; null: that is not known. */
export function causeInKafka(violation: string, kafka: Facts): string | null {
  if (isAboutLeaderOutsideIsr(violation, kafka))
    return 'Kafka overlooks a leader outside its ISR when that broker leaves';
  return INVARIANTS_THAT_KAFKA_BREAKS.find(({ pattern }) => pattern.test(violation))?.name ?? null;
}

function isAboutLeaderOutsideIsr(violation: string, kafka: Facts): boolean {
  const [, topic, partition, brokerId] = /^M2: (.+)-(\d+): (?:the leader |\[)(\d+)[ \]]/.exec(violation) ?? [];
  const value = kafka.get(JSON.stringify(['partition', topic, Number(partition)]));
  if (value === undefined) return false;
  const { leader, isr } = JSON.parse(value) as PartitionFact;
  return leader === Number(brokerId) && !isr.includes(leader);
}

/** The ids of the partitions that Quorate cannot hold. While there is one, it must name an obstacle. */
export function unusablePartitions(kafka: Facts): string[] {
  const partitions = [...kafka].filter(([id]) => id.startsWith('["partition"'));
  return partitions.flatMap(([id, value]) => {
    const { replicas, leader } = JSON.parse(value) as PartitionFact;
    return replicas.length > MAX_REPLICAS || (leader >= 0 && !replicas.includes(leader)) ? [id] : [];
  });
}

/** The names of the known differences that turn Kafka's value of a fact into Quorate's; null: they do not. */
export function explain(id: string, quorate: string | undefined, kafka: KafkaState): readonly string[] | null {
  const names: string[] = [];
  let value = kafka.now.get(id);
  for (const { name, kind, convert } of KNOWN_DIFFERENCES) {
    if (value === undefined || kind !== partsOf(id)[0]) continue;
    const converted = convert(value, id, kafka);
    if (converted !== value) names.push(name);
    value = converted;
  }
  return value === quorate ? names : null;
}

function edited<Fact>(changesOf: (fact: Fact) => Partial<Fact>): (value: string) => string {
  return (value) => {
    const fact = JSON.parse(value) as Fact;
    return JSON.stringify({ ...fact, ...changesOf(fact) });
  };
}
