/** Tells the story of a sick broker. The log, `brokers explain`, health and the console all use these words. */

import { durationText } from '../../base/text/amount-text.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Sickness, Symptom } from '../../schema/commands/commands.ts';
import type { LifeContext } from './circumstances.ts';
import { endAfterMs, type Partitions, type Restraint, type SickCase } from './sick-case.ts';
import { callsForFencing, type Finding, isHang } from './symptoms.ts';

type Context = Pick<LifeContext, 'state' | 'options'>;

const REMEDIES: Readonly<Record<Symptom, (finding: Finding) => string>> = {
  DISK_HUNG: ({ brokerId }) => `Check that disk on node ${brokerId}, and the kernel's log there.`,
  DISK_SLOW: ({ brokerId }) => `Check that disk on node ${brokerId}, and what else uses it.`,
  FROZEN: ({ brokerId }) =>
    `Check the broker's JVM on node ${brokerId}: its garbage collection, its memory, and a dump of its threads.`,
  LOST: ({ brokerId }) => `Check the machine of broker ${brokerId}, its network, and its process.`,
  UNREACHABLE: ({ brokerId }) => `Check the firewalls and routes on the way to that address of broker ${brokerId}.`,
  LINK_BROKEN: ({ brokerId, peers }) =>
    `Check the network between node ${brokerId} and node ${peers.join(', ')}. The fault may be at either end.`,
  LINK_SLOW: ({ brokerId }) => `Check the speed, load and errors of the network link of node ${brokerId}.`,
  FOLLOWERS_LOST: ({ brokerId }) =>
    `Read in the followers' logs why they cannot fetch from broker ${brokerId}. After the repair, run: quorate brokers promote ${brokerId}`,
  METADATA_STALLED: ({ brokerId }) => `Check the disk of the metadata directory of broker ${brokerId}, and its log.`,
};

const RESTRAINTS: Readonly<Record<Restraint, string>> = {
  REPORT_ONLY: 'The controller does not act, because quorate.sickBrokers.reportOnly is true.',
  NO_FAST_FENCING: 'The controller does not act, because quorate.timers.fastFencing is false.',
  TOO_MANY: 'The controller does not act, because too many brokers have problems at once. Look for a common cause.',
  ONLY_BROKER: 'The controller does not act, because no other broker serves.',
};

export function storyOf(context: Context, sick: SickCase): Sickness {
  const { brokerId, finding, stage, sinceTimestampMs, restraint } = sick;
  const { symptom, seen } = finding;
  const common = { symptom, stage, sinceTimestampMs, seen };
  const repair = REMEDIES[symptom](finding);
  if (restraint !== null) return { ...common, done: RESTRAINTS[restraint], remedy: repair };
  if (stage === 'RECOVERING') {
    const done = `The symptom is gone. The broker returns when it has stayed well for ${durationText(sick.stayWellMs)}.`;
    return { ...common, done, remedy: `To let it return now, run: quorate brokers promote ${brokerId}` };
  }
  const returns = symptom === 'FOLLOWERS_LOST' ? '' : ' The broker returns by itself when it is well.';
  return { ...common, done: actionsOf(context, sick).join(' '), remedy: `${repair}${returns}` };
}

function actionsOf({ state, options }: Context, { brokerId, finding, dependents, isEnded }: SickCase): string[] {
  const isFenced = state.brokers.get(brokerId)?.fenced === true;
  const leads = state.partitions.leadsOf(brokerId);
  const actions: string[] = [];
  if (isFenced) actions.push('The controller has taken it out of leaderships and ISRs, and keeps it fenced.');
  else if (dependents === null) actions.push('The controller is moving its leaderships to other brokers.');
  else {
    const kept = leads === 0 ? '' : ` It still leads ${counted(leads, 'partition')} that no other replica can lead.`;
    actions.push(`The controller has moved its leaderships, and taken it out of ISRs that it would delay.${kept}`);
    if (callsForFencing(finding) && dependents.needing.count > 0)
      actions.push(`It is not fenced, because it is needed by ${partitionsText(dependents.needing)}.`);
  }
  if (!isHang(finding)) return actions;
  if (isEnded) actions.push('Its node was told to end its process, to free its clients.');
  else if (dependents !== null && dependents.complete.count > 0) {
    const why = `it may have the only complete copy of ${partitionsText(dependents.complete)}`;
    actions.push(`Its node does not end it, because ${why}. Its clients wait for their request timeout.`);
  } else
    actions.push(
      `Its node ends it after a hang of ${durationText(endAfterMs(options))}, or later if most nodes are overloaded.`,
    );
  return actions;
}

function partitionsText({ count, example }: Partitions): string {
  return count === 1 ? `partition ${example}` : `${count} partitions, such as ${example}`;
}
