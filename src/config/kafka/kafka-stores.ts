/** Reads from a Kafka .properties file where keys and certificates are, and how TLS is restricted. */
import { referenceToStore, referenceToText } from '../../base/file-reference.ts';
import type { JavaTls } from '../../base/tls/java-tls.ts';
import type { CertificateFiles } from '../config.ts';
import { shown } from '../config-problem.ts';
import { javaTrustStore, NO_FILE, TRUST_STORE_PROPERTY } from './jvm/java-trust-store.ts';
import type { KafkaFile } from './kafka-file.ts';
import type { SslKey } from './kafka-keys.ts';

/** Java accepts JKS as the type of PKCS12 stores too, so the content of the store decides. */
const TYPES = ['PEM', 'PKCS12', 'JKS'];
const BEGIN = '-----BEGIN ';
const HOST_CHECK: SslKey = 'ssl.endpoint.identification.algorithm';

/** `keyOf`: returns the key that counts for the listener. */
export function readStores(
  file: KafkaFile,
  keyOf: (key: SslKey) => string = (key) => key,
): CertificateFiles & { readonly java: JavaTls } {
  const own = readStore(file, 'keystore', keyOf);
  const chain = pemText(file, keyOf('ssl.keystore.certificate.chain'));
  const trusted = pemText(file, keyOf('ssl.truststore.certificates'), lastOfEachLine);
  const caFile = trusted ?? readStore(file, 'truststore', keyOf);
  const [protocols, cipherSuites] = [keyOf('ssl.enabled.protocols'), keyOf('ssl.cipher.suites')];
  return {
    certificateFile: chain ?? own,
    keyFile: chain === null ? own : pemText(file, keyOf('ssl.keystore.key')),
    keyPassword: file.value(keyOf('ssl.key.password')),
    caFile,
    java: {
      protocol: file.value(keyOf('ssl.protocol')),
      protocols: file.list(protocols),
      cipherSuites: file.list(cipherSuites),
      defaultTrustStore: caFile === null ? readDefaultTrustStore(file, keyOf('ssl.truststore.location')) : null,
      requestsCertificate: false,
      keys: {
        certificateFile: keyOf(chain === null ? 'ssl.keystore.location' : 'ssl.keystore.certificate.chain'),
        keyFile: keyOf(chain === null ? 'ssl.keystore.location' : 'ssl.keystore.key'),
        caFile: keyOf(trusted === null ? 'ssl.truststore.location' : 'ssl.truststore.certificates'),
        protocols,
        cipherSuites,
      },
    },
  };
}

function readDefaultTrustStore(file: KafkaFile, key: string): string | null {
  const store = javaTrustStore(file.environment);
  if (store !== NO_FILE) return store;
  const why = `-D${TRUST_STORE_PROPERTY}=${NO_FILE} means a store that only Java reads`;
  file.refuse(key, `is not given, and ${why}; allowed: a file with the trusted CA certificates`);
  return null;
}

/** An empty value turns the check of host names off. `prefix`: that of a listener's own keys, which take precedence. */
export function readHostCheck(file: KafkaFile, prefix = ''): { readonly key: string; readonly checkHostName: boolean } {
  const key = file.has(prefix + HOST_CHECK) ? prefix + HOST_CHECK : HOST_CHECK;
  return { key, checkHostName: !file.has(key) || file.value(key) !== null };
}

function readStore(file: KafkaFile, which: 'keystore' | 'truststore', keyOf: (key: SslKey) => string): string | null {
  const path = file.value(keyOf(`ssl.${which}.location`));
  if (path === null) return null;
  const type = file.value(keyOf(`ssl.${which}.type`)) ?? 'JKS';
  if (!TYPES.includes(type.toUpperCase()))
    file.refuse(keyOf(`ssl.${which}.type`), `is ${shown(type)}, which only Java reads; allowed: JKS, PKCS12, PEM`);
  const password = file.value(keyOf(`ssl.${which}.password`));
  return password === null ? path : referenceToStore(path, password);
}

/** If a provider reads the value from a whole file, returns its path, so that it is read again when it changes. */
function pemText(file: KafkaFile, key: string, select?: typeof lastOfEachLine): string | null {
  const path = file.fileBehind(key);
  if (path !== null) return path;
  const text = file.value(key);
  return text === null ? null : referenceToText(wrapped(select?.(file, key, text) ?? text));
}

/** Of several certificates without a line end between them, Kafka reads only the last. */
function lastOfEachLine(file: KafkaFile, key: string, text: string): string {
  const kept = text.split('\n').map((line) => {
    const [first, last] = [line.indexOf(BEGIN), line.lastIndexOf(BEGIN)];
    return first < 0 ? line : line.slice(0, first) + line.slice(last);
  });
  const read = kept.join('\n');
  if (read.split(BEGIN).length === text.split(BEGIN).length) return text;
  file.warn(key, 'has several certificates in one line, and as in Kafka only the last is trusted; end each with \\n');
  return read;
}

/** Restores the line ends of PEM text: a .properties file often has blanks in their place. */
function wrapped(text: string): string {
  return text.replace(
    /-+BEGIN ([A-Z0-9 ]+?)-+([A-Za-z0-9+/=\s]+)-+END \1-+/g,
    (_, name: string, body: string) =>
      `-----BEGIN ${name}-----\n${(body.replace(/\s+/g, '').match(/.{1,64}/g) ?? []).join('\n')}\n-----END ${name}-----\n`,
  );
}
