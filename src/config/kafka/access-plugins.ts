/** Reads which authorizer and which principal builders of a Kafka file must run in Java. */
import type { AccessPluginsConfig } from '../config.ts';
import type { KafkaFile } from './kafka-file.ts';
import { AUTHORIZER_KEY, BUILDER_KEY } from './kafka-keys.ts';

const STANDARD_AUTHORIZER = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';
const DEFAULT_BUILDER = 'org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder';
/** It keeps Kafka's names and format. The token that it adds matters only to a Java authorizer. */
const STRIMZI_BUILDER = 'io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder';

/** `protocols`: those of the controller's listeners, by name. null: Quorate does the same without Java. */
export function readAccessPlugins(file: KafkaFile, protocols: ReadonlyMap<string, string>): AccessPluginsConfig | null {
  const written = file.value(AUTHORIZER_KEY);
  const authorizer = written === STANDARD_AUTHORIZER ? null : written;
  const listeners = [...protocols].map(([name, protocol]) => {
    const own = `listener.name.${name.toLowerCase()}.${BUILDER_KEY}`;
    const key = file.has(own) ? own : BUILDER_KEY;
    const builder = file.value(key);
    const isBuiltIn = builder === DEFAULT_BUILDER || (builder === STRIMZI_BUILDER && authorizer === null);
    file.setBy('security.plugins.listeners', key);
    return { name, protocol, principalBuilder: isBuiltIn ? null : builder };
  });
  file.setBy('security.plugins.authorizer', AUTHORIZER_KEY);
  const needsJava = authorizer !== null || listeners.some(({ principalBuilder }) => principalBuilder !== null);
  return needsJava ? { authorizer, listeners } : null;
}
