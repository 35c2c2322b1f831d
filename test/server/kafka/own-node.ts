/** What a test controller reports about itself. */
import type { OwnNode } from '../../../src/server/kafka/own-node.ts';

export function ownNode(takesAcls = true): OwnNode {
  let level = 'info';
  return {
    configs: [
      { name: 'node.id', value: '1', isDefault: false },
      { name: 'num.partitions', value: '3', isDefault: false },
      { name: 'broker.session.timeout.ms', value: '9000', isDefault: true },
    ],
    takesAcls,
    logLevels: ['debug', 'info', 'warn', 'error'],
    logLevel: () => level,
    setLogLevel: (wanted) => {
      level = wanted ?? 'info';
    },
  };
}
