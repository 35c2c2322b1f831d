/** Checks that present and future topics lose no message and go on taking writes when one broker fails. */
import { isTrue, wholeNumberOf } from '../../../base/settings/config-values.ts';
import { counted } from '../../../base/text/sentences.ts';
import { hasReplicaToSpare, MIN_INSYNC_REPLICAS } from '../../../metadata/min-isr.ts';
import type { NodeDescription } from '../../../schema/node-description.ts';
import { type Finding, problem, warning } from '../doctor-finding.ts';
import {
  type BrokerConfigs,
  type ClusterFacts,
  groupedBy,
  hasYaml,
  listed,
  merged,
  onEach,
  type TopicSummary,
  valueIn,
} from './cluster-facts.ts';

const GOOD_FACTOR = 3;
const GOOD_MINIMUM = 2;
const DEFAULT_FACTOR = 'default.replication.factor';
const INTERNAL_FACTORS = ['offsets.topic.replication.factor', 'transaction.state.log.replication.factor'];
const TRANSACTION_MINIMUM = 'transaction.state.log.min.isr';
const UNCLEAN = 'unclean.leader.election.enable';

const ONE_COPY = 'a write with acks=all may be on one disk only';
const LETS_LEAD = 'lets a replica lead that lacks acknowledged messages';
const UNCLEAN_EFFECT = `${UNCLEAN} ${LETS_LEAD}`;
const FOR_ALL = 'run quorate configs alter --broker-defaults --add-config';
const FOR_TOPIC = 'run quorate configs alter --topic NAME --add-config';
const IN_FILE = 'in the file, and restart the node';

export function* replicaFindings({ brokers, brokerConfigs, nodes, topics }: ClusterFacts): Iterable<Finding> {
  if (brokers.length < GOOD_FACTOR) {
    const what = `${counted(brokers.length, 'broker')} cannot hold ${GOOD_FACTOR} replicas`;
    yield problem('replicas', `${what}; add ${GOOD_FACTOR - brokers.length} more (docs/partitions.md, "Add a broker")`);
  }
  yield* merged([...onEach(nodes, controllerDefaults), ...onEach(brokerConfigs, brokerDefaults)]);
  const minimums = [
    ...brokerConfigs.map(({ configs }) => Number(valueIn(configs, MIN_INSYNC_REPLICAS))),
    ...brokers.map(({ minInsyncReplicas }) => minInsyncReplicas?.value ?? 1),
  ];
  // Any broker may lead.
  const highest = Math.max(1, ...minimums);
  const found = topics.flatMap((topic) => [...topicFindings(topic, highest)].map((finding) => ({ topic, finding })));
  for (const group of groupedBy(found, ({ finding }) => finding.message)) {
    const [{ finding }] = group;
    const names = group.map(({ topic }) => topic.name);
    yield { ...finding, message: `${listed('topic', names)}: ${finding.message}` };
  }
}

/** The controller's factor counts for a topic that a client creates, and its file decides about elections. */
function* controllerDefaults({ settings }: NodeDescription): Iterable<Finding> {
  const [factor, unclean] = ['defaults.replicationFactor', 'defaults.uncleanLeaderElection'];
  const isYaml = hasYaml({ settings });
  yield* lowFactor(isYaml ? factor : DEFAULT_FACTOR, valueIn(settings, factor));
  if (valueIn(settings, unclean) === 'true') yield uncleanInFile(isYaml ? unclean : UNCLEAN);
}

function* brokerDefaults({ configs }: BrokerConfigs): Iterable<Finding> {
  const configOf = (name: string): string | null => valueIn(configs, name);
  for (const name of [DEFAULT_FACTOR, ...INTERNAL_FACTORS]) yield* lowFactor(name, configOf(name));
  const minimum = Number(configOf(MIN_INSYNC_REPLICAS));
  const cure = `${FOR_ALL} ${MIN_INSYNC_REPLICAS}=${GOOD_MINIMUM}`;
  if (minimum === 1) yield problem('min-isr', `${MIN_INSYNC_REPLICAS} is 1, so ${ONE_COPY}; ${cure}`);
  if (!hasReplicaToSpare(minimum, Math.max(GOOD_FACTOR, Number(configOf(DEFAULT_FACTOR)))))
    yield problem(
      'min-isr',
      `${MIN_INSYNC_REPLICAS} is ${minimum}, so new topics refuse writes during a restart; ${cure}`,
    );
  if (configOf(TRANSACTION_MINIMUM) === '1')
    yield problem(
      'min-isr',
      `${TRANSACTION_MINIMUM} is 1, so a commit may be on one disk only; set it to ${GOOD_MINIMUM} ${IN_FILE}`,
    );
  const unclean = configs.find(({ name, value }) => name === UNCLEAN && value === 'true');
  if (unclean?.source === 'STATIC_BROKER_CONFIG') yield uncleanInFile(UNCLEAN);
  else if (unclean !== undefined) yield warning('elections', `${UNCLEAN_EFFECT}; ${FOR_ALL} ${UNCLEAN}=false`);
}

function uncleanInFile(name: string): Finding {
  return warning('elections', `${name} ${LETS_LEAD}; set it to false ${IN_FILE}`);
}

function* lowFactor(name: string, value: string | null): Iterable<Finding> {
  if (value === null || Number(value) >= GOOD_FACTOR) return;
  yield problem(
    'replicas',
    `${name} is ${value}, too few replicas for a new topic; set it to ${GOOD_FACTOR} ${IN_FILE}`,
  );
}

/** One topic may be meant to be cheap, so these are warnings. But all groups and transactions need Kafka's own. */
function* topicFindings({ name, replicationFactor, configs }: TopicSummary, ofBrokers: number): Iterable<Finding> {
  const finding = name.startsWith('__') ? problem : warning;
  const own = valueIn(configs, MIN_INSYNC_REPLICAS);
  const cure = `${FOR_TOPIC} ${MIN_INSYNC_REPLICAS}=${GOOD_MINIMUM}`;
  if (replicationFactor < GOOD_FACTOR) {
    const what = `with ${counted(replicationFactor, 'replica')}, one failure can stop writes or lose messages`;
    yield finding('replicas', `${what}; run quorate topics alter --topic NAME --replication-factor ${GOOD_FACTOR}`);
  } else if (wholeNumberOf(own) === 1) yield finding('min-isr', `${MIN_INSYNC_REPLICAS} is 1, so ${ONE_COPY}; ${cure}`);
  else if (!hasReplicaToSpare(Number(own ?? ofBrokers), replicationFactor))
    yield finding('min-isr', `${MIN_INSYNC_REPLICAS} needs every replica, so a restart stops writes; ${cure}`);
  if (isTrue(valueIn(configs, UNCLEAN))) yield finding('elections', `${UNCLEAN_EFFECT}; ${FOR_TOPIC} ${UNCLEAN}=false`);
}
