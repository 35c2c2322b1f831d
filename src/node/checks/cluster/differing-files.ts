/** Finds settings that should be the same on all nodes, but are not. Secrets are not compared. */

import { firstNames } from '../../../base/text/sentences.ts';
import { outdatedRemarks } from '../../../client/health/outdated-remarks.ts';
import { KAFKA_SYNONYMS, SETTINGS } from '../../../config/settings.ts';
import type { NodeDescription } from '../../../schema/node-description.ts';
import { type Finding, warning } from '../doctor-finding.ts';
import { type BrokerConfigs, type ClusterFacts, groupedBy, hasYaml, listed, valueIn } from './cluster-facts.ts';

const MAX_VALUES = 3;
/** Identities, addresses and paths. `quorate server` writes `controller.quorum.*` for each broker. */
const OF_ONE_BROKER =
  /^(node\.id|broker\.(id|rack)|process\.roles|controller\.quorum\..*)$|(listeners|\.dirs?|\.location|\.path)$/;
const OF_ONE_CONTROLLER = ['backup.dir', 'log.level'];
const SECURITY_KEYS: ReadonlyMap<string, string> = new Map([
  ['security.superUsers', 'super.users'],
  ['security.authorizer', 'authorizer.class.name'],
  ['security.allowEveryoneIfNoAclFound', 'allow.everyone.if.no.acl.found'],
]);

type NodeValues = readonly { readonly nodeId: number; readonly value: string | null }[];

export function* differingFiles({
  nodes,
  brokers,
  brokerConfigs,
  health: { proposal, quorum },
}: ClusterFacts): Iterable<Finding> {
  // All other findings are about what the nodes run with. Their files may have changed since.
  const outdated = proposal !== null && 'counts' in proposal ? proposal.counts.outdatedNodes : undefined;
  const voterIds = typeof quorum === 'string' ? [] : quorum.voters.map(({ id }) => id);
  for (const remark of outdatedRemarks(outdated ?? [], voterIds, brokers)) yield warning('files', remark);
  const releases = difference([
    ...nodes.map(({ nodeId, release }) => ({ nodeId, value: release })),
    ...brokers.flatMap(({ brokerId, setup }) =>
      setup === undefined ? [] : { nodeId: brokerId, value: setup.release },
    ),
  ]);
  if (releases !== null) yield warning('releases', `Quorate is ${releases}; finish the upgrade`);
  // The broker and the controller of a node may read the same key.
  const reported = new Set<string>();
  for (const [key, values] of [...brokerValues(brokerConfigs), ...controllerValues(nodes)]) {
    const text = difference(values);
    if (text === null || reported.has(key)) continue;
    reported.add(key);
    yield warning('files', `${key} is ${text}; write one value into all files, and run quorate cluster restart`);
  }
}

/** Only keys that some file has: defaults differ between releases, and throttles between brokers. */
function* brokerValues(brokers: readonly BrokerConfigs[]): Iterable<readonly [string, NodeValues]> {
  const written = brokers.flatMap(({ configs }) => configs.filter(({ source }) => source === 'STATIC_BROKER_CONFIG'));
  for (const key of new Set(written.map(({ name }) => name))) {
    if (OF_ONE_BROKER.test(key)) continue;
    yield [key, brokers.map(({ nodeId, configs }) => ({ nodeId, value: valueIn(configs, key) }))];
  }
}

function* controllerValues(nodes: readonly NodeDescription[]): Iterable<readonly [string, NodeValues]> {
  for (const path of new Set(nodes.flatMap(({ settings }) => settings.map(({ name }) => name)))) {
    const key = keyOf(path);
    if (key !== null)
      yield [
        nodes.every(hasYaml) ? path : key,
        nodes.map(({ nodeId, settings }) => ({ nodeId, value: valueIn(settings, path) })),
      ];
  }
}

/** The key in server.properties; null: each controller may have its own value. */
function keyOf(path: string): string | null {
  if (OF_ONE_CONTROLLER.includes(path)) return null;
  if (!Object.keys(SETTINGS).some((section) => path.startsWith(`${section}.`))) return SECURITY_KEYS.get(path) ?? null;
  for (const [key, { section, name, setting }] of KAFKA_SYNONYMS)
    if (path === `${section}.${name}` && (setting.kafka?.factor ?? 1) === 1) return key;
  return `quorate.${path}`;
}

/** null: all values are the same, apart from the order in a list. */
function difference(values: NodeValues): string | null {
  const groups = groupedBy(values, ({ value }) =>
    (value ?? '')
      .split(/\s*[,[\]]\s*/)
      .sort()
      .join(),
  );
  const texts = groups.map((group) => {
    const ids = group.map(({ nodeId }) => nodeId);
    return `${group[0].value || 'not set'} (${listed('node', ids)})`;
  });
  return groups.length < 2 ? null : firstNames(texts, MAX_VALUES);
}
