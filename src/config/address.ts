/** Reads and writes addresses: `host:port`, `[v6]:port`, or `:port` for all interfaces. */

export interface Address {
  /** Empty: all interfaces. */
  readonly host: string;
  readonly port: number;
}

const ADDRESS = /^(?:\[([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(?:%[\w.-]+)?)\]|([^\s:[\]/,@*]*)):(\d{1,5})$/;

/** The allowed format, for messages. */
export const ADDRESS_ALLOWED = 'host:port with a port from 1 to 65535, such as 10.0.0.1:9093 or [::1]:9093';

/** null: not an address. */
export function parseAddress(text: string): Address | null {
  const match = ADDRESS.exec(text);
  if (match === null) return null;
  const port = Number(match[3]);
  return port >= 1 && port <= 65535 ? { host: match[1] ?? match[2] ?? '', port } : null;
}

/** `host:port`, with brackets around an IPv6 host. */
export function addressText(address: Address): string {
  return `${address.host.includes(':') ? `[${address.host}]` : address.host}:${address.port}`;
}

/** `NAME://host:port`, as in Kafka's files. */
export function endpointText(endpoint: Address & { readonly name: string }): string {
  return `${endpoint.name}://${addressText(endpoint)}`;
}

/**
 * Whether the host means all interfaces of the machine, however its zeros are written. Such an address can be bound,
 * but not advertised.
 */
export function isWildcardHost(host: string): boolean {
  return /^[0:.]*$/.test(host);
}

/** Whether the host always means the local machine. Other machines would connect to themselves. */
export function isLoopbackHost(host: string): boolean {
  return /^(localhost|127\..*|::1)$/i.test(host);
}

/**
 * Reads `host:port,host:port,…`, the format of --bootstrap-server. If the text is invalid, returns the reason as a
 * string.
 */
export function parseAddressList(text: string): readonly Address[] | string {
  const addresses: Address[] = [];
  for (const part of text.split(',').map((piece) => piece.trim())) {
    const address = parseAddress(part);
    if (address === null || address.host === '') return `'${part}' is not an address; allowed: ${ADDRESS_ALLOWED}`;
    addresses.push(address);
  }
  return addresses;
}
