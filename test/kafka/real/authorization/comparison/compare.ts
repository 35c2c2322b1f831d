/**
 * Compares the verdicts of two nodes. A request counts as allowed if the user gets the same error code, or none, as a
 * super user gets from the same node in the same way. So only differences of access remain.
 */
import { must } from '../../../../../src/base/assert.ts';
import type { Acl } from '../../../../../src/metadata/security/security-records.ts';
import { BY_ID, type KafkaRequest, type RequestName } from '../requests.ts';
import type { User } from '../staff.ts';
import { aclDenials, allowsDeleteOnCluster, FORWARDED_HOST, OWN_HOST } from './acl-sets.ts';
import { EXISTING_TOPICS } from './compared-node.ts';
import { ALLOWED, DENIED, HIDDEN, SHOWN, type Verdict, WHOLE } from './differences.ts';
import type { Attempt, Outcome } from './outcomes.ts';

const NOT_REPORTED = -(2 ** 31);

/** The outcomes of a user and of the super user at one node, in the same order. */
export interface Observed {
  readonly ofUser: readonly Outcome[];
  readonly ofSuperUser: readonly Outcome[];
}

export interface Round {
  readonly hasJavaAuthorizer: boolean;
  readonly acls: readonly Acl[];
  readonly allowsIfNoAcl: boolean;
  readonly user: User;
  readonly requests: Readonly<Record<RequestName, KafkaRequest>>;
  readonly kafka: Observed;
  readonly quorate: Observed;
}

export interface Compared extends Verdict {
  readonly quorate: string;
  readonly response: unknown;
}

export function compareRound(round: Round): readonly Compared[] {
  return round.quorate.ofUser.flatMap((outcome, at) => compareOutcome(round, outcome, at));
}

/** Whether Quorate's verdict is the expected one. */
export function fits(verdict: string, expected: string): boolean {
  return verdict === expected || (expected === DENIED && isDenial(verdict));
}

export function isDenial(code: string): boolean {
  return code.endsWith('_AUTHORIZATION_FAILED');
}

function compareOutcome(round: Round, outcome: Outcome, at: number): readonly Compared[] {
  const { attempt, codes, fields, revealed, deleted, response } = outcome;
  const { way, name, like, besides } = attempt;
  const kafka = new KafkaVerdicts(round.kafka, attempt);
  const reference = kafka.outcomeOf(like);
  const host = way === 'Envelope' ? FORWARDED_HOST : OWN_HOST;
  const aclDenies = aclDenials(round.acls, round.user, host);
  const mayDeleteOnCluster = allowsDeleteOnCluster(round.acls, round.user, host, round.allowsIfNoAcl);
  const compared = (aspect: Verdict['aspect'], item: string, onKafka: string, quorate: string): Compared => ({
    ...{ way, name, like, aspect, item, kafka: onKafka, quorate, response },
    situation: 'usual',
    hasJavaAuthorizer: round.hasJavaAuthorizer,
    plannedTopics: name === 'POST rebalance' ? revealed : [],
    kafkaAllows: (request, about = WHOLE) => kafka.verdictOn(request, about) === ALLOWED,
    kafkaLists: (topic) => kafka.outcomeOf('MetadataOfAll').revealed.includes(topic),
    mayDeleteOnCluster,
    seesAllTopics: () => EXISTING_TOPICS.every((topic) => kafka.outcomeOf('MetadataOfAll').revealed.includes(topic)),
    aclDenies,
  });
  const errors = [...codes.keys()].map((item) => {
    const first = besides === undefined ? ALLOWED : kafka.verdictOn(besides, WHOLE);
    const onKafka = first === ALLOWED ? kafka.verdictOn(like, item) : first;
    // These fail as a whole, and so with another code than an item of Kafka's request.
    const isWhole = way === 'HTTP' || attempt.item !== undefined || attempt.failsAsWhole === true;
    return compared('error', item, isWhole && isDenial(onKafka) ? DENIED : onKafka, verdictIn(round.quorate, at, item));
  });
  const { listed = [] } = round.requests[like];
  const mayKnow = (topic: string): boolean =>
    kafka.mayKnow(topic) ||
    (attempt.namesAllTopics === true && kafka.verdictOn(like, attempt.item ?? WHOLE) === ALLOWED);
  const names = [...new Set([...listed, ...revealed])].map((topic) => {
    const isShown = reference.revealed.includes(topic) || (!listed.includes(topic) && mayKnow(topic));
    return compared(listed.includes(topic) ? 'list' : 'name', topic, shown(isShown), shown(revealed.includes(topic)));
  });
  // A request that only one of them denies has its fields only there.
  const hasSameError = errors.every((each) => fits(each.quorate, each.kafka));
  const values = [...(hasSameError ? fields : [])].map(([field, value]) => {
    // Kafka's controllers do not describe topics, so Quorate need not report the operations on them.
    const isLeftOut = field === 'topicAuthorizedOperations' && (value ?? NOT_REPORTED) === NOT_REPORTED;
    return compared('field', field, String(isLeftOut ? value : reference.fields.get(field)), String(value));
  });
  // A topic must be gone if, and only if, the response says so.
  const effects = deleted.flatMap((topic) =>
    codes.get(topic === BY_ID ? WHOLE : topic) === 'NONE' ? [] : compared('effect', topic, 'kept', 'deleted'),
  );
  return [...errors, ...names, ...values, ...effects];
}

function shown(isShown: boolean): string {
  return isShown ? SHOWN : HIDDEN;
}

function verdictIn({ ofUser, ofSuperUser }: Observed, at: number, item: string): string {
  const code = must(ofUser[at]?.codes.get(item), `there is no item ${item}`);
  return code === ofSuperUser[at]?.codes.get(item) && !isDenial(code) ? ALLOWED : code;
}

/** Kafka's verdicts for the client of an attempt, which is at another host if the attempt is an Envelope. */
class KafkaVerdicts {
  readonly #observed: Observed;
  readonly #isForwarded: boolean;

  constructor(observed: Observed, { way }: Attempt) {
    this.#observed = observed;
    this.#isForwarded = way === 'Envelope';
  }

  verdictOn(request: RequestName, item: string): string {
    return verdictIn(this.#observed, this.#indexOf(request), item);
  }

  outcomeOf(request: RequestName): Outcome {
    return must(this.#observed.ofUser[this.#indexOf(request)], `Kafka did not get ${request}`);
  }

  /** Whether the client could learn of the topic from Kafka in another way: from its metadata, or from its log. */
  mayKnow(topic: string): boolean {
    if (this.#isForwarded) return false;
    return this.verdictOn('Fetch', WHOLE) === ALLOWED || this.outcomeOf('MetadataOfAll').revealed.includes(topic);
  }

  #indexOf(request: RequestName): number {
    return this.#observed.ofUser.findIndex(
      ({ attempt }) => attempt.like === request && (attempt.way === 'Envelope') === this.#isForwarded,
    );
  }
}
