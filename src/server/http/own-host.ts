/**
 * Checks the host name under which a request was sent. Anybody can point a domain at this machine (DNS rebinding). A
 * browser then takes a page of that domain for the console itself, and lets it read the responses.
 */
import type { IncomingMessage } from 'node:http';
import { isIP, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/**
 * Why the request's host is not trusted; null: it is. `names`: this machine's, in lower case. One that begins with `*.`
 * stands for all names below that domain.
 */
export function foreignHost({ headers, socket }: IncomingMessage, names: ReadonlySet<string>): string | null {
  // Browsers always send the header.
  if (headers.host === undefined) return null;
  const name = nameOf(headers.host);
  if (isIP(name) !== 0 || isAmong(name, ['localhost', '*.localhost', ...names]) || isCertified(name, socket))
    return null;
  const way = 'use an IP address of the controller, or add the name to quorate.console.hostNames in its file';
  return `the console is not served under the host name '${name}', which another web site could own: ${way}`;
}

function isAmong(name: string, names: readonly string[]): boolean {
  return names.some((each) => (each.startsWith('*.') ? name.endsWith(each.slice(1)) : name === each));
}

/** Whether this controller's own certificate has the name. */
function isCertified(name: string, socket: Socket): boolean {
  return name !== '' && socket instanceof TLSSocket && socket.getX509Certificate()?.checkHost(name) !== undefined;
}

/** The host without port, brackets and final dot. Empty if it is invalid. */
function nameOf(host: string): string {
  const url = `http://${host}`;
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|[\].]$/g, '') : '';
}
