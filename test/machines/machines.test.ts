/** The parts of the machines that need no root. */
import { describe, expect, test } from 'vitest';
import { conflictOf, droppedPackets, type Failure } from './failure.ts';
import { nodeProperties } from './node-properties.ts';
import { missingRequirements } from './requirements.ts';
import { isAbandoned } from './site.ts';

describe('failures', () => {
  const hung: Failure = { kind: 'hung-disk', node: 1 };
  const blocked: Failure = { kind: 'blocked-port', node: 1, port: 9094 };

  test('drop packets to a blocked port, and in both directions for a cut link or a lost machine', () => {
    const cut: Failure = { kind: 'cut-link', node: 2, peer: 'clients' };
    expect(droppedPackets([blocked, hung, cut, { kind: 'lost-machine', node: 3 }])).toEqual([
      'ip daddr 198.18.0.1 tcp dport 9094',
      'ip saddr 198.18.0.2 ip daddr 198.18.0.100',
      'ip saddr 198.18.0.100 ip daddr 198.18.0.2',
      'ip saddr 198.18.0.3',
      'ip daddr 198.18.0.3',
    ]);
  });

  test('cannot overlap if the mend of one would end the other or block', () => {
    const frozen: Failure = { kind: 'frozen-jvm', node: 1 };
    expect(conflictOf({ ...frozen }, [frozen])).toBe('node 1 already has the failure frozen-jvm; mend it first');
    expect(conflictOf({ kind: 'full-disk', node: 1 }, [blocked, hung])).toContain('hung-disk');
  });

  test('overlap on different nodes, in different parts of one node, and in the switch', () => {
    const others: readonly Failure[] = [
      { ...hung, node: 2 },
      { kind: 'killed-jvm', node: 1 },
      { ...blocked, port: 1 },
    ];
    expect(others.map((failure) => conflictOf(failure, [hung, blocked]))).toEqual([null, null, null]);
  });
});

describe('a directory', () => {
  const name = 'quorate-machines-41-5000-aB3xyz';

  test('is abandoned when its owner has ended, even if another process now has that id', () => {
    expect([null, '7000', '5000'].map((time) => isAbandoned(name, () => time))).toEqual([true, true, false]);
  });

  test.for(['quorate-kafka-aB3xyz', 'quorate-machines', `old-${name}`, `${name}.copy`])(
    'called %s is left alone',
    (other) => {
      expect(isAbandoned(other, () => null)).toBe(false);
    },
  );
});

test('one line names all that the host lacks', () => {
  expect(missingRequirements(true, () => true)).toBeNull();
  expect(missingRequirements(false, () => true)).toBe('the machines need root');
  expect(missingRequirements(false, (program) => !['tc', 'nft', 'mkfs.ext4'].includes(program))).toBe(
    'the machines need root, and programs that are not on the PATH (Debian: iproute2, nftables, e2fsprogs)',
  );
});

test("a setting replaces the line with its key in a node's file", () => {
  const lines = nodeProperties(2, '/disk/data', ['min.insync.replicas=1', 'a=b=c']).split('\n');
  expect(lines.filter((line) => /^(min\.insync|a=|node\.id)/.test(line))).toEqual([
    'node.id=2',
    'min.insync.replicas=1',
    'a=b=c',
  ]);
});
