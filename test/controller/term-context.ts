/** The context of an active controller, for tests that call one of its parts directly. */
import { SeededRandom } from '../../src/base/random.ts';
import { BrokerClients } from '../../src/controller/brokers/broker-clients.ts';
import { CrashDetector } from '../../src/controller/brokers/crash-detector.ts';
import type { ControllerContext, LastingContext } from '../../src/controller/operations/context.ts';
import { OtherMovers } from '../../src/controller/operations/healing/other-movers.ts';
import { RecentDeletions } from '../../src/controller/operations/kept/recent-deletions.ts';
import { BusyTopics } from '../../src/controller/partitions/busy-topics.ts';
import { TokenHmacs } from '../../src/controller/security/token-hmacs.ts';
import { newContext } from '../../src/controller/term.ts';

type Given = Pick<LastingContext, 'state' | 'options'> & Partial<LastingContext>;

/** The controller has become active at `sinceMs`. It is the only one, and nobody asks the brokers for their files. */
export function termContext(given: Given, sinceMs = 0): ControllerContext {
  const { state, options } = given;
  const lasting: LastingContext = {
    random: new SeededRandom(1),
    crashes: new CrashDetector(options),
    busyTopics: new BusyTopics(state, options),
    brokerClients: new BrokerClients(state),
    deletions: new RecentDeletions(state),
    tokenHmacs: new TokenHmacs(),
    otherMovers: new OtherMovers(0),
    fileMinimums: null,
    fileDefaults: null,
    otherControllers: () => [],
    isController: () => false,
    ...given,
  };
  return newContext(lasting, sinceMs);
}
