/** What the operator should do next in a migration. Pure. */
import { counted, sentence } from '../../base/text/sentences.ts';
import { TOO_EARLY, undoEarlyAdoption } from '../../client/health/early-adoption.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { MigrationStatus, NodeProgram, NodeStatus } from './migration-description.ts';

type Facts = Omit<MigrationStatus, 'advice'>;

const ADOPT = 'run `quorate adopt --rolling server.properties`, and start `quorate server -c server.properties`';
const ADOPT_ALL = 'run `quorate adopt server.properties` on each, and start `quorate server -c server.properties`';
const BACK = '`quorate adopt --back`';

export function adviceFor(facts: Facts): readonly string[] {
  if (facts.phase === 'done') return afterTakeOver(facts);
  if (facts.phase === 'unknown')
    return ['No controller responds. Check that they run, and check the addresses and the credentials.'];
  // The leader may be well, but cannot be read. The obstacle has the cure.
  const isUnread = facts.verdict?.obstacles.some(({ code }) => UNREAD.includes(code)) === true;
  if (facts.leaderId !== null) return whileKafkaLeads(facts);
  if (isUnread) return [];
  return facts.nodes.some(({ id }) => id === null) ? VOTERS_UNKNOWN : withoutLeader(facts);
}

const VOTERS_UNKNOWN = [
  'There is no leader, and the files of this node do not name the voters, so these are only the known addresses.',
  "Start the controllers that are down. For more advice, run this command on a controller's node.",
];

const UNREAD: readonly string[] = ['missing-right', 'other-cluster', 'unreadable-metadata'];

function whileKafkaLeads(facts: Facts): readonly string[] {
  const { nodes, nextId, verdict } = facts;
  const [away, converted] = [running(facts, 'down', 'unreachable'), running(facts, 'quorate')];
  const next = nodes.find(({ id }) => id === nextId);
  if (converted.length > 0)
    return converted.map(({ id }) => `Node ${id} ${TOO_EARLY}. ${sentence(undoEarlyAdoption())}`);
  if (verdict?.obstacles.some(({ code }) => code !== 'voters-behind') === true) {
    const back = facts.phase === 'moving' ? ` Until then, stand-ins can be handed back with ${BACK}.` : '';
    return [`Remove what stands in the way before you adopt a node.${back}`];
  }
  const advice: string[] = [];
  if (away.length > 0) advice.push(`Start ${named(away)}. To adopt a node that is stopped, ${ADOPT}.`);
  if (next === undefined) return advice;
  const noSpareVoter = `A quorum of ${counted(nodes.length, 'voter')} has none to spare`;
  if (verdict?.needsStop === true && facts.phase === 'not-started')
    return [`${noSpareVoter}, so migrate with a stop: stop Kafka on all nodes with a controller, ${ADOPT_ALL}.`];
  if (next.okToStop) advice.push(`Adopt node ${nextId} next: stop Kafka there, ${ADOPT}.`);
  else if (verdict?.needsStop === true)
    advice.push(
      `${noSpareVoter}, so changes of metadata wait while node ${nextId} is down. Stop Kafka there, ${ADOPT}.`,
    );
  else if (next.objections.some(({ isLasting }) => isLasting))
    advice.push(`Node ${nextId} is next. First add the missing replicas, or accept the outage of those topics.`);
  else advice.push(`Node ${nextId} is next, but may not be stopped yet.`);
  if (next.startsTakeOver) {
    advice.push('It is the last Kafka controller: when it stops, Quorate takes over.');
  } else if (!next.isLeader) advice.push(`Adopt Kafka's leader, node ${facts.leaderId}, last.`);
  return advice;
}

function withoutLeader(facts: Facts): readonly string[] {
  const { nodes } = facts;
  const majority = majorityOf(nodes.length);
  const [kafka, standIns, converted] = [running(facts, 'kafka'), running(facts, 'stand-in'), running(facts, 'quorate')];
  const away = running(facts, 'down', 'unreachable');
  const adopted = standIns.length + converted.length;
  const inLogs = 'If there is still no leader after a minute, read the logs of these nodes.';
  const blocked = standIns.filter(({ problem }) => problem !== null);
  if (blocked.length > 0) {
    const log = `The stand-in on ${named(blocked)} would not take over. Its log says why, and what to do.`;
    return converted.length > 0 || away.length === 0 ? [log] : [log, `To go on as before, start ${named(away)} again.`];
  }
  if (adopted >= majority) {
    const when = kafka.length === 0 ? 'Quorate is taking over.' : 'Unless Kafka elects a leader, Quorate takes over.';
    return [`${when} Changes of metadata wait meanwhile. Stop no node. ${inLogs}`];
  }
  if (converted.length > 0) {
    const needs = `The take-over has begun, and Quorate needs ${majority} of ${nodes.length} voters for a leader.`;
    const start = `Start \`quorate server\` on ${named([...away, ...kafka])}.`;
    return [`${needs} ${start} Where Kafka ran last, stop it and run \`quorate adopt --rolling\` first.`];
  }
  if (nodes.length - away.length < majority) {
    const needs = `A leader needs ${majority} of ${counted(nodes.length, 'voter')}.`;
    return [`${needs} Start ${named(away)}, with Kafka or as a stand-in.`];
  }
  if (standIns.length === 0 || away.length === 0)
    return [`Kafka's controllers may be electing a leader. Check that the voters can reach each other. ${inLogs}`];
  return [
    'A stand-in does not become leader, and does not vote for a Kafka controller whose log is behind its own.',
    `If Kafka elects no leader within seconds, start ${named(away)} again: with Kafka to go on as before, or as a stand-in.`,
    `If that is not possible, adopt ${named(kafka)}. With ${majority} stand-ins and no leader, Quorate takes over.`,
  ];
}

function afterTakeOver(facts: Facts): readonly string[] {
  const [kafka, standIns] = [running(facts, 'kafka'), running(facts, 'stand-in')];
  const away = running(facts, 'down', 'unreachable');
  const advice = [
    kafka.length + standIns.length + away.length === 0
      ? "The migration is done: all nodes run Quorate's controller."
      : 'Quorate has taken over, but not all nodes have joined.',
  ];
  if (kafka.length > 0)
    advice.push(`Kafka's controller still runs on ${named(kafka)}, and has no vote. Stop it, ${ADOPT}.`);
  if (standIns.length > 0) advice.push(`The stand-in on ${named(standIns)} joins by itself.`);
  if (away.length > 0)
    advice.push(
      `Start \`quorate server\` on ${named(away)}. Where Kafka ran last, run \`quorate adopt --rolling\` first.`,
    );
  if (facts.leaderId === null) advice.push("Ask Quorate's controllers for more: `quorate cluster health`.");
  return advice;
}

function running({ nodes }: Facts, ...programs: readonly NodeProgram[]): readonly NodeStatus[] {
  return nodes.filter(({ runs }) => programs.includes(runs));
}

/** For example "node 1" or "nodes 1, 3". */
export function named(nodes: readonly NodeStatus[]): string {
  return `${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.map(({ id, address }) => id ?? address).join(', ')}`;
}
