/** Reads Java's key stores, JKS and PKCS12. As in Java, the content decides which one a file is, and not its name. */
import { messageOf, QuorateError } from '../../base/error.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { JKS_MAGIC, readJks } from './jks.ts';
import { readPkcs12 } from './pkcs12.ts';
import type { KeyEntry, StoreReader } from './store-content.ts';

/** The content in PEM form. */
export interface KeyStore {
  /** The certificate of the chosen private key, followed by those between it and its authority. */
  readonly chain: readonly string[];
  /** Trusted certificates, as in Java: separate entries, and the certificate of each key. */
  readonly trusted: readonly string[];
  /** The chosen private key. `keyPassword` null: it has the password of the store. Throws INVALID_ARGUMENT. */
  readKey(keyPassword: string | null): string;
}

const JCEKS_MAGIC = 0xcececece;

export type KeyChoice = (keys: readonly KeyEntry[]) => KeyEntry | undefined;

/** null: not a key store, but probably a PEM file. Throws INVALID_ARGUMENT with the name of the file. */
export function readKeyStore(
  bytes: Buffer,
  file: string,
  password: string | null,
  choose: KeyChoice = ([first]) => first,
): KeyStore | null {
  const read = readerFor(bytes, file);
  if (read === null) return null;
  const content = parse(file, () => read(bytes, password));
  if (content === null) {
    const why = password === null ? 'it needs a password, but none is given' : 'the password is wrong';
    throw refused(`the key store ${file} cannot be read: ${why}, or the file is damaged`);
  }
  const chosen = choose(content.keys);
  return {
    chain: chosen?.chain.map(String) ?? [],
    trusted: [...content.trusted, ...content.keys.map(({ chain }) => chain[0])].map(String),
    readKey: (keyPassword) => {
      if (chosen === undefined) throw refused(`the key store ${file} has no private key: is it a trust store?`);
      const key = parse(file, () => chosen.decrypt(keyPassword ?? password ?? ''));
      if (key !== null) return key.export({ type: 'pkcs8', format: 'pem' }).toString();
      const why = keyPassword === null ? 'it needs its own password, but none is given' : 'its password is wrong';
      throw refused(`the key in ${file} cannot be read: ${why} (ssl.key.password, or keyPassword in cluster.yaml)`);
    },
  };
}

function readerFor(bytes: Buffer, file: string): StoreReader | null {
  if (bytes.length < 4) return null;
  if (bytes.readUInt32BE() === JKS_MAGIC) return readJks;
  if (bytes.readUInt32BE() === JCEKS_MAGIC) throw needsConversion(file);
  // A PKCS12 file is one long ASN.1 sequence; no text begins with these bytes.
  return bytes.readUInt8(0) === 0x30 && bytes.readUInt8(1) >= 0x80 ? readPkcs12 : null;
}

function parse<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    const why = `it is damaged, or has a form that is not supported (${messageOf(thrown)})`;
    throw refused(`the key store ${file} cannot be read: ${why}`);
  }
}

function needsConversion(file: string): QuorateError {
  const newFile = `${file.replace(/\.(jceks|jks|keystore|truststore)$/i, '')}.p12`;
  const how = `keytool -importkeystore -srckeystore ${shellWord(file)} -destkeystore ${shellWord(newFile)} -deststoretype PKCS12`;
  return refused(
    `${file} is a key store of the type JCEKS, which only Java reads. Convert it, and name the new file: ${how}`,
  );
}

function refused(message: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', message);
}
