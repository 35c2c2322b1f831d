/** `quorate certs issue`: creates one more certificate with the authority that `certs init` created. */

import { isIP } from 'node:net';
import { dirname, join, resolve } from 'node:path';
import { usageError } from '../../base/common-errors.ts';
import { DEFAULT_CONFIG_FILE } from '../../config/config.ts';
import { AUTHORITY_DAYS, hostsOf } from '../../node/maintenance/certificates/certificate-files.ts';
import { issueCertificate } from '../../node/maintenance/certificates/create-certificates.ts';
import { readConfig } from '../../node/read-config.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { argument, gather, idNumber, option, wholeNumber } from '../options.ts';

/** The kinds of owners, and the role that each needs in the configuration. */
const ROLE_OF = { controller: 'controller', broker: 'broker', admin: 'admin', 'read-only': 'readOnly' } as const;
type Kind = keyof typeof ROLE_OF;

/** The names that `certs` gives by default. Files and ACLs grant them more than the kinds in `notFor` may have. */
const RESERVED_NAMES: readonly { readonly form: RegExp; readonly owner: string; readonly notFor: readonly Kind[] }[] = [
  { form: /^controller-\d+$/, owner: 'a controller', notFor: ['broker', 'read-only'] },
  { form: /^admin$/, owner: 'the administrator', notFor: ['broker', 'read-only'] },
  { form: /^broker(-\d+)?$/, owner: 'a broker', notFor: ['read-only'] },
];

/** The options of commands that use an existing authority. */
export const SIGNING = [
  option(
    '--dir <directory>',
    'directory with ca.crt, where the new files go too (default: certs, beside the configuration)',
  ),
  option('--ca-key <file>', "the CA's private key (default: ca.key beside ca.crt)"),
  option('--days <n>', 'days until it expires', wholeNumber(1, AUTHORITY_DAYS)).default(365),
  option('--dry-run', 'check everything, write nothing'),
] as const;

export const ISSUE = [
  argument('<kind>', 'kind of client or server').choices(Object.keys(ROLE_OF) as Kind[]),
  option('--id <id>', 'id of the controller or broker', idNumber),
  option('--name <name>', 'common name and file name (default: the kind and the id)'),
  option(
    '--host <host>',
    'host name or address of a controller or broker; repeatable (default for a controller: as in the configuration)',
    gather,
  ),
  ...SIGNING,
] as const;
type IssueOptions = OptionsOf<typeof ISSUE>;

export async function issue({ io, print }: CliContext, options: IssueOptions, kind: Kind): Promise<void> {
  const name = nameFor(kind, options);
  const dir = authorityDirectory(options);
  const hosts = hostsFor(io, kind, options);
  const validTo = await issueCertificate(io, dir, { name, hosts }, options);
  const dryRun = options.dryRun === true;
  const principal = `User:${name}`;
  const files = [join(dir, `${name}.crt`), join(dir, `${name}.key`)];
  const data = { principal, role: ROLE_OF[kind], hosts, files, validTo: validTo.toISOString() };
  const what = `${files.join(' and ')}, valid until ${data.validTo}${hosts.length > 0 ? `, for ${hosts.join(', ')}` : ''}`;
  if (dryRun) {
    print({ ...data, dryRun }, () => [`For ${principal}, this would write ${what}.`]);
    return;
  }
  print(data, () => [
    `Made ${what}.`,
    options.config?.endsWith('.properties') === true
      ? `It is User:CN=${name} in super.users and ACLs, unless ssl.principal.mapping.rules gives it another name.`
      : `It is ${principal}. On every controller, security.roles.${data.role} must contain this name, or a pattern for it.`,
    'Copy only these two files and ca.crt to the machine that uses them.',
  ]);
}

export function authorityDirectory({ dir, config }: OptionsOf<typeof SIGNING>): string {
  return resolve(dir ?? join(dirname(resolve(config ?? DEFAULT_CONFIG_FILE)), 'certs'));
}

function nameFor(kind: Kind, { name, id }: IssueOptions): string {
  if (id !== undefined && kind !== 'controller' && kind !== 'broker')
    throw usageError('--id is only for controllers and brokers; use --name');
  if (kind === 'controller' && id === undefined) throw usageError('a certificate for a controller needs --id');
  const chosen = name ?? (id === undefined ? kind : `${kind}-${id}`);
  if (!/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(chosen))
    throw usageError(`'${chosen}' cannot be used as a name; allowed: up to 64 letters, digits, '.', '_' and '-'`);
  if (chosen === 'ca') throw usageError("'ca' is the certificate authority itself; choose another --name");
  const reserved = RESERVED_NAMES.find(({ form, notFor }) => notFor.includes(kind) && form.test(chosen));
  if (reserved !== undefined)
    throw usageError(
      `'${chosen}' is the name of ${reserved.owner}, and would get its permissions; choose another --name`,
    );
  return chosen;
}

/** Only servers need hosts in their certificates. A broker without any can only log in at the controllers. */
function hostsFor(io: CliIo, kind: Kind, options: IssueOptions): readonly string[] {
  const { host = [], id } = options;
  if (kind !== 'controller' && kind !== 'broker' && host.length > 0)
    throw usageError(`--host is only for controllers and brokers, not for the kind ${kind}`);
  const wrong = host.find((text) => isIP(text) === 0 && !/^(\*\.)?[\p{L}\p{N}]([\p{L}\p{N}._-]*)$/u.test(text));
  if (wrong !== undefined)
    throw usageError(`--host '${wrong}' is not valid: give a host name or an address, without port and brackets`);
  if (host.length > 0 || kind !== 'controller') return host;
  const config = readConfig(io, options);
  const controller = config.controllers.find((each) => each.id === id);
  const hosts = controller === undefined ? [] : hostsOf(controller);
  if (hosts.length > 0) return hosts;
  const why = controller === undefined ? `has no controller ${id}` : `has no host name or address for controller ${id}`;
  throw usageError(`${config.file} ${why}: add it there, or use --host`);
}
