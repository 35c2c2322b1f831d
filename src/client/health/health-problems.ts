/**
 * All problems that `cluster health` can report, the most harmful first, which is the order of the output. The names
 * are stable, because scripts use them. The table in docs/health.md and the golden data follow from this one.
 */

interface Described {
  readonly what: string;
  /** The place in the manual that says what to do; null: `what` says it. */
  readonly see: string | null;
}

export const HEALTH_PROBLEMS = {
  // Nothing can be changed, or changes cannot be trusted.
  'cluster-ids-differ': {
    what: 'The controllers were formatted with different cluster ids, so they refuse each other.',
    see: 'controllers.md#different-cluster-ids',
  },
  'records-lost': {
    what: 'A leader was elected that lacks committed records. The controller that still has them does not vote.',
    see: 'lost-records.md#a-controller-is-held-back',
  },
  'broker-history-differs': {
    what: 'A broker has metadata that the controllers lack, so they send it no metadata.',
    see: 'lost-records.md#a-broker-has-another-history',
  },
  'no-leader': { what: 'No controller leads.', see: 'runbooks.md#quoratenoleader' },
  'several-leaders': { what: 'More than one controller leads.', see: 'runbooks.md#quorateactivecontrollers' },
  'plugin-failing': { what: "A controller's Java plug-in fails.", see: 'runbooks.md#quoratepluginfailing' },
  'proposal-failed': {
    what: 'The test record of the health check was not committed in time.',
    see: 'runbooks.md#quoratecommitslow',
  },
  'states-differ': {
    what: 'Controllers have different metadata at the same offset.',
    see: 'runbooks.md#quoratestatesdiffer',
  },
  // Clients cannot read or write.
  'broker-sick': {
    what: 'A broker runs but does not work. The problems that it causes are listed only in JSON, with `causedBy`.',
    see: 'broker-failures.md#sick-brokers',
  },
  'listener-failing': {
    what: 'A new client cannot use an advertised listener.',
    see: 'runbooks.md#quoratelistenerfailing',
  },
  'offline-partitions': {
    what: 'Partitions have no leader, or a fenced one.',
    see: 'runbooks.md#quorateofflinepartitions',
  },
  'under-min-isr-partitions': {
    what: 'Partitions have fewer replicas in sync than `min.insync.replicas`.',
    see: 'runbooks.md#quorateunderminisrpartitions',
  },
  'restore-unchecked': {
    what: 'A restored topic has not passed its check, so it may lack messages or offsets.',
    see: 'deleted-topics.md#if-the-check-fails',
  },
  // The next failure does harm.
  'files-missing': {
    what: 'Files of a running controller were removed, or its volume is not mounted.',
    see: 'lost-records.md#files-were-removed',
  },
  'configs-differ': {
    what: 'A broker does not use the configs that are stored for it.',
    see: 'topic-settings.md#a-broker-ignores-its-configs',
  },
  'dead-copy': {
    what: 'A move between disks has left a copy with which Kafka cannot start.',
    see: 'health.md#what-an-unfinished-move-between-disks-leaves-behind',
  },
  'node-restarting': {
    what: 'A rolling restart has stopped a node. Stop no other one.',
    see: 'restart.md#the-turn-of-a-node',
  },
  'voter-silent': { what: 'A voter has not fetched for 2 s.', see: 'runbooks.md#quoratecontrollerdown' },
  'voter-behind': { what: 'A voter has not caught up for 5 s.', see: 'runbooks.md#quoratecontrollerbehind' },
  'no-spare-voter': {
    what: 'One more failure stops the quorum. A sole voter is not reported.',
    see: 'change-the-quorum.md#add-a-node',
  },
  'voter-unreachable': {
    what: 'A voter runs, but some nodes cannot open a new connection to it, or cannot authenticate there.',
    see: 'health.md#a-node-cannot-connect-to-a-voter',
  },
  'log-directory-failed': {
    what: 'A disk with replicas has failed.',
    see: 'offline-partitions.md#a-failed-log-directory',
  },
  'under-replicated-partitions': {
    what: 'Partitions have replicas that are out of sync.',
    see: 'runbooks.md#quorateunderreplicatedpartitions',
  },
  'broker-not-starting': {
    what: 'A node runs, but its broker fails to start, or keeps crashing.',
    see: 'kafka.md#a-broker-that-cannot-start',
  },
  'broker-starting': {
    what: 'A combined node runs, but its broker has not registered yet. Wait, or see its log.',
    see: null,
  },
  'broker-fenced': {
    what: 'A broker is fenced, so clients are not sent to it.',
    see: 'runbooks.md#quoratebrokersfenced',
  },
  // Others.
  'retention-paused': {
    what: 'A broker needs a restart, because a move between disks has left retention and compaction off for a partition.',
    see: 'health.md#what-an-unfinished-move-between-disks-leaves-behind',
  },
  'proposal-slow': {
    what: 'The test record of the health check took over 1 s to commit.',
    see: 'runbooks.md#quoratecommitslow',
  },
  'voters-share-address': {
    what: 'Two voters have the same address. Correct their `advertised.listeners`.',
    see: null,
  },
  'brokers-unknown': { what: 'The leader did not describe the brokers. Try again.', see: null },
  'listeners-unknown': { what: 'The leader did not describe the listeners. Try again.', see: null },
} satisfies Record<string, Described>;

export type HealthProblemCode = keyof typeof HEALTH_PROBLEMS;

/** 0 for the most harmful problem. */
export function rankOf(code: HealthProblemCode): number {
  return Object.keys(HEALTH_PROBLEMS).indexOf(code);
}
