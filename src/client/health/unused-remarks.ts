/** Says what a cluster could have, but does not use: features of Kafka, and `quorate server` on its brokers. Pure. */
import { firstNames } from '../../base/text/sentences.ts';
import { metadataVersionName } from '../../metadata/metadata-versions.ts';
import type { BrokerDescription, CheckHealthReply } from '../../schema/commands/commands.ts';

const MAX_NAMED = 20;

/** It advises no upgrade while a broker is away or sick, because that broker needs the operator first. */
export function featureRemarks(
  { unusedFeatures }: CheckHealthReply,
  brokers: readonly BrokerDescription[],
): readonly string[] {
  if (unusedFeatures === undefined || brokers.some(({ fenced, sickness }) => fenced || sickness)) return [];
  const release = metadataVersionName(unusedFeatures.metadataVersion);
  const what = `all brokers support higher levels of ${unusedFeatures.names.join(', ')}`;
  return [
    `${what}; when no older broker will return, try: quorate features upgrade --release-version ${release} --dry-run`,
  ];
}

/** A broker that is sick or stops has another reason why its node does not report. */
export function unsupervisedRemarks(
  { unsupervisedBrokerIds = [] }: CheckHealthReply,
  brokers: readonly BrokerDescription[],
): readonly string[] {
  const unsupervised = new Set(unsupervisedBrokerIds);
  const ids = brokers
    .filter(
      ({ brokerId, sickness, inControlledShutdown }) =>
        unsupervised.has(brokerId) && !sickness && !inControlledShutdown,
    )
    .map(({ brokerId }) => String(brokerId));
  if (ids.length === 0) return [];
  const what = `no quorate server reports for ${ids.length === 1 ? 'broker' : 'brokers'} ${firstNames(ids, MAX_NAMED)}`;
  const effect = 'if such a broker hangs, clients wait about as long as on Kafka, and it keeps no deleted topics';
  return [`${what}: ${effect}; see docs/migrate.md#put-the-brokers-under-quorate-server`];
}
