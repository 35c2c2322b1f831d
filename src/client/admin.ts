/**
 * The interface that commands use for the cluster. AdminClient of the client library implements it; tests use a fake
 * one.
 */
import type { ClientLogin } from '../base/sasl.ts';
import type { AdminClient } from './admin-client.ts';
import type { ClientTls } from './client-tls.ts';

/** TLS and login of a command's connections. */
export interface ClientCredentials {
  /** null: plain text. */
  readonly tls: ClientTls | null;
  /** null: no password login. */
  readonly sasl: ClientLogin | null;
}

export interface OpenAdminOptions extends ClientCredentials {
  /** Addresses host:port of some controllers. */
  readonly bootstrap: readonly string[];
  /** Time limit for a command, in milliseconds. */
  readonly timeoutMs: number;
  /** Controllers of another cluster refuse the commands. Left out: the id is not checked. */
  readonly clusterId?: string;
}

export type Admin = Pick<
  AdminClient,
  | 'execute'
  | 'describeQuorum'
  | 'changeVoters'
  | 'transferLeadership'
  | 'snapshot'
  | 'describeCluster'
  | 'describeElectionHistory'
  | 'describeAuditLog'
  | 'describeNode'
  | 'follow'
  | 'close'
>;

export interface AdminAccess {
  openAdmin(options: OpenAdminOptions): Promise<Admin>;
}

/** Connects to these controllers, runs `work`, and always closes the connection. */
export async function withConnection<T>(
  io: AdminAccess,
  to: OpenAdminOptions,
  work: (admin: Admin) => Promise<T>,
): Promise<T> {
  const admin = await io.openAdmin(to);
  try {
    return await work(admin);
  } finally {
    await admin.close();
  }
}
