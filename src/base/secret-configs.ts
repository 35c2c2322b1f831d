/** Recognises secret settings by their names. */

/** Shown instead of a secret. */
export const HIDDEN = '(hidden)';

/**
 * Names of keys, certificates and other secrets, also with a listener's prefix. Brokers and their plugins have settings
 * of their own, of which only the names are known here.
 */
const SECRET =
  /password|passphrase|secret|jaas|token|credential|(api|access|private|signing|encryption)[._-]?key|keystore\.key$|certificate\.chain$|truststore\.certificates$/i;

/** Whether to hide the value of this setting. */
export function isSecretConfig(name: string): boolean {
  return SECRET.test(name);
}
