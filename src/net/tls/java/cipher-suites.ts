/** Translates `ssl.protocol`, `ssl.enabled.protocols` and `ssl.cipher.suites` into the options of node:tls. */
import { usageError } from '../../../base/common-errors.ts';
import { didYouMean } from '../../../base/text/closest-name.ts';
import type { JavaTls } from '../../../base/tls/java-tls.ts';
import type { TlsContext } from '../tls-context.ts';

const PROTOCOLS = ['TLSv1.2', 'TLSv1.3'] as const;
/** Java knows these names, but uses none of them. */
const DISABLED_PROTOCOLS = ['TLSv1.1', 'TLSv1', 'SSLv3', 'SSLv2Hello'];
const DISABLED_SUITES =
  /^(TLS|SSL)_.*(_anon_|_NULL_|_RC4_|DES|_EXPORT_)|^TLS_ECDH_|^TLS_EMPTY_RENEGOTIATION_INFO_SCSV$/;

const SUITES_OF_TLS_13 = ['TLS_AES_256_GCM_SHA384', 'TLS_AES_128_GCM_SHA256', 'TLS_CHACHA20_POLY1305_SHA256'];
const GCM = ['AES_256_GCM_SHA384', 'AES_128_GCM_SHA256'];
const CHACHA = 'CHACHA20_POLY1305_SHA256';
const CBC = ['AES_128_CBC_SHA256', 'AES_256_CBC_SHA', 'AES_128_CBC_SHA'];

/** All that Java 25 enables, the better ones first. */
const DEFAULT_SUITES = [
  ...SUITES_OF_TLS_13,
  ...suites(['ECDHE_ECDSA', 'ECDHE_RSA'], [...GCM, CHACHA, 'AES_256_CBC_SHA384', ...CBC]),
  ...suites(['DHE_RSA'], [CHACHA]),
  ...suites(['DHE_RSA', 'DHE_DSS'], [...GCM, 'AES_256_CBC_SHA256', ...CBC]),
];
/** Key exchange by RSA has no forward secrecy. Older releases of Java have it, so a file may ask for it. */
const SUITES = [...DEFAULT_SUITES, ...suites(['RSA'], [...GCM, 'AES_256_CBC_SHA256', ...CBC])];

/** Above this level, OpenSSL refuses certificates with SHA-1. `algorithms.ts` has Java's limits in its place. */
const SECURITY_LEVEL = '@SECLEVEL=0';

/** Throws INVALID_ARGUMENT with the key of the file. */
export function cipherOptions({ protocol, protocols, cipherSuites, keys }: JavaTls): TlsContext {
  const isUsedProtocol = (name: string): boolean => !DISABLED_PROTOCOLS.includes(name);
  const versions = chosen(protocols, isUsedProtocol, PROTOCOLS, keys.protocols) ?? PROTOCOLS;
  const isUsedSuite = (name: string): boolean => !DISABLED_SUITES.test(name);
  const named = chosen(cipherSuites, isUsedSuite, SUITES, keys.cipherSuites) ?? DEFAULT_SUITES;
  const usable = named.filter((name) => versions.includes(versionOf(name)));
  const [minVersion, maxVersion = minVersion] = PROTOCOLS.filter((one) => usable.map(versionOf).includes(one));
  if (minVersion === undefined) {
    const what = `${keys.cipherSuites} has no suite for ${versions.join()}, which ${keys.protocols} demands`;
    throw usageError(`${what}: add one, such as ${SUITES.find((name) => versions.includes(versionOf(name)))}`);
  }
  // OpenSSL takes the level only from the list for TLS 1.2, and Node wants that list to have a suite.
  const listed = minVersion === 'TLSv1.3' ? [...usable, ...suites(['ECDHE_RSA'], GCM)] : usable;
  return {
    minVersion,
    maxVersion,
    ciphers: [...listed.map(openSslName), SECURITY_LEVEL].join(':'),
    dhparam: 'auto',
    ...(protocol === 'TLSv1.2' && { clientMaxVersion: protocol }),
  };
}

/** Whether these settings allow a connection only with a peer whose own settings name key exchange by RSA. */
export function hasOnlyRsaKeyExchange({ protocols, cipherSuites }: JavaTls): boolean {
  const isUsable = (name: string): boolean =>
    SUITES.includes(name) && (protocols.length === 0 || protocols.includes(versionOf(name)));
  const usable = cipherSuites.filter(isUsable);
  return usable.length > 0 && !usable.some((name) => DEFAULT_SUITES.includes(name));
}

/** null: the file leaves the choice to Java. */
function chosen(
  names: readonly string[],
  isUsed: (name: string) => boolean,
  known: readonly string[],
  key: string,
): readonly string[] | null {
  if (names.length === 0) return null;
  const used = names.filter(isUsed);
  const unknown = used.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw usageError(
      `${key} has ${unknown}, which Java does not know${didYouMean(unknown, known)}: correct or remove it`,
    );
  if (used.length === 0) throw usageError(`${key} has only values that Java has disabled: add one such as ${known[0]}`);
  return used;
}

function suites(exchanges: readonly string[], ciphers: readonly string[]): readonly string[] {
  return ciphers.flatMap((cipher) => exchanges.map((exchange) => `TLS_${exchange}_WITH_${cipher}`));
}

function versionOf(suite: string): (typeof PROTOCOLS)[number] {
  return SUITES_OF_TLS_13.includes(suite) ? 'TLSv1.3' : 'TLSv1.2';
}

/** For example, TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA is ECDHE-RSA-AES128-SHA. */
function openSslName(suite: string): string {
  if (SUITES_OF_TLS_13.includes(suite)) return suite;
  return suite
    .replace(/^TLS_(RSA_WITH_)?|WITH_|CBC_|(?<=POLY1305)_SHA256/g, '')
    .replace('AES_', 'AES')
    .replaceAll('_', '-');
}
