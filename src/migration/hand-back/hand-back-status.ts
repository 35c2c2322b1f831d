/**
 * Says where a rolling hand-back stands. Pure.
 *
 * 1. The first node may be stopped only if every other voter can become a stand-in.
 * 2. A node that runs Kafka in Kafka's quorum is not stopped again: the stand-ins could take over.
 */
import { type Failure, isFailure } from '../../base/error.ts';
import { sentence } from '../../base/text/sentences.ts';
import type { HandBackProgress } from '../../schema/hand-back.ts';
import { KAFKA_WAIT_MS } from '../follower/core/seal-rule.ts';
import { named } from '../status/migration-advice.ts';
import type { MigrationStatus, NodeStatus, StopObjection } from '../status/migration-description.ts';
import { isSilence, refusalText } from './ask-nodes.ts';

/** What the nodes that run Quorate or a stand-in have said to a dry run of PrepareHandBack, by id. */
export type NodeResponses = ReadonlyMap<number, HandBackProgress | Failure>;

export interface HandBackStatus extends MigrationStatus {
  /** `waiting-for-kafka`: stand-ins wait for Kafka's first leader. `unknown`: there is no leader for another reason. */
  readonly handBack: 'not-started' | 'waiting-for-kafka' | 'under-way' | 'done' | 'unknown';
}

const HAND_BACK =
  'stop `quorate server` there, run `quorate adopt --back --rolling server.properties`, and start Kafka';
export const KAFKA_WAIT_TEXT = `${KAFKA_WAIT_MS / 60_000} minutes`;

/** `status`: the same facts, for the way to Quorate. `askedId`: the node that the operator wants to take next. */
export function handBackStatus(status: MigrationStatus, responses: NodeResponses, askedId?: number): HandBackStatus {
  const handBack = stageOf(status, responses);
  const nodes = status.nodes.map((node) => {
    const own = node.objections.filter(({ code }) => code !== 'cannot-move');
    const objections = [...objectionsTo(node, handBack, status, responses), ...own];
    return { ...node, objections, okToStop: objections.length === 0, startsTakeOver: false };
  });
  const left = nodes.filter(({ runs }) => runs === 'quorate' || runs === 'stand-in');
  const asked = left.find(({ id }) => id === askedId);
  const next = status.leaderId === null ? undefined : (asked ?? left.find(({ okToStop }) => okToStop) ?? left[0]);
  const facts = { ...status, handBack, nodes, nextId: next?.id ?? null, verdict: null };
  return { ...facts, advice: adviceFor(facts, next) };
}

/** One or two sentences. */
export function handBackText({ handBack, nodes, leaderId, epoch }: HandBackStatus): string {
  const leads = `node ${leaderId} leads in epoch ${epoch}`;
  const onKafka = nodes.filter(({ runs }) => runs === 'kafka').length;
  switch (handBack) {
    case 'not-started':
      return `The hand-back has not begun. Quorate's ${leads}.`;
    case 'waiting-for-kafka':
      return 'The hand-back has begun, and Kafka has no leader yet.';
    case 'under-way':
      return `The hand-back is under way: ${onKafka} of ${nodes.length} nodes run Kafka. Kafka's ${leads}.`;
    case 'done':
      return `All nodes run Kafka: ${leads}.`;
    case 'unknown':
      return 'No leader has described the quorum.';
  }
}

function stageOf({ phase, nodes, leaderId }: MigrationStatus, responses: NodeResponses): HandBackStatus['handBack'] {
  if (leaderId === null) {
    const isWaiting = [...responses.values()].some((each) => !isFailure(each) && each.step !== 'CONTROLLER');
    return isWaiting ? 'waiting-for-kafka' : 'unknown';
  }
  if (phase === 'done') return 'not-started';
  return nodes.every(({ runs }) => runs === 'kafka') ? 'done' : 'under-way';
}

function objectionsTo(
  { id, runs }: NodeStatus,
  stage: HandBackStatus['handBack'],
  { nodes }: MigrationStatus,
  responses: NodeResponses,
): readonly StopObjection[] {
  const objection = (message: string, isLasting: boolean): StopObjection => ({
    code: 'cannot-hand-back',
    message,
    isLasting,
  });
  if (stage !== 'not-started') return runs === 'kafka' ? [objection('it runs Kafka already', true)] : [];
  // The node's own refusal counts too: its files are converted in the same way.
  return nodes.flatMap((other) => {
    const response = other.id === null ? undefined : responses.get(other.id);
    if (other.id === null || response === undefined || other.runs !== 'quorate')
      return other.id === id ? [] : [objection(`node ${other.id} does not run Quorate's controller`, false)];
    return isFailure(response) ? [objection(refusalText(other.id, response), !isSilence(response))] : [];
  });
}

function adviceFor(facts: Omit<HandBackStatus, 'advice'> & MigrationStatus, next?: NodeStatus): readonly string[] {
  const { handBack, nodes } = facts;
  const away = nodes.filter(({ runs }) => runs === 'down' || runs === 'unreachable');
  if (handBack === 'done') return ['The hand-back is done.'];
  if (handBack === 'unknown') return facts.advice;
  if (handBack === 'waiting-for-kafka') {
    const todo = adviceWhileWaiting(nodes, away);
    return [`${todo} Changes of metadata wait meanwhile. After ${KAFKA_WAIT_TEXT}, Quorate takes over again.`];
  }
  const hasAllJoined = nodes.every(({ runs }) => runs === 'quorate');
  if (handBack === 'not-started' && !hasAllJoined)
    return ['A rolling hand-back begins when all nodes run Quorate.', ...facts.advice.slice(1)];
  const start =
    away.length === 0 ? [] : [`Start ${named(away)}: Kafka if it was handed back, or else \`quorate server\`.`];
  if (next === undefined) return start;
  if (!next.okToStop) return [...start, `Node ${next.id} is next, but may not be stopped yet.`];
  const first =
    handBack === 'not-started' ? ['The other nodes then become stand-ins. Their brokers keep running.'] : [];
  return [...start, sentence(`hand back node ${next.id} next: ${HAND_BACK}`), ...first];
}

/** The first command may have been interrupted at any step, so only a Kafka that responds counts as starting. */
function adviceWhileWaiting(nodes: readonly NodeStatus[], away: readonly NodeStatus[]): string {
  if (nodes.some(({ runs }) => runs === 'kafka')) return 'Kafka is starting. Stop no node.';
  const where = away.length === 1 ? named(away) : 'the node on which you began';
  const command = '`quorate adopt --back --rolling server.properties`';
  return `On ${where}, run ${command} again unless it has finished or still runs, and start Kafka.`;
}
