/** `quorate certs …`: creates certificates for a cluster with mtls. Works offline, and reads only the configuration. */

import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import type { Config } from '../../config/config.ts';
import { configFlag } from '../../config/environment/environment-source.ts';
import { kafkaListenerName } from '../../config/listeners.ts';
import { AUTHORITY_DAYS } from '../../node/maintenance/certificates/certificate-files.ts';
import { clusterCertificates, createAuthority } from '../../node/maintenance/certificates/create-certificates.ts';
import { readConfig } from '../../node/read-config.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { option, wholeNumber } from '../options.ts';
import { ISSUE, issue } from './certs-issue-command.ts';
import { RENEW, renew } from './certs-renew-command.ts';

const INIT = [
  option('--dir <directory>', 'output directory (default: certs, beside the configuration)'),
  option('--days <n>', 'days until the certificates expire', wholeNumber(1, AUTHORITY_DAYS)).default(365),
  option('--dry-run', 'check everything, write nothing'),
] as const;

export const CERTS_COMMANDS = group(
  command(
    'init',
    'create a certificate authority (CA), and certificates for all controllers, brokers and an admin',
    INIT,
    init,
  ),
  command('issue', 'create one more certificate, signed by the CA that certs init created', ISSUE, issue),
  command('renew', 'replace certificates by new ones with the same names and hosts', RENEW, renew),
);

async function init({ io, print }: CliContext, options: OptionsOf<typeof INIT>): Promise<void> {
  const config = readConfig(io, options);
  const base = dirname(resolve(config.file));
  const dir = resolve(options.dir ?? join(base, 'certs'));
  const planned = clusterCertificates(config);
  const { files, validTo } = await createAuthority(io, dir, planned, options);
  if (options.dryRun === true) {
    const hosts = Object.fromEntries(planned.map((each) => [each.name, each.hosts]));
    print({ dir, files, hosts, dryRun: true }, () => [
      `A certificate authority and ${planned.length} certificates can be created in ${dir}:`,
      ...planned.map((each) => `  ${each.name}${each.hosts.length > 0 ? `, for ${each.hosts.join(', ')}` : ''}`),
    ]);
    return;
  }
  const { advice, settings } = config.nodeId === null ? yamlSetup(config, shown(dir, base)) : kafkaSetup(config, dir);
  const data = { dir, files, validTo: validTo.toISOString(), settings };
  print(data, () => [
    `Created a certificate authority and ${planned.length} certificates in ${dir}, valid until ${data.validTo}.`,
    'Keep ca.key in a safe place: with it, anyone can create valid certificates. Give each machine only its own files and ca.crt.',
    ...advice,
    '',
    ...settings.trimEnd().split('\n'),
  ]);
}

/** How to use the new certificates: sentences for the user, and the text for the configuration. */
interface Setup {
  readonly advice: readonly string[];
  readonly settings: string;
}

function yamlSetup(config: Config, dir: string): Setup {
  const advice =
    configFlag(config.file) === ''
      ? 'Put this into a cluster.yaml, or set each value with its environment variable (QUORATE_SECURITY_…):'
      : `Put this into ${config.file}${hasSecurity(config) ? ', replacing its section security' : ''}:`;
  return { advice: [advice], settings: settingsText(config, dir) };
}

/** A Kafka broker reads the same keys, and needs the key and the certificate in one file. */
function kafkaSetup({ controllers, nodeId }: Config, dir: string): Setup {
  const name = kafkaListenerName(controllers.find(({ id }) => id === nodeId)?.endpoints ?? []);
  const lines = [
    'client.auth=required',
    'keystore.type=PEM',
    `keystore.location=${join(dir, 'node.pem')}`,
    'truststore.type=PEM',
    `truststore.location=${join(dir, 'ca.crt')}`,
  ];
  return {
    advice: [
      `On each node, join its key and certificate: (umask 077; cat controller-${nodeId}.key controller-${nodeId}.crt >node.pem)`,
      `Then set ${name}:SSL in listener.security.protocol.map, and add these keys:`,
    ],
    settings: lines.map((line) => `listener.name.${name.toLowerCase()}.ssl.${line}\n`).join(''),
  };
}

/** The path for a configuration file in the directory `base`. */
function shown(dir: string, base: string): string {
  const path = relative(base, dir);
  return path.startsWith('..') || isAbsolute(path) ? dir : path;
}

function hasSecurity({ security }: Config): boolean {
  return security.listeners.QUORATE.protocol !== 'plaintext';
}

function settingsText(config: Config, dir: string): string {
  const at = (file: string): string => JSON.stringify(join(dir, file));
  const controllers = config.controllers.map(({ id }) => `"User:controller-${id}"`).join(', ');
  return `security:
  listeners:
    QUORATE:
      protocol: mtls
      certificateFile: ${at('controller-{nodeId}.crt')}
      keyFile: ${at('controller-{nodeId}.key')}
      caFile: ${at('ca.crt')}
  client:
    certificateFile: ${at('admin.crt')}
    keyFile: ${at('admin.key')}
  roles:
    controller: [${controllers}]
    broker: ["User:broker"]
    admin: ["User:admin"]
`;
}
