/** Writes a response, and counts what waits for the client in the budget of its connection. */
import type { ServerResponse } from 'node:http';
import { accountOf } from '../../net/budget/connection-budget.ts';
import type { HttpResponse } from './http-route.ts';

/** The page loads nothing from other sites, and no other site may embed it. */
export const SAFE_HEADERS = {
  'Content-Security-Policy': "default-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'",
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Resource-Policy': 'same-origin',
};

export function sendResponse(response: ServerResponse, result: HttpResponse): void {
  const request = response.req;
  const { status = 200, type, body, headers } = result;
  const bytes = typeof body === 'string' ? Buffer.from(body) : body;
  const about = { 'Content-Type': type, 'Content-Length': bytes.length, 'Cache-Control': 'no-store' };
  // The rest of a refused request is not read.
  if (!request.complete) response.shouldKeepAlive = false;
  response.writeHead(status, { ...SAFE_HEADERS, ...about, ...headers });
  response.end(request.method === 'HEAD' ? undefined : bytes);
  const account = accountOf(request.socket);
  // Until the responses before it are sent, a response waits outside of the socket.
  const waitingBytes = response.socket === null ? bytes.length : 0;
  response.once('close', () => account.hold(-waitingBytes));
  account.hold(waitingBytes);
}
