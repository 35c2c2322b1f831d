/** Tells from a response to ApiVersions which program runs at the address of a controller. */
import type { ResponseBody } from './wire/apis.ts';
import { ControllerRegistration } from './wire/messages/controller-registration.ts';

/** What runs at the address of a controller: Kafka, a stand-in for Kafka's controller, or Quorate's controller. */
export type PeerProgram = 'kafka' | 'standIn' | 'quorate';

/** A stand-in lists this among its supported features, also while it converts its log. */
export const STAND_IN_FEATURE = { name: 'quorate.stand.in', minVersion: 1, maxVersion: 1 } as const;

/** A stand-in lists this too, while something keeps it from taking over. */
export const BLOCKED_FEATURE = { name: 'quorate.stand.in.blocked', minVersion: 1, maxVersion: 1 } as const;

/** `versions`: a response of version 3 or later, because earlier ones have no features. */
export function programOf(versions: Pick<ResponseBody<'ApiVersions'>, 'apiKeys' | 'supportedFeatures'>): PeerProgram {
  if (versions.supportedFeatures.some(({ name }) => name === STAND_IN_FEATURE.name)) return 'standIn';
  return versions.apiKeys.some(({ apiKey }) => apiKey === ControllerRegistration.key) ? 'kafka' : 'quorate';
}
