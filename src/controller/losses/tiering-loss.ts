/** Whether a change of configs turns off a topic's tiered storage. The brokers then delete its remote segments. */
import { isTrue } from '../../base/settings/config-values.ts';
import { TIERED } from '../../schema/loss-text.ts';
import type { ConfigWrite } from './retention-changes.ts';

/** The write must have its old value. */
export function endsTiering({ resourceType, name, before, value }: ConfigWrite): boolean {
  return resourceType === 'TOPIC' && name === TIERED && isTrue(before) && !isTrue(value);
}

export function tieringLoss(topic: string): string {
  return `tiered storage of ${topic}: on to off. The messages that are only there will be deleted`;
}
