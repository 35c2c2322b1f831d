/** Tells the story of a sick broker. The log, `brokers explain`, health and the console all use these words. */

import { closerText } from '../../../base/brokers/gate-texts.ts';
import { durationText } from '../../../base/text/amount-text.ts';
import type { Sickness } from '../../../schema/commands/commands.ts';
import { connectionLimitAdvice } from '../../configs/connection-limits.ts';
import type { LifeContext } from './circumstances.ts';
import type { Partitions } from './dependents.ts';
import { endAfterMs, type Restraint, type SickCase } from './sick-case.ts';
import { FENCING_TRIAL_MS, MAX_TRIES, type StepBackReason } from './step-back.ts';
import { type Finding, isHang } from './symptoms.ts';

type Context = Pick<LifeContext, 'state' | 'options'>;

const REMEDIES: Readonly<Record<Finding['symptom'], (finding: Finding) => string>> = {
  DISK_HUNG: ({ brokerId }) => `Check that disk on node ${brokerId}, and the kernel's log there.`,
  DISK_SLOW: ({ brokerId }) => `Check that disk on node ${brokerId}, and what else uses it.`,
  FROZEN: ({ brokerId }) =>
    `Check the broker's JVM on node ${brokerId}: its garbage collection, its memory, and a dump of its threads.`,
  LOST: ({ brokerId }) => `Check the machine of broker ${brokerId}, its network, and its process.`,
  UNREACHABLE: ({ brokerId }) => `Check the firewalls and routes on the way to that address of broker ${brokerId}.`,
  LINK_BROKEN: ({ brokerId, peers }) =>
    `Check the network between node ${brokerId} and node ${peers.join(', ')}. The fault may be at either end.`,
  LINK_SLOW: ({ brokerId }) => `Check the speed, load and errors of the network link of node ${brokerId}.`,
  METADATA_STALLED: ({ brokerId }) => `Check the disk of the metadata directory of broker ${brokerId}, and its log.`,
};

const RESTRAINTS: Readonly<Record<Restraint, string>> = {
  REPORT_ONLY: 'The controller does not act, because quorate.sickBrokers.reportOnly is true.',
  NO_FAST_FENCING: 'The controller does not act, because quorate.timers.fastFencing is false.',
  CUT_OFF:
    'The broker cannot reach the controller, and would not learn of new leaders. So it is fenced only when its session expires.',
  NOT_ISOLATED:
    'Half of the brokers or more are missing. They may be behind a network partition, and still serve clients. So they are fenced only when their sessions expire.',
  TOO_MANY: 'The controller does not act, because too many brokers have problems at once. Look for a common cause.',
  SHOWS_LIFE:
    'The controller does not act, because the broker may only be busy. Other leaders could lose its last messages.',
  ONLY_SLOW:
    'The controller does not act, because the broker still works. The load may be the cause, and would move too.',
  ONLY_BROKER: 'The controller does not act, because no other broker serves.',
};

const STEP_BACKS: Readonly<Record<StepBackReason, string>> = {
  REPEATED: `The controller has stepped back, because it has acted ${MAX_TRIES} times and the symptom keeps returning.`,
  NO_RELIEF:
    `The controller has stepped back, because the symptom has outlasted a fencing of ${durationText(FENCING_TRIAL_MS)}. ` +
    'The fencing itself may be the cause, as behind a load balancer that follows readiness.',
  PROMOTED: 'The controller has stepped back, because an operator has promoted the broker.',
};

const AS_ON_KAFKA =
  'As on Kafka, only its session now decides whether it is fenced. It gets leaderships back when the symptom is gone.';

const AT_A_BROKEN_LINK =
  'The controller has changed the ISR or the leader where that is safe, and lets writes with acks=all go on. ' +
  'The broker is not fenced.';

const GATE_IS_CLOSED =
  'Partitions wait for this broker for as long as on Kafka, because acting sooner could lose messages.';

const PRICE_OF_A_MOVE =
  'A move can lose the last messages with acks=1 or acks=0, and store others twice if their producer is not idempotent.';

const LESS_LOAD = 'Lower the load, as with a quota, or give the brokers more capacity.';

export function storyOf(context: Context, sick: SickCase): Sickness {
  const { brokerId, finding, treatment, sinceTimestampMs } = sick;
  const { symptom, seen } = finding;
  const common = { symptom, stage: treatment.stage, sinceTimestampMs, seen };
  const repair = repairOf(context, finding);
  const demotion = `To move its leaderships anyway, run: quorate brokers demote ${brokerId}`;
  if (treatment.stage === 'REPORTED') {
    const { restraint } = treatment;
    const mayBeLoad = restraint === 'SHOWS_LIFE' || restraint === 'ONLY_SLOW';
    return {
      ...common,
      done: RESTRAINTS[restraint],
      remedy: mayBeLoad ? `${repair} ${LESS_LOAD} ${demotion}` : repair,
    };
  }
  if (sick.stepBackReason !== null && treatment.stage === 'SIDELINED') {
    const done = `${STEP_BACKS[sick.stepBackReason]} ${AS_ON_KAFKA}`;
    const leads = context.state.partitions.leadsOf(brokerId) > 0;
    return { ...common, done, remedy: leads ? `${repair} ${demotion}` : repair };
  }
  if (!sick.isLeftAlone && (!sick.hasSymptom || treatment.stage === 'RECOVERING')) {
    const wait = `The symptom is gone. The broker returns when it has stayed well for ${durationText(treatment.stayWellMs)}.`;
    const remedy = `To let it return now, run: quorate brokers promote ${brokerId}`;
    return { ...common, done: wait, remedy };
  }
  // Logs count as unread only when the nodes have been asked for them without success.
  const isSettled = sick.isAtRest && sick.dependents?.toRead.size === 0;
  const closed = sick.dependents?.closed.list.filter(({ closer }) => closer !== 'UNREAD' || isSettled) ?? [];
  if (closed.length === 0) {
    const done = [...movesOf(context, sick), ...ordersOf(context, sick)].join(' ');
    return { ...common, done, remedy: `${repair} The broker returns by itself when it is well.` };
  }
  const done = [...(sick.isLeftAlone ? [] : movesOf(context, sick)), GATE_IS_CLOSED, ...closed.map(closerText)].join(
    ' ',
  );
  const remedy = `${repair} ${PRICE_OF_A_MOVE} ${demotion}`;
  return { ...common, stage: sick.isLeftAlone ? 'REPORTED' : treatment.stage, done, remedy };
}

function repairOf({ state }: Context, finding: Finding): string {
  const usual = REMEDIES[finding.symptom](finding);
  // A JVM that stands still sends no requests either.
  if (finding.symptom !== 'FROZEN' || finding.mandate !== 'NOTHING') return usual;
  const limit = connectionLimitAdvice(state, finding.brokerId);
  const advice = limit ?? 'The broker may have reached max.connections in its file. If so, raise that, and restart it';
  return `${advice}. Otherwise: ${usual}`;
}

function movesOf({ state }: Context, { brokerId, finding, dependents, removal }: SickCase): readonly string[] {
  if (finding.symptom === 'LINK_BROKEN') return [AT_A_BROKEN_LINK];
  if (dependents === null) return ['The controller is moving its leaderships to other brokers.'];
  const { closed, withoutSuccessor, needing } = dependents;
  const kept =
    withoutSuccessor.count === 0
      ? []
      : [`The broker still leads ${partitionsText(withoutSuccessor)}, which no other replica can take over.`];
  if (state.brokers.get(brokerId)?.fenced === true) {
    if (kept.length === 0) return ['The controller has taken it out of leaderships and ISRs, and keeps it fenced.'];
    const done = 'The controller has moved the leaderships that may move, and keeps the broker fenced.';
    return [done, ...kept, 'As on Kafka, that lasts until it works again or its session ends.'];
  }
  const moves = Number.isFinite(removal.changedMs) ? ['The controller has moved the leaderships that may move.'] : [];
  moves.push(...kept);
  if (needing.count > 0 && !finding.isDown)
    moves.push(`It is not fenced, because it is needed by ${partitionsText(needing)}.`);
  else if (finding.mayServeBrokers) moves.push('It is not fenced, because other brokers may still reach it.');
  else if (isHang(finding) && closed.isEmpty && !removal.isLockingOut && !Number.isFinite(removal.changedMs))
    moves.push('It is not fenced, because its node cannot lock its clients out; see quorate doctor --cluster.');
  else moves.push('It is not fenced.');
  return moves;
}

function ordersOf({ options }: Context, { finding, dependents, isEnded }: SickCase): readonly string[] {
  if (!isHang(finding)) return [];
  if (isEnded) return ['The controller has ordered its node to kill its process.'];
  if (dependents !== null && dependents.complete.count > 0)
    return [
      `Its node does not kill it, because it may have the only complete copy of ${partitionsText(dependents.complete)}.`,
    ];
  return [`Its node kills it when it is fenced, and has hung for at least ${durationText(endAfterMs(options))}.`];
}

function partitionsText({ count, example }: Partitions): string {
  return count === 1 ? `partition ${example}` : `${count} partitions, such as ${example}`;
}
