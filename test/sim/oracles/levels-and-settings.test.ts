/** Feature levels and settings: the smallest history that breaks each law, and a valid one. */

import { beforeEach, describe, test } from 'vitest';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { FeatureUpgradeType } from '../../../src/schema/commands/features.ts';
import { CommittedLog, question, replied, uuid } from './committed-log.ts';
import { FeatureLevels } from './feature-laws.ts';
import { breaks } from './fixture.ts';
import { Settled } from './settings-laws.ts';

describe('feature levels', () => {
  let log: CommittedLog;
  let law: FeatureLevels;
  beforeEach(() => {
    law = new FeatureLevels({ now: () => log.nowMs, mostStaleMs: 0 });
    log = new CommittedLog(law);
    log.commit(level(29));
  });

  const level = (to: number): MetadataRecord => ({ kind: 'FeatureLevel', name: 'metadata.version', level: to });
  const ask = (maxVersionLevel: number, upgradeType: FeatureUpgradeType): void => {
    const updates = [{ feature: 'metadata.version', maxVersionLevel, upgradeType }];
    law.asked(question({ kind: 'UpdateFeatures', updates, validateOnly: false }));
  };

  test('M19: a level that nobody has asked for, or in the other direction: fires', () => {
    breaks('M19', () => log.commit(level(30)));
    ask(31, 'SAFE_DOWNGRADE');
    breaks('M19', () => log.commit(level(31)));
    ask(33, 'UPGRADE');
    log.commit(level(33));
  });

  test('M19: a safe downgrade that loses metadata: fires; an unsafe one, or one that loses nothing: silent', () => {
    ask(28, 'SAFE_DOWNGRADE');
    log.commit(level(28));
    ask(22, 'SAFE_DOWNGRADE');
    breaks('M19', () => log.commit(level(22)));
    ask(21, 'UNSAFE_DOWNGRADE');
    log.commit(level(21));
  });

  test('M19: an ACL for a range of addresses below the level that has them: fires', () => {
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

  test('M19: described at another level than it is: fires', () => {
    const describes = (is: number): void => {
      const features = [{ name: 'metadata.version', minVersion: 17, maxVersion: 33, level: is }];
      const reply = { kind: 'DescribeFeatures', features, endOffset: 1 } as const;
      law.answered(replied({ kind: 'DescribeFeatures' }, reply));
    };
    describes(29);
    breaks('M19', () => describes(30));
  });
});

describe('settings', () => {
  let log: CommittedLog;
  let law: Settled;
  beforeEach(() => {
    law = new Settled({ now: () => log.nowMs });
    log = new CommittedLog(law);
  });

  const set = (value: string | null, resourceName = 'g'): MetadataRecord => {
    return { kind: 'Config', resourceType: 'GROUP', resourceName, name: 'consumer.session.timeout.ms', value };
  };

  test('M16: a value that makes no sense, of nobody, or of a broker that is not there: fires', () => {
    log.commit(set('45000'));
    breaks('M16', () => log.commit(set('0')));
    breaks('M16', () => log.commit(set('45000', '')));
    const ofBroker = { ...set('2', '7'), resourceType: 'BROKER', name: 'min.insync.replicas' } as MetadataRecord;
    breaks('M16', () => log.commit(ofBroker));
  });

  test('M16: said to be set, and is not: fires', () => {
    const resource = { resourceType: 'GROUP', resourceName: 'g' } as const;
    const said = (value: string): void => {
      const configs = [{ name: 'consumer.session.timeout.ms', operation: 'SET', value }] as const;
      const command: Command = {
        kind: 'IncrementalAlterConfigs',
        resources: [{ ...resource, configs }],
        validateOnly: false,
      };
      const reply = { kind: 'IncrementalAlterConfigs', resources: [{ ...resource, failure: null }] } as const;
      law.answered(replied(command, reply));
    };
    log.commit(set('45000'));
    said('45000');
    breaks('M16', () => said('50000'));
  });
});
