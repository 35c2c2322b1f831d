/** The config of the cluster that turns off the controller's refusals of requests that would take the cluster down. */
export const ACCEPTED_RISKS = 'quorate.accepted.risks';

/** Each stands for one refusal. */
export const RISKS = ['internal-partitions', 'lock-out', 'open-files'] as const;

export type Risk = (typeof RISKS)[number];
