/**
 * Asks Kafka's brokers for what restores, `ok-to-stop`, healing and move jobs depend on. Each query has its own
 * connections, with the login of its caller.
 */

import { BrokerConnections } from './broker-connections.ts';
import { withAdvice } from './broker-errors.ts';
import type { BrokerLogin } from './broker-login.ts';
import { configs } from './config-reader.ts';
import { configTrial } from './config-trial.ts';
import { deadCopies } from './dead-copies.ts';
import { orderDirectories } from './directory-orders.ts';
import { commitOffsets, groupObstacles } from './group-offsets.ts';
import { hostedReplicas, logEnds } from './replica-reader.ts';
import { RunningQueries } from './running-queries.ts';
import { servedLogs } from './served-logs.ts';
import { diskReports, disks, diskTotals, partialReport, replicaSizes } from './size-reader.ts';

const READERS = {
  configs,
  configTrial,
  logEnds,
  hostedReplicas,
  replicaSizes,
  disks,
  diskReports,
  partialReport,
  diskTotals,
  deadCopies,
  orderDirectories,
  groupObstacles,
  commitOffsets,
  servedLogs,
};

export type BrokerQuery = keyof typeof READERS;
export type QueryArguments<K extends BrokerQuery> = Parameters<(typeof READERS)[K]>[1];
export type QueryResult<K extends BrokerQuery> = Awaited<ReturnType<(typeof READERS)[K]>>;
type Readers = {
  readonly [K in BrokerQuery]: (brokers: BrokerConnections, args: QueryArguments<K>) => Promise<QueryResult<K>>;
};

export class BrokerQueries {
  readonly #readers: Readers = READERS;
  readonly #running = new RunningQueries();

  /** `stopped`: settles when the controller stops. The queries in progress then end. */
  constructor(stopped?: Promise<unknown>) {
    void stopped?.finally(() => this.#running.failAll('the controller is stopping'));
  }

  /**
   * Rejects with errors of the brokers, by Kafka's name if Quorate has it too, and with BROKER_NOT_AVAILABLE,
   * REQUEST_TIMED_OUT, OVERLOADED or UNREACHABLE.
   */
  async ask<K extends BrokerQuery>(login: BrokerLogin, query: K, args: QueryArguments<K>): Promise<QueryResult<K>> {
    const connections = new BrokerConnections(login);
    try {
      return await this.#running.run(() => this.#readers[query](connections, args));
    } catch (thrown) {
      throw withAdvice(thrown, login.advice);
    } finally {
      connections.close();
    }
  }
}
