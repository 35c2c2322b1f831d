/** The failures that the drawn cases share. They end no process, so each can be a hiccup, or last. */
import { cuts, cutZoneLink, isolateZone } from '../zone-failures.ts';
import { type Case, frozenJvm } from './cases.ts';

export type Event = Pick<Case, 'title' | 'failures' | 'role'>;

/** Their order decides what a number draws. */
export const INTERRUPTIONS: readonly Event[] = [
  { title: 'a JVM is frozen', failures: frozenJvm },
  { title: 'a file system is frozen', failures: ({ node }) => [{ kind: 'hung-disk', node }] },
  { title: 'the link between two brokers is cut', failures: ({ node, peer }) => cuts([node], [peer]) },
  {
    title: 'the peer cannot reach the active controller',
    role: 'active',
    failures: ({ peer, voter }) => cuts([peer], [voter]),
  },
  { title: 'the link between two zones is cut', failures: ({ node, peer, layout }) => cutZoneLink(node, peer, layout) },
  { title: 'a zone is cut off', failures: ({ node, layout }) => isolateZone(node, layout) },
];
