/** Which brokers a query goes to, and how it connects to them. Types only. */
import type { ClientLogin } from '../base/sasl.ts';
import type { Address } from '../config/address.ts';
import type { TlsContext } from '../net/tls/tls-context.ts';

export interface BrokerAddress extends Address {
  readonly id: number;
  /** Its other listeners with the same protocol. Each has its own mechanisms and users, so they are tried in turn. */
  readonly others?: readonly Address[];
}

export interface BrokerLogin {
  /** The brokers to ask; at least one. */
  readonly brokers: readonly BrokerAddress[];
  /** null: in plain text. */
  readonly tls: { readonly context: TlsContext; readonly checksHostName: boolean } | null;
  /** Tried in this order until the brokers accept one; empty: connect without a login. */
  readonly users: readonly ClientLogin[];
  /** What to do if the brokers reject these users, or deny them a permission. Left out: that is obvious. */
  readonly advice?: string;
  /** Set for a query that goes to every broker that registers (`broker-addresses.ts`). */
  readonly skipsLinkLocal?: true;
}
