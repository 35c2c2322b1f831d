/** Whether a change of configs lowers a limit for deleted topics. The nodes then remove those that exceed it. */
import { KEEP_DELETED_TOPICS, keepMsOf, MAX_KEPT_TOPICS, maxKeptTopicsOf } from '../../base/settings/kept-topics.ts';
import { timeSpanText } from '../../base/text/amount-text.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ConfigWrite } from './retention-changes.ts';

/** The write must have its old value. null: nothing is lost. */
export function keepingLoss({ resourceType, resourceName, name, before, value }: ConfigWrite): string | null {
  if (resourceType !== 'BROKER' || resourceName !== DEFAULT_BROKER_RESOURCE) return null;
  if (name === KEEP_DELETED_TOPICS) return shorterTime(keepMsOf(before), keepMsOf(value));
  if (name === MAX_KEPT_TOPICS) return smallerNumber(maxKeptTopicsOf(before), maxKeptTopicsOf(value));
  return null;
}

function shorterTime(beforeMs: number, afterMs: number): string | null {
  if (afterMs >= beforeMs) return null;
  if (afterMs === 0) return 'deleted topics will not be kept, and those that are kept now cannot be restored any more';
  const times = `${timeSpanText(afterMs)} instead of ${timeSpanText(beforeMs)}`;
  return `deleted topics will be kept for ${times}. Older ones cannot be restored any more`;
}

function smallerNumber(before: number, after: number): string | null {
  if (after >= before) return null;
  return `number of deleted topics that are kept: ${before} to ${after}. Older ones cannot be restored any more`;
}
