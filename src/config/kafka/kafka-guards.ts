/**
 * Rejects keys of a Kafka file by which Kafka's controllers protect something, and Quorate cannot: most name a Java
 * class. If the key were ignored, the controller would start without the protection. So the operator has to write
 * something else, or to name the key in `quorate.ignored.keys`.
 */
import { shown } from '../config-problem.ts';
import type { KafkaFile } from './kafka-file.ts';
import { IGNORED_KEYS_KEY } from './kafka-keys.ts';

interface Guard {
  /** The key may also follow `listener.name.NAME.`, with or without the name of a mechanism. */
  readonly key: string;
  /** What the key does. Follows "which" in the message. */
  readonly task: string;
  /** What to write instead. */
  readonly instead: string;
  /** Values for which Quorate does the same. */
  readonly known: readonly string[];
  /** The key matters only if a listener of the controller has such a protocol. */
  readonly protocol?: RegExp;
}

const GUARDS: readonly Guard[] = [
  {
    key: 'client.quota.callback.class',
    task: 'limits the requests of clients',
    instead: 'quotas in the metadata (quorate quotas alter)',
    // It limits only what brokers serve.
    known: ['io.strimzi.kafka.quotas.StaticQuotaCallback'],
  },
  {
    key: 'ssl.engine.factory.class',
    task: 'sets up TLS',
    instead: 'ssl.keystore.location and ssl.truststore.location',
    known: ['org.apache.kafka.common.security.ssl.DefaultSslEngineFactory'],
    protocol: /SSL/,
  },
  {
    key: 'ssl.trustmanager.algorithm',
    task: 'decides which certificates are trusted',
    instead: 'PKIX',
    known: ['PKIX', 'SunX509', 'X509', 'X.509'],
    protocol: /SSL/,
  },
  {
    key: 'ssl.keymanager.algorithm',
    task: 'decides which certificate the node presents',
    instead: 'SunX509',
    known: ['SunX509', 'PKIX', 'NewSunX509'],
    protocol: /SSL/,
  },
  {
    key: 'ssl.provider',
    task: 'decides which algorithms are allowed',
    instead: 'ssl.enabled.protocols and ssl.cipher.suites',
    known: ['SunJSSE'],
    protocol: /SSL/,
  },
];

/** Rejects such keys. `protocols`: those of the controller's listeners, by name. */
export function refuseGuards(file: KafkaFile, protocols: ReadonlyMap<string, string>): void {
  for (const key of file.keys()) {
    const [, listener, ofListener] = /^listener\.name\.([^.]+)\.(.+)$/.exec(key) ?? [];
    const bare = ofListener ?? key;
    const guard = GUARDS.find(
      (each) => bare === each.key || (ofListener !== undefined && bare.endsWith(`.${each.key}`)),
    );
    if (guard === undefined) continue;
    // A listener that has its own value does not use the one for all listeners.
    const isOverridden = (name: string): boolean =>
      guard.protocol !== undefined && file.has(`listener.name.${name}.${key}`);
    const concerned = [...protocols].filter(([name]) =>
      listener === undefined ? !isOverridden(name.toLowerCase()) : name.toLowerCase() === listener,
    );
    if (!concerned.some(([, protocol]) => (guard.protocol ?? /^/).test(protocol))) continue;
    const name = file.value(key);
    if (name === null || guard.known.includes(name)) continue;
    const way = `${IGNORED_KEYS_KEY}=${[...file.ignored, key].join(',')} to start without it`;
    file.refuse(
      key,
      `is ${shown(name)}, which ${guard.task}, but the controller does not run that kind of class; allowed: ${guard.instead}, or ${way}`,
    );
  }
}
