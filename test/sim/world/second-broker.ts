/**
 * A second process with the id and the directories of a registered broker, as when a machine was cloned. It tries to
 * register once at each controller, and ends whatever the result is.
 */
import { randomUuid } from '../../../src/base/uuid.ts';
import { registerCommand } from '../../fixtures/records.ts';
import type { ClientOp } from '../scenario.ts';
import { Client } from './actor.ts';

export class SecondBroker extends Client {
  register({ brokerId, hasCleanMark }: Extract<ClientOp, { kind: 'secondBroker' }>): void {
    const { clusterId, controllers, counters, oracles, rpc } = this.world;
    const first = oracles.replay.state.brokers.get(brokerId);
    if (first === undefined) return;
    const { listeners, features, rack, logDirs, brokerEpoch } = first;
    const command = registerCommand({
      ...{ clusterId, brokerId, listeners, features, rack, logDirs },
      incarnationId: randomUuid(this.random),
      previousBrokerEpoch: hasCleanMark ? brokerEpoch : null,
    });
    for (const controller of controllers) {
      const connection = rpc.connect(this.process, controller, () => {});
      connection.call(command, (result) => {
        counters.add(`op.secondBroker.${result.kind === 'reply' ? 'registered' : result.failure.code}`);
        connection.close();
      });
    }
  }
}
