/** Reads and tries the stores that the metadata names for a listener. The checks of a node use it too. */
import { usageError } from '../../../base/common-errors.ts';
import { caught, QuorateError } from '../../../base/error.ts';
import { asksForCertificate, type NodeConfig, type PortConfig, QUORATE } from '../../../config/config.ts';
import { type StoredConfigs, storeConfigNames, storeConfigs } from '../../../config/kafka/stored/stored-stores.ts';
import { certificatePurposes } from '../../../config/node-config.ts';
import { checkIdentity } from '../../../net/tls/check-renewal.ts';
import type { TlsContext } from '../../../net/tls/tls-context.ts';
import { readTlsFiles, type TlsFiles, type TlsMaterial } from '../../../net/tls/tls-files.ts';
import { tryHandshake } from '../../../net/tls/try-handshake.ts';
import { ownProblem } from '../try-certificates.ts';

/** A listener's stores, and their content. */
export interface LoadedStores extends TlsMaterial {
  readonly port: PortConfig;
  readonly files: TlsFiles;
}

/** Whether stored configs can change the stores of this port. */
export function obeysStoredStores({ withStoredStores }: NodeConfig, { security }: PortConfig): boolean {
  return withStoredStores !== undefined && security.protocol !== 'plaintext';
}

/** Those of a node's configs on which the stores of this port depend. Empty: the file's stores count. */
export function storeConfigsOf(config: NodeConfig, port: PortConfig, ofNode: StoredConfigs): StoredConfigs {
  return obeysStoredStores(config, port) ? storeConfigs(listenerOf(port), ofNode) : new Map();
}

/** For messages, which must not show the values. */
export function configNames(port: PortConfig, stored: StoredConfigs): string {
  return storeConfigNames(listenerOf(port), stored).join(', ');
}

export function listenerOf({ names }: PortConfig): string {
  return names.find((name) => name !== QUORATE) ?? QUORATE;
}

export function tlsFilesOf(config: NodeConfig, port: PortConfig): TlsFiles {
  const { protocol: _, sasl: __, ...files } = port.security;
  return { ...files, purposes: certificatePurposes(config, port) };
}

/** `stored`: the result of {@link storeConfigsOf}. Throws INVALID_ARGUMENT. */
export function loadStores(
  config: NodeConfig,
  written: PortConfig,
  stored: StoredConfigs,
  nowMs: number,
): LoadedStores {
  const listener = { name: listenerOf(written), security: written.security, stored };
  const security = (stored.size > 0 && config.withStoredStores?.(listener)) || written.security;
  const port = { ...written, security };
  const files = tlsFilesOf(config, port);
  return { port, files, ...readTlsFiles(files, nowMs) };
}

/** The content of the stores in the node's file; null: it cannot be used, as after its certificate has expired. */
export function writtenContext(config: NodeConfig, written: PortConfig, nowMs: number): TlsContext | null {
  const read = caught(() => readTlsFiles(tlsFilesOf(config, written), nowMs));
  return read instanceof QuorateError ? null : read.context;
}

export interface StoreChange {
  /** The port as the node's file has it. */
  readonly written: PortConfig;
  readonly old: TlsContext;
  readonly next: LoadedStores;
}

/** The trials that need no other node. Rejects with INVALID_ARGUMENT. */
export async function tryOnThisNode(config: NodeConfig, change: StoreChange, nowMs: number): Promise<void> {
  const { written, old, next } = change;
  const todo = "If the change is intended, make it in the node's file";
  checkIdentity({ files: next.files, old, next: next.context }, nowMs, todo);
  const hasBroker = config.kafkaConfigs === undefined;
  const problem = await ownProblem(config, next.port, next.context, hasBroker);
  if (problem !== null) throw usageError(problem);
  const ofBroker = hasBroker ? await writtenStoresProblem(config, written, next, nowMs) : null;
  if (ofBroker !== null)
    throw usageError(`the node's broker could not start, because ${ofBroker}. First renew the stores in that file`);
}

/**
 * Why a client with the stores of the node's file cannot connect, as a clause; null: it can. Kafka fetches the metadata
 * with those stores, and so do commands that get the file.
 */
export async function writtenStoresProblem(
  config: NodeConfig,
  written: PortConfig,
  next: LoadedStores,
  nowMs: number,
): Promise<string | null> {
  const client = written.names.includes(QUORATE) ? writtenContext(config, written, nowMs) : null;
  if (client === null) return null;
  const mutual = asksForCertificate(written.security) || written.security.java?.requestsCertificate === true;
  const failed = await tryHandshake({ client, server: next.context, mutual, host: null });
  return failed && `a client with the stores of ${config.file} cannot connect (${failed.problem})`;
}
