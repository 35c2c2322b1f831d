/** Draws the clients that try a listener. */
import { SASL_MECHANISMS, type SaslUser } from '../../../../src/base/sasl.ts';
import type { Quirks } from '../quirks.ts';
import { CLIENT_ADDRESSES, type Listener, OPERATOR_ADDRESS } from './draw-file.ts';
import { LOGINS, OPERATOR_LOGIN } from './draw-logins.ts';
import type { Holder } from './stores.ts';

/** What a client offers in its handshake, as options of Node. */
export const OFFERS = {
  'any TLS': {},
  'TLS 1.2': { maxVersion: 'TLSv1.2' },
  'TLS 1.3': { minVersion: 'TLSv1.3' },
  'AES 128': { ciphers: 'TLS_AES_128_GCM_SHA256:ECDHE-RSA-AES128-GCM-SHA256' },
} as const;

export interface Client {
  readonly listener: string;
  readonly address: string;
  /** null: it uses plain text. */
  readonly offer: keyof typeof OFFERS | null;
  readonly certificate: Holder | null;
  readonly login: SaslUser | null;
}

const CERTIFICATES: readonly (Holder | null)[] = [
  ...[null, 'node', 'admin', 'alice', 'bob', 'expired-admin'],
  ...['former-admin', 'partner-admin', 'partner-alice', 'unknown-admin'],
] as const;
const NARROW_OFFERS = ['TLS 1.2', 'TLS 1.3', 'AES 128'] as const;

/** Has the node's certificate and the password of a super user, so it usually gets in. */
export function operatorAt({ name, hasTls, mechanisms: [mechanism] }: Listener): Client {
  return {
    listener: name,
    address: OPERATOR_ADDRESS,
    offer: hasTls ? 'any TLS' : null,
    certificate: hasTls ? 'node' : null,
    login: mechanism === undefined ? null : { mechanism, ...OPERATOR_LOGIN },
  };
}

/** Each certificate and each password is tried. Addresses, mechanisms and offers are drawn. */
export function drawClients(all: Quirks, listener: Listener): readonly Client[] {
  const quirks = all.unlisted();
  const { name, hasTls, mechanisms } = listener;
  const operator = operatorAt(listener);
  const usual: Client = {
    ...operator,
    login: operator.login && { ...operator.login, name: 'admin', password: 'admin-pw' },
  };
  const logins = LOGINS.map((login, at): SaslUser => {
    const among =
      mechanisms.length === 0 || quirks.has(`any mechanism ${name} ${at}`, 6) ? SASL_MECHANISMS : mechanisms;
    return { mechanism: quirks.pick(`mechanism ${name} ${at}`, among), ...login };
  });
  const clients: readonly Client[] = [
    ...(hasTls ? CERTIFICATES : []).map((certificate) => ({ ...usual, certificate })),
    ...(hasTls ? NARROW_OFFERS : []).map((offer) => ({ ...usual, offer })),
    ...(mechanisms.length > 0 ? logins : logins.slice(0, 1)).map((login) => ({ ...usual, login })),
    { ...usual, login: null },
    { ...usual, offer: null, certificate: null },
  ];
  return [
    operator,
    ...CLIENT_ADDRESSES.map((address) => ({ ...usual, address })),
    ...clients.map((client, at) => ({ ...client, address: quirks.pick(`address ${name} ${at}`, CLIENT_ADDRESSES) })),
  ];
}

export function describeClient({ listener, address, offer, certificate, login }: Client): string {
  const transport = offer === null ? 'plain text' : `${offer}, certificate ${certificate ?? 'none'}`;
  const user =
    login === null ? 'no login' : `${login.mechanism} as ${login.name} with "${login.password.slice(0, 20)}"`;
  return `at ${listener} from ${address}, ${transport}, ${user}`;
}
