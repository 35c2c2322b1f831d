/** The fields of a broker's listener, for the commands that have one. */
import type { BrokerListener } from '../../metadata/records.ts';
import { enumOf, port, string } from '../fields.ts';
import { message } from '../message.ts';

/** How clients connect to a broker's listener. Quorate only passes it on. */
export const securityProtocol = enumOf(
  { PLAINTEXT: 1, SSL: 2, SASL_PLAINTEXT: 3, SASL_SSL: 4 },
  { unset: 'PLAINTEXT' },
);

export const listener = message<BrokerListener>({
  name: [1, string],
  host: [2, string],
  port: [3, port],
  securityProtocol: [4, securityProtocol],
});
