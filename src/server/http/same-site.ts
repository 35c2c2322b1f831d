/**
 * Checks that a request for a change comes from the console itself. A browser sends any request that a page of another
 * site makes, with its user's certificate and network. So a change must be JSON with a header that such a page cannot
 * send without permission, must come from a page at this very address, and must name a host that others cannot control:
 * a foreign domain that points to this machine is refused.
 */
import { isIP } from 'node:net';

/** Only the console sends it. For other sites, browsers first ask for permission, which they do not get. */
export const CONSOLE_HEADER = 'x-quorate-console';

type Headers = Readonly<Record<string, string | readonly string[] | undefined>>;

/**
 * Why the request is refused; null: it is allowed. `names`: host names of this machine, besides addresses and
 * localhost.
 */
export function foreignChange(headers: Headers, names: ReadonlySet<string>): string | null {
  if (headers[CONSOLE_HEADER] === undefined) return `changes need the header ${CONSOLE_HEADER}`;
  if (!/^application\/json\b/i.test(String(headers['content-type']))) return 'changes must be sent as application/json';
  const host = String(headers.host ?? '');
  const { origin } = headers;
  if (origin !== undefined && hostOf(String(origin)) !== host.toLowerCase())
    return `this request comes from a page of another origin, ${String(origin)}`;
  const name = nameOf(host);
  if (isIP(name) !== 0 || name === 'localhost' || name.endsWith('.localhost') || names.has(name)) return null;
  return `changes are not accepted under the host name ${name}: open the console with the address of the controller, or with a name from its configuration`;
}

function hostOf(origin: string): string | null {
  return URL.canParse(origin) ? new URL(origin).host : null;
}

/** The host without port and brackets. */
function nameOf(host: string): string {
  const url = `http://${host}`;
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '';
}
