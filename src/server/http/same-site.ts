/**
 * Checks that a request for a change comes from the console itself. A browser sends any request that a page of another
 * site makes, with its user's certificate and network. So a change must be JSON with a header that such a page cannot
 * send without permission, and must come from a page at this very address.
 */
import type { IncomingHttpHeaders } from 'node:http';

/** Only the console sends it. For other sites, browsers first ask for permission, which they do not get. */
export const CONSOLE_HEADER = 'x-quorate-console';

/** Why the request is refused; null: it is allowed. */
export function foreignChange(headers: IncomingHttpHeaders): string | null {
  if (headers[CONSOLE_HEADER] === undefined) return `changes need the header ${CONSOLE_HEADER}`;
  if (!/^application\/json\b/i.test(String(headers['content-type']))) return 'changes must be sent as application/json';
  const { origin, host = '' } = headers;
  if (origin === undefined || hostOf(origin) === host.toLowerCase()) return null;
  return `this request comes from a page of another origin, ${origin}`;
}

function hostOf(origin: string): string | null {
  return URL.canParse(origin) ? new URL(origin).host : null;
}
