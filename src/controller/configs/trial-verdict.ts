/**
 * Decides which of Kafka's brokers must try a change of their configs, and what their results mean. A broker that
 * cannot apply one stored config applies no later change either, not even a longer retention.
 *
 * Invariants:
 * 1. A change that any broker rejects is not stored.
 * 2. A broker that cannot be asked prevents no change. The change may be what it needs to start.
 * 3. The client learns which brokers have not tried a change that is stored.
 * 4. No message shows a secret.
 */
import { failure } from '../../base/error.ts';
import { HIDDEN } from '../../base/secret-configs.ts';
import { hiddenParts } from '../../base/settings/shown-value.ts';
import { firstNames } from '../../base/text/sentences.ts';
import { type BrokerRegistration, brokerKindOf } from '../../metadata/brokers.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { StateView } from '../../metadata/state-view.ts';
import type { AlteredResource, ConfigEntry, ConfigOperation, ConfigResource } from '../../schema/commands/commands.ts';
import { isOwnConfig } from './own-configs.ts';

const MAX_NAMED_BROKERS = 10;
/** Replacing a shorter value would garble the message. */
const MIN_SECRET_LENGTH = 4;

type State = Pick<StateView, 'brokers' | 'configs'>;

/** Configs without an operation replace all others. */
export interface ResourceChange extends ConfigResource {
  readonly configs: readonly (ConfigEntry & { readonly operation?: ConfigOperation })[];
}

export type TrialResult = { readonly brokerId: number } & (
  | { readonly kind: 'accepted' }
  | { readonly kind: 'rejected'; readonly reason: string }
  /** `isPermanent`: the controller has no login for this broker, or the login lacks a right. */
  | { readonly kind: 'untried'; readonly reason: string; readonly isPermanent: boolean }
);

/** The brokers that the change concerns. Each has its own file, so one cannot speak for the others. */
export function brokersToTry({ brokers }: State, change: ResourceChange): readonly BrokerRegistration[] {
  const { resourceType, resourceName, configs } = change;
  const isOwn = configs.length > 0 && configs.every(({ name, operation }) => operation && isOwnConfig(name));
  if (resourceType !== 'BROKER' || isOwn) return [];
  const isForAll = resourceName === DEFAULT_BROKER_RESOURCE;
  return brokers
    .all()
    .filter((broker) => brokerKindOf(broker) === 'kafka' && (isForAll || broker.brokerId === Number(resourceName)));
}

/** `results`: one for each broker of {@link brokersToTry}. */
export function trialVerdict(state: State, change: ResourceChange, results: readonly TrialResult[]): AlteredResource {
  const resource = { resourceType: change.resourceType, resourceName: change.resourceName };
  const rejected = results.filter((result) => result.kind === 'rejected');
  const [first] = rejected;
  if (first !== undefined) {
    const ids = rejected.filter(({ reason }) => reason === first.reason).map(({ brokerId }) => brokerId);
    const what = `${brokersText(ids)} cannot apply the change: ${withoutSecrets(state, change, first)}`;
    const ways = [
      'Correct the value, or delete a stored config that is the cause.',
      'A value that a running broker cannot take belongs in its server.properties, and needs a restart',
    ];
    return { ...resource, failure: failure('INVALID_CONFIG', `${what.replace(/\.$/, '')}. ${ways.join(' ')}`) };
  }
  const untried = results.filter((result) => result.kind === 'untried');
  const [example] = untried;
  if (example === undefined) return { ...resource, failure: null };
  const who = brokersText(untried.map(({ brokerId }) => brokerId));
  const why = untried.length === 1 ? example.reason : `broker ${example.brokerId}: ${example.reason}`;
  const what = `${who} could not be asked to try the change (${why})`;
  const lacksLogin = untried.some(({ isPermanent }) => isPermanent);
  const advice = lacksLogin
    ? 'give the controllers credentials for the brokers (docs/security.md, "How the brokers are asked"), or use kafka-configs'
    : 'quorate cluster health reports a broker that does not apply it';
  return { ...resource, failure: null, warning: `${what}; ${advice}` };
}

function brokersText(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${firstNames(ids.map(String), MAX_NAMED_BROKERS)}`;
}

/** Invariant 4. */
function withoutSecrets(
  { configs }: State,
  change: ResourceChange,
  { brokerId, reason }: { readonly brokerId: number; readonly reason: string },
): string {
  const stored = [DEFAULT_BROKER_RESOURCE, String(brokerId)].flatMap((name) => [...configs.configsOf('BROKER', name)]);
  return [...change.configs.map(({ name, value }) => [name, value ?? ''] as const), ...stored]
    .flatMap(([name, value]) => hiddenParts(name, value.trim()))
    .filter((secret) => secret.length >= MIN_SECRET_LENGTH)
    .sort((a, b) => b.length - a.length)
    .reduce((text, secret) => text.replaceAll(secret, HIDDEN), reason);
}
