/** Failures of zones and of the links between them. They work in each layout; a combined node is a zone of its own. */
import type { Failure } from '../failure.ts';
import { cuts, cutZoneLink, isolateZone, loseZone } from '../zone-failures.ts';
import { type Case, LESS_PERCENT, SHORT_TIMEOUTS, type Target, variants } from './cases.ts';

/** Longer than a session and the search for a new controller, so that Kafka's controllers act too. */
const LASTING = { lengthMs: 20_000, endsEarly: true, role: 'follower', slower: 2 } as const;
const WITH_ACTIVE = 'with the active controller in it';

function isolation({ node, layout }: Target): readonly Failure[] {
  return isolateZone(node, layout);
}

const ZONE_LINK: Case = {
  ...LASTING,
  name: 'zone-link',
  title: 'the link between two zones is cut',
  failures: ({ node, peer, layout }) => cutZoneLink(node, peer, layout),
  // The return has no goal: it waits for TCP's next retry. The verdict still compares it with Kafka's.
  earlyGoals: { waitMs: 7_000 },
};

const OF_ZONES: readonly Case[] = [
  {
    ...LASTING,
    name: 'zone-cut-off',
    title: 'a zone is cut off, and clients still reach it',
    failures: isolation,
    earlyGoals: { waitMs: 9_000 },
    lateGoals: { waitPercent: 60, lostAcks1Percent: LESS_PERCENT },
  },
  {
    ...LASTING,
    ...SHORT_TIMEOUTS,
    name: 'zone-lost',
    title: 'a zone is lost, and clients have short timeouts',
    failures: ({ node, layout }) => loseZone(node, layout),
    earlyGoals: { wholeWaitMs: 9_000 },
  },
];

export const ZONE_CASES: readonly Case[] = [
  {
    ...LASTING,
    name: 'controller-link',
    title: 'one broker cannot reach the active controller',
    role: 'active',
    // On Kafka, applications notice nothing until the broker's session ends.
    endsEarly: false,
    failures: ({ peer, voter }) => cuts([peer], [voter]),
    goals: { waitMs: 2_000, lostAcks1Percent: 100 / 3 },
  },
  {
    name: 'zone-blip',
    title: 'a zone is cut off for 2 s',
    lengthMs: 2_000,
    slower: LASTING.slower,
    failures: isolation,
    goals: { fencings: 0, lost: 0 },
  },
  ZONE_LINK,
  ...variants([ZONE_LINK], 'tuned', 'and clients have short timeouts', SHORT_TIMEOUTS),
  // The sessions of the brokers beyond the cut must end first.
  ...variants([ZONE_LINK], 'active', WITH_ACTIVE, { role: 'active', earlyGoals: { waitMs: 12_000 } }),
  ...OF_ZONES,
  ...variants(OF_ZONES, 'active', WITH_ACTIVE, { role: 'active' }),
];
