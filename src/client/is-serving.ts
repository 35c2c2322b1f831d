/**
 * Checks whether one controller is serving, by gRPC's standard health check, which needs no certificate and no role.
 */
import { QuorateError } from '../base/error.ts';
import { ClientChannel } from '../net/channel/client-channel.ts';
import { HEALTH_SERVICE } from '../net/channel/service-definitions.ts';
import { wordsOf } from '../net/channel/status.ts';
import { healthCheckRequest, healthCheckResponse } from '../schema/health-check.ts';
import { ClientSecurity, type ClientTls } from './client-tls.ts';

export interface ServingProbe {
  /** The host:port of its gRPC listener. */
  readonly address: string;
  readonly timeoutMs: number;
  /** null: plain text. */
  readonly tls: ClientTls | null;
}

/** Throws UNREACHABLE if there is no response. */
export async function isServing({ address, timeoutMs, tls }: ServingProbe): Promise<boolean> {
  const security = new ClientSecurity(tls === null ? {} : { tls }, () => {});
  const channel = new ClientChannel(address, security.channels, {});
  try {
    const response = await new Promise<Buffer>((resolve, reject) => {
      const request = Buffer.from(healthCheckRequest.encode({ service: '' }));
      channel.unary(HEALTH_SERVICE.Check, request, Date.now() + timeoutMs, (error, bytes) => {
        const why = error === null ? 'nothing came' : wordsOf(error);
        if (error === null && bytes !== undefined) resolve(bytes);
        else reject(new QuorateError('UNREACHABLE', `${address} does not answer: ${why}`));
      });
    });
    return healthCheckResponse.decode(response).status === 'SERVING';
  } finally {
    channel.close();
    security.close();
  }
}
