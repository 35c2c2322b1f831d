/** Says why a broker does not stop, if it has no controller on its node. Kafka itself only repeats its retries. */
import type { Log } from '../../../base/log.ts';
import type { Registration } from './broker-process-state.ts';

const INTERVAL_MS = 500;

interface StoppingBroker {
  registration(): Registration;
  /** Of its JVM; null: it has ended. */
  pid(): number | null;
}

/** Warns once, as soon as the broker lacks a controller. Resolves when `stopped` does. */
export async function explainWaitingStop(stopped: Promise<void>, broker: StoppingBroker, log: Log): Promise<void> {
  const timer = setInterval(() => {
    const pid = broker.pid();
    if (pid === null || broker.registration().kind !== 'unavailable') return;
    clearInterval(timer);
    const todo = `start the controllers, or run \`kill -9 ${pid}\`. After a kill, the broker checks its logs at its next start`;
    log('warn', 'kafka-broker-stop-waits', { todo });
  }, INTERVAL_MS);
  await stopped.finally(() => clearInterval(timer));
}
