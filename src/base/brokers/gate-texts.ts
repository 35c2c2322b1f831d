/** Says why the gate of a broker is closed, and how to open it. Commands, health and the console use these words. */
import { LOSSLESS_TOPICS } from '../lossless-topics.ts';
import { type Closer, type ClosingTopics, EARLY_FAILOVER_TOPICS } from './early-gate.ts';

const NAME_THEM =
  'If they use acks=all, or may lose their last messages, you can instead name their topics: ' +
  `quorate configs alter --broker-defaults --add-config '${EARLY_FAILOVER_TOPICS}=[TOPIC,PREFIX*]'`;

const TEXTS: Readonly<Record<Closer, { cause(topics: string): string; readonly remedy: string }>> = {
  NOT_IDEMPOTENT: {
    cause: (topics) => `Producers without idempotence have written to ${topics}.`,
    remedy: `Give those producers enable.idempotence=true. ${NAME_THEM}`,
  },
  UNREAD: {
    cause: (topics) => `No node has read the logs of ${topics}, so the producers are not known.`,
    remedy: `Run the brokers with quorate server of this release, which finds out whether the producers are idempotent. ${NAME_THEM}`,
  },
  LOSSLESS: {
    cause: (topics) => `The config ${LOSSLESS_TOPICS} names ${topics}.`,
    remedy: `Take the topics that do not need it out of ${LOSSLESS_TOPICS}.`,
  },
  ONE_REPLICA: {
    cause: (topics) => `Without this broker, ${topics} would acknowledge acks=all on one replica.`,
    remedy: 'Give those topics three replicas in sync, or min.insync.replicas=2.',
  },
};

/** One sentence. The quotes let `hidden-topics.ts` find the names. */
export function closerText({ closer, topicCount, topics }: ClosingTopics): string {
  const names = topics.map((topic) => `'${topic}'`).join(', ');
  if (topicCount === 1 && topics.length === 1) return TEXTS[closer].cause(`the topic ${names}`);
  if (topicCount === topics.length) return TEXTS[closer].cause(`the topics ${names}`);
  const count = topicCount === 1 ? 'a topic' : `${topicCount} topics`;
  return TEXTS[closer].cause(topics.length === 0 ? count : `${count} (such as ${names})`);
}

/** The ways to open the gate, in complete sentences. They may end with a command. */
export function openingText({ closer }: Pick<ClosingTopics, 'closer'>): string {
  return TEXTS[closer].remedy;
}
