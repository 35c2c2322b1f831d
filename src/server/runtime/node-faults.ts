/** Known faults of Node itself that end the process, and that no handler can catch. */
import type { NodeConfig, PortConfig } from '../../config/config.ts';

/** Node 22 has the first release of nghttp2 that is known not to abort for frames after GOAWAY. */
const FIRST_SAFE_FOR_HTTP2 = 22;

/** Who can end this controller on this version of Node, and what to do; null: no known fault can be reached. */
export function reachableNodeFault({ ports }: Pick<NodeConfig, 'ports'>, version: string): string | null {
  // Only the first port serves HTTP/2.
  const [port] = ports;
  if (port === undefined || Number.parseInt(version, 10) >= FIRST_SAFE_FOR_HTTP2) return null;
  const who = hasLogins(port) ? 'that can authenticate, even one without permissions,' : 'that reaches it';
  const fault = `Node ${version} has a fault in its HTTP/2 library that Quorate cannot contain`;
  return `${fault}: at port ${port.port}, every client ${who} can end this controller. Install Node 24`;
}

function hasLogins({ security }: PortConfig): boolean {
  return security.protocol === 'mtls' || security.sasl !== null;
}
