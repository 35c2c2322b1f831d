/** The config of the cluster that turns off the controller's refusals of requests that would take the cluster down. */
export const ACCEPTED_RISKS = 'quorate.accepted.risks';

/** Each stands for one refusal. */
export const RISKS = ['internal-partitions', 'lock-out', 'open-files'] as const;

export type Risk = (typeof RISKS)[number];

/**
 * The key of a node's own file that lets it start although something would be lost. It is no config of the cluster,
 * because a node must start while no controller responds. Each item names one loss, and so accepts no later one.
 */
export const ACCEPTED_LOSSES = 'quorate.accepted.losses';
