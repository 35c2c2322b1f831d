/** TLS files and login of a command: from the command line, or else from the configuration. */

import { usageError } from '../base/common-errors.ts';
import type { Sections } from '../config/config.ts';
import { thisMachine } from '../config/host-environment.ts';
import { ownJavaLogin, type WithLogin } from '../config/node-config.ts';
import type { ClientCredentials } from './admin.ts';
import type { ClientTls } from './client-tls.ts';

/** The files that the user has named. */
export interface CredentialOptions {
  readonly tlsCa?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  /** The .properties file of a Kafka client. */
  readonly commandConfig?: string;
}

/** `config` is the configuration with the addresses of the cluster; null: they come from the command line. */
export async function clientCredentials(
  options: CredentialOptions,
  config: (Sections & WithLogin) | null,
): Promise<ClientCredentials> {
  const { tlsCa, tlsCert, tlsKey, commandConfig } = options;
  if (commandConfig === undefined)
    return { tls: clientTls(options, config), sasl: config && (config.security.client.sasl ?? ownJavaLogin(config)) };
  if ([tlsCa, tlsCert, tlsKey].some((file) => file !== undefined))
    throw usageError('--command-config cannot be used with --tls-ca, --tls-cert or --tls-key');
  const { readKafkaClient } = await import('../config/kafka/kafka-client.ts');
  return readKafkaClient(commandConfig, thisMachine.environment);
}

/** null: plain text. */
export function clientTls(options: CredentialOptions, config: Sections | null): ClientTls | null {
  const { tlsCa, tlsCert, tlsKey } = options;
  // The user passed the content of a file. An error that quotes it would print the key.
  if ([tlsCa, tlsCert, tlsKey].some((file) => file?.includes('-----BEGIN') === true)) {
    const what = '--tls-ca, --tls-cert and --tls-key need the path of a PEM file, not its content';
    throw usageError(what);
  }
  const configured = config === null ? null : configuredTls(config);
  if (tlsCa === undefined && tlsCert === undefined && tlsKey === undefined) return configured;
  const own =
    tlsCert === undefined && tlsKey === undefined
      ? {
          certificateFile: configured?.certificateFile ?? null,
          keyFile: configured?.keyFile ?? null,
          keyPassword: configured?.keyPassword ?? null,
        }
      : { certificateFile: tlsCert ?? null, keyFile: tlsKey ?? null };
  const { caFile = null, checkHostName = true, java } = configured ?? {};
  return { caFile: tlsCa ?? caFile, ...own, checkHostName, ...(java && { java }) };
}

function configuredTls({ security }: Sections): ClientTls | null {
  const { listeners, client } = security;
  if (listeners.QUORATE.protocol === 'plaintext') return null;
  const { sasl: _, ...files } = client;
  return {
    ...files,
    caFile: client.caFile ?? listeners.QUORATE.caFile,
    checkHostName: listeners.QUORATE.checkHostName,
    ...(listeners.QUORATE.java && { java: listeners.QUORATE.java }),
  };
}
