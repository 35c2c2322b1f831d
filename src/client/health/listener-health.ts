/** The part of a cluster's health that is about listeners and the certificates that they serve. Pure. */

import { firstNames } from '../../base/text/sentences.ts';
import { timeText } from '../../base/text/time-text.ts';
import { AUTHORITY_ADVICE, EXPIRY_NOTICE_MS } from '../../base/tls/certificate-expiry.ts';
import type { ListenerVerdict } from '../../schema/commands/listener-checks.ts';
import { listenerText } from '../../schema/listener-text.ts';

const MAX_NAMED = 5;

interface Dated {
  readonly expiryTimestampMs: number;
}

/** A text: why the leader has not described them. undefined: its release checks none, or it was not asked. */
export type FoundListeners = readonly ListenerVerdict[] | string | undefined;

export function knownListeners(found: FoundListeners): readonly ListenerVerdict[] {
  return typeof found === 'object' ? found : [];
}

/** For example "8 working, 1 unchecked". */
export function listenerCounts(listeners: readonly ListenerVerdict[]): string {
  return (['WORKING', 'FAILING', 'PENDING', 'PAUSED', 'UNCHECKED'] as const)
    .map((state) => [listeners.filter((one) => one.state === state).length, state.toLowerCase()] as const)
    .flatMap(([count, word]) => (count === 0 ? [] : [`${count} ${word}`]))
    .join(', ');
}

/** The listeners about which health promises nothing. */
export function uncheckedRemarks(listeners: readonly ListenerVerdict[]): readonly string[] {
  return [
    ...remarksBy(listeners, ({ state, address, detail }) =>
      state === 'UNCHECKED' ? `is unchecked at ${address}: ${detail}` : null,
    ),
    ...remarksBy(listeners, ({ state, address, detail, hasWorked }) =>
      state === 'PENDING' && hasWorked ? `is being checked at ${address}: ${detail}` : null,
    ),
  ];
}

export function certificateRemarks(listeners: readonly ListenerVerdict[], wallMs: number): readonly string[] {
  const isNear = ({ expiryTimestampMs }: Dated): boolean => expiryTimestampMs - wallMs < EXPIRY_NOTICE_MS;
  const ends = ({ expiryTimestampMs }: Dated): string =>
    `${expiryTimestampMs < wallMs ? 'has expired' : 'expires'} at ${timeText(expiryTimestampMs)}`;
  return [
    ...remarksBy(listeners, ({ certificate }) => {
      const authority = certificate?.authority ?? null;
      if (authority === null || !isNear(authority)) return null;
      return `serves a certificate whose CA ${authority.subject} ${ends(authority)}; ${AUTHORITY_ADVICE}`;
    }),
    ...remarksBy(listeners, ({ state, certificate }) => {
      if (state === 'FAILING' || certificate === null || !isNear(certificate)) return null;
      return `serves a certificate that ${ends(certificate)}; run quorate certs renew`;
    }),
  ];
}

/** Flaws that the listeners have always had, so that their clients may be set up for them. */
export function flawRemarks(listeners: readonly ListenerVerdict[]): readonly string[] {
  return remarksBy(listeners, ({ state, detail }) =>
    state === 'WORKING' && detail !== null ? `responds, but ${detail}` : null,
  );
}

/** One remark for each name, however many nodes there are. `describe` returns null for a listener that needs none. */
function remarksBy(
  listeners: readonly ListenerVerdict[],
  describe: (one: ListenerVerdict) => string | null,
): readonly string[] {
  const byName = new Map<string, { readonly text: string; readonly others: string[] }>();
  for (const listener of listeners) {
    const predicate = describe(listener);
    if (predicate === null) continue;
    const first = byName.get(listener.name);
    if (first === undefined) byName.set(listener.name, { text: `${listenerText(listener)} ${predicate}`, others: [] });
    else first.others.push(String(listener.nodeId));
  }
  return [...byName.values()].map(({ text, others }) =>
    others.length === 0
      ? text
      : `${text} (also on ${others.length === 1 ? 'node' : 'nodes'} ${firstNames(others, MAX_NAMED)})`,
  );
}
