/** Feature levels and settings: the smallest history that breaks each invariant, and a valid one. */

import { beforeEach, describe, test } from 'vitest';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { FeatureUpgradeType } from '../../../src/schema/commands/features.ts';
import { CommittedLog, receivedCommand, replied, uuid } from './committed-log.ts';
import { Settled } from './config-invariants.ts';
import { FeatureLevels } from './feature-invariants.ts';
import { breaks } from './fixture.ts';

describe('feature levels', () => {
  let log: CommittedLog;
  let oracle: FeatureLevels;
  beforeEach(() => {
    oracle = new FeatureLevels({ now: () => log.nowMs, maxStalenessMs: 0 });
    log = new CommittedLog(oracle);
    log.commit(level(29));
  });

  const level = (to: number): MetadataRecord => ({ kind: 'FeatureLevel', name: 'metadata.version', level: to });
  const ask = (maxVersionLevel: number, upgradeType: FeatureUpgradeType): void => {
    const updates = [{ feature: 'metadata.version', maxVersionLevel, upgradeType }];
    oracle.asked(receivedCommand({ kind: 'UpdateFeatures', updates, validateOnly: false }));
  };

  test('reports a feature level change that was not requested or goes the wrong way (M19)', () => {
    breaks('M19', () => log.commit(level(30)));
    ask(31, 'SAFE_DOWNGRADE');
    breaks('M19', () => log.commit(level(31)));
    ask(33, 'UPGRADE');
    log.commit(level(33));
  });

  test('reports a safe downgrade that loses metadata (M19)', () => {
    ask(28, 'SAFE_DOWNGRADE');
    log.commit(level(28));
    ask(22, 'SAFE_DOWNGRADE');
    breaks('M19', () => log.commit(level(22)));
    ask(21, 'UNSAFE_DOWNGRADE');
    log.commit(level(21));
  });

  test('reports an ACL for an address range at a level that does not support it (M19)', () => {
    const range: MetadataRecord = {
      kind: 'AccessControlEntry',
      id: uuid(),
      resourceType: 'TOPIC',
      resourceName: 't',
      patternType: 'LITERAL',
      principal: 'User:alice',
      host: '10.0.0.0/8',
      operation: 'READ',
      permissionType: 'DENY',
    };
    breaks('M19', () => log.commit(range));
  });

  test('reports a response that shows the wrong feature level (M19)', () => {
    const describes = (is: number): void => {
      const features = [{ name: 'metadata.version', minVersion: 17, maxVersion: 33, level: is }];
      const reply = { kind: 'DescribeFeatures', features, endOffset: 1 } as const;
      oracle.completed(replied({ kind: 'DescribeFeatures' }, reply));
    };
    describes(29);
    breaks('M19', () => describes(30));
  });
});

describe('configs', () => {
  let log: CommittedLog;
  let oracle: Settled;
  beforeEach(() => {
    oracle = new Settled({ now: () => log.nowMs });
    log = new CommittedLog(oracle);
  });

  const set = (value: string | null, resourceName = 'g'): MetadataRecord => {
    return { kind: 'Config', resourceType: 'GROUP', resourceName, name: 'consumer.session.timeout.ms', value };
  };

  test('reports a config with an invalid value, no resource, or an unknown broker (M16)', () => {
    log.commit(set('45000'));
    breaks('M16', () => log.commit(set('0')));
    breaks('M16', () => log.commit(set('45000', '')));
    const ofBroker = { ...set('2', '7'), resourceType: 'BROKER', name: 'min.insync.replicas' } as MetadataRecord;
    breaks('M16', () => log.commit(ofBroker));
  });

  test('reports a config change that is acknowledged but not applied (M16)', () => {
    const resource = { resourceType: 'GROUP', resourceName: 'g' } as const;
    const said = (value: string): void => {
      const configs = [{ name: 'consumer.session.timeout.ms', operation: 'SET', value }] as const;
      const command: Command = {
        kind: 'IncrementalAlterConfigs',
        resources: [{ ...resource, configs }],
        validateOnly: false,
      };
      const reply = { kind: 'IncrementalAlterConfigs', resources: [{ ...resource, failure: null }] } as const;
      oracle.completed(replied(command, reply));
    };
    log.commit(set('45000'));
    said('45000');
    breaks('M16', () => said('50000'));
  });
});
