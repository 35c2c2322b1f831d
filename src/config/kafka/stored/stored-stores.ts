/** Lays the key store and trust store that `kafka-configs` has stored for a listener over those of the node's file. */
import { usageError } from '../../../base/common-errors.ts';
import { readReference } from '../../../base/file-reference.ts';
import { readUserFile } from '../../../base/io/user-file.ts';
import type { ListenerSecurity, StoredListener } from '../../config.ts';
import { withPaths } from '../../listeners.ts';
import { prefixOf } from '../inter-broker-keys.ts';
import { KafkaFile } from '../kafka-file.ts';
import type { SslKey } from '../kafka-keys.ts';
import { readStores } from '../kafka-stores.ts';

/** Configs in the cluster's metadata, by name. */
export type StoredConfigs = ReadonlyMap<string, string>;

const OF_KEY_STORE: readonly SslKey[] = [
  'ssl.keystore.type',
  'ssl.keystore.location',
  'ssl.keystore.password',
  'ssl.keystore.certificate.chain',
  'ssl.keystore.key',
  'ssl.key.password',
];
const OF_TRUST_STORE: readonly SslKey[] = [
  'ssl.truststore.type',
  'ssl.truststore.location',
  'ssl.truststore.password',
  'ssl.truststore.certificates',
];
const PROVIDERS = 'config.providers';
const NOWHERE = { line: 0, column: 0 };

/** The names of the stored configs that change the stores of this listener. */
export function storeConfigNames(listener: string, stored: StoredConfigs): readonly string[] {
  return [...OF_KEY_STORE, ...OF_TRUST_STORE].map((key) => prefixOf(listener) + key).filter((name) => stored.has(name));
}

/** Those of a node's configs on which the stores of this listener depend. Empty: the file's stores count. */
export function storeConfigs(listener: string, stored: StoredConfigs): StoredConfigs {
  const names = storeConfigNames(listener, stored);
  if (names.length === 0) return new Map();
  return new Map([...stored].filter(([name]) => names.includes(name) || name.startsWith(PROVIDERS)));
}

/** `base`: the directory for relative paths. Throws INVALID_ARGUMENT for values that Kafka would not use either. */
export function withStoredStores(written: KafkaFile, base: string, listener: StoredListener): ListenerSecurity {
  const { name, security, stored } = listener;
  // As for a variable, only Kafka's providers replace a placeholder.
  const added = [...stored].map(([key, value]) => ({
    key,
    value,
    variable: key,
    keyPlace: NOWHERE,
    valuePlace: NOWHERE,
  }));
  const file = new KafkaFile('', [...written.written(), ...added], written.environment);
  const isStored = (key: SslKey): boolean => stored.has(prefixOf(name) + key);
  const keyOf = (key: SslKey): string =>
    isStored(key) || file.isSet(prefixOf(name) + key) ? prefixOf(name) + key : key;
  const { certificateFile, keyFile, keyPassword, caFile, java } = withPaths(readStores(file, keyOf), base);
  const [hasKeyStore, hasTrustStore] = [OF_KEY_STORE.some(isStored), OF_TRUST_STORE.some(isStored)];
  if (hasKeyStore) refuseLikeKafka(file, keyOf, 'keystore', certificateFile);
  if (hasTrustStore) refuseLikeKafka(file, keyOf, 'truststore', caFile);
  if (hasTrustStore && security.caFile === null && caFile !== null)
    file.refuse(java.keys.caFile, "cannot be added to a listener that has no trust store in the node's file");
  const [first] = file.problems;
  if (first !== undefined) throw usageError(`${first.path.join('.')} ${first.message}`);
  return {
    ...security,
    ...(hasKeyStore && { certificateFile, keyFile, keyPassword }),
    ...(hasTrustStore && { caFile }),
    java: { ...(security.java ?? java), keys: java.keys },
  };
}

/** Quorate could read some stores that Kafka refuses. It would then trust an authority that Kafka keeps out. */
function refuseLikeKafka(
  file: KafkaFile,
  keyOf: (key: SslKey) => string,
  which: 'keystore' | 'truststore',
  reference: string | null,
): void {
  const [type, location, password] = [
    keyOf(`ssl.${which}.type`),
    keyOf(`ssl.${which}.location`),
    keyOf(`ssl.${which}.password`),
  ];
  const texts =
    which === 'keystore'
      ? (['certificate.chain', 'key'] as const).map((part) => keyOf(`ssl.keystore.${part}`))
      : [keyOf('ssl.truststore.certificates')];
  const isOwn = (key: string): boolean => key.startsWith('listener.name.') && file.has(key);
  for (const key of [type, location, ...texts]) if (isOwn(key) && !file.isSet(key)) file.refuse(key, 'is empty');
  const [text] = texts.filter((key) => file.isSet(key));
  const isPem = file.value(type) === 'PEM';
  if (text !== undefined) {
    if (file.isSet(location)) file.refuse(text, `cannot be used beside ${location}`);
    for (const key of texts) if (!file.isSet(key)) file.refuse(text, `needs ${key}`);
  }
  const isPemContent = text !== undefined || isPemFile(reference);
  if (isPemContent !== null && isPemContent !== isPem)
    file.refuse(type, isPem ? 'is PEM, but the store is not' : 'is not PEM, but the store is');
  if (isPem && (isOwn(password) || file.isSet(password))) file.refuse(password, 'cannot be used with the type PEM');
  if (!isPem && which === 'keystore' && !file.isSet(password)) file.refuse(location, `needs ${password}`);
}

/** null: it names no file that can be read. Loading the store then fails with the reason. */
function isPemFile(reference: string | null): boolean | null {
  const path = reference === null ? null : readReference(reference).path;
  if (path === null) return null;
  try {
    return readUserFile(path, 'store').includes('-----BEGIN ');
  } catch {
    return null;
  }
}
