/** What happens to the disks of one broker, as data. A history stays valid when any of its steps is removed. */
import { type Layout, stepText, type Topic, topicText } from '../history.ts';

/** The broker with several disks. Every topic has a replica on it. */
export const BROKER = 1;

/** The disk that the last move has taken replicas from, or one that it has copied them to. */
export type Side = 'source' | 'target';

export type DiskEvent =
  /**
   * Begins a slow job that takes replicas from a disk, after the last job has ended. `disk` counts among those that may
   * be removed.
   */
  | { readonly kind: 'move'; readonly by: 'empty-disk' | 'plan'; readonly disk: number }
  /** `finish` raises the throttle. Both wait for the end of the job. */
  | { readonly kind: 'finish' | 'cancel' }
  | { readonly kind: 'disk-dies' | 'disk-fills'; readonly side: Side }
  | { readonly kind: 'restart'; readonly who: 'broker' | 'active-controller'; readonly how: 'stop' | 'kill' }
  /** Deletes the topics that have their replica on the source, or only the first of them. */
  | { readonly kind: 'delete'; readonly which: 'one' | 'all' }
  /** Restores all deleted topics. */
  | { readonly kind: 'restore' };

export interface DiskStep {
  readonly day: number;
  readonly event: DiskEvent;
  /** The topic that an application creates after the event. Then all topics get messages. */
  readonly creates: string;
}

export interface DiskHistory {
  readonly seed: number;
  readonly release: string;
  readonly layout: Layout;
  /** false: the metadata is on the first of the broker's disks, as by default. That disk never dies or goes. */
  readonly hasMetadataDisk: boolean;
  /** The messages are older than the retention in the file. A longer one is stored, for each broker or for all. */
  readonly retentionFor: 'broker' | 'all';
  /** What the operator does about a dead disk. */
  readonly deadDisk: 'remove' | 'replace';
  /** false: with a dead disk, the operator leaves out `storage ok-to-remove`, and acts only if the node refuses. */
  readonly asksFirst: boolean;
  /** Those that no step creates exist from the start. */
  readonly topics: readonly Topic[];
  readonly steps: readonly DiskStep[];
}

export function isTiered({ configs }: Topic): boolean {
  return configs?.['remote.storage.enable'] === 'true';
}

export function diskHistoryText({ seed, release, layout, topics, steps, ...traits }: DiskHistory): string {
  const head = `seed ${seed}, Kafka ${release}, ${layout.name} controllers`;
  const facts = Object.entries(traits).map((trait) => trait.join('='));
  return [head, facts.join(' '), ...topics.map(topicText), ...steps.map(stepText)].join('\n  ');
}
