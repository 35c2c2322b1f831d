/** The metrics of the advertised listeners of all nodes. Only the active controller has them. */
import type { ListenerVerdict } from '../../schema/commands/listener-checks.ts';
import type { Series } from './exposition.ts';
import { gauge, type Scrape } from './scrape.ts';

export const LISTENER_METRICS = {
  quorate_listener_failing: gauge(
    '1 if new connections to an advertised listener fail, else 0, at the active controller; labels node_id, role and listener. Absent while it is unchecked.',
    ofListeners(({ state }) => (state === 'UNCHECKED' ? null : Number(state === 'FAILING'))),
  ),
  quorate_listener_certificate_expiry_timestamp_seconds: gauge(
    'When the certificate expires that new connections get there; labels node_id, role and listener.',
    ofListeners(({ certificate }) => certificate && certificate.expiryTimestampMs / 1000),
  ),
};

function ofListeners(read: (listener: ListenerVerdict) => number | null): (scrape: Scrape) => Series {
  return ({ listeners }) =>
    listeners.flatMap((listener): Series => {
      const value = read(listener);
      const labels = { node_id: String(listener.nodeId), role: listener.role.toLowerCase(), listener: listener.name };
      return value === null ? [] : [[labels, value]];
    });
}
