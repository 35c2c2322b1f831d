/** The metrics of the advertised listeners of all nodes. Only the active controller has them. */
import type { ListenerVerdict } from '../../schema/commands/listener-checks.ts';
import type { Series } from './exposition.ts';
import { gauge } from './scrape.ts';

export const LISTENER_METRICS = {
  quorate_listener_failing: gauge(
    '1 if new connections to an advertised listener fail, else 0, at the active controller; labels node_id, role and listener. Absent while it is unchecked.',
    ({ listeners }) =>
      listeners.flatMap(
        (one): Series => (one.state === 'UNCHECKED' ? [] : [[labelsOf(one), Number(one.state === 'FAILING')]]),
      ),
  ),
  quorate_listener_certificate_expiry_timestamp_seconds: gauge(
    'When the first certificate expires in the chain that an advertised listener presents to new connections; labels node_id, role, listener, and the subject of that certificate.',
    ({ listeners }) =>
      listeners.flatMap((listener): Series => {
        const first = listener.certificate?.authority ?? listener.certificate;
        return first === null
          ? []
          : [[{ ...labelsOf(listener), subject: first.subject }, first.expiryTimestampMs / 1000]];
      }),
  ),
};

function labelsOf({ nodeId, role, name }: ListenerVerdict): Readonly<Record<string, string>> {
  return { node_id: String(nodeId), role: role.toLowerCase(), listener: name };
}
