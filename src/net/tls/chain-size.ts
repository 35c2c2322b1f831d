/** How large a chain of certificates may be. Every port applies these limits to its clients. */
import type { X509Certificate } from 'node:crypto';

/** Java's defaults for `jdk.tls.maxCertificateChainLength` and `jdk.tls.maxHandshakeMessageSize`. */
const MAX_CERTIFICATES = 10;
export const MAX_MESSAGE_BYTES = 32_768;

/** The end of a sentence that begins with "it"; null: the chain is within the limits. */
export function sizeProblem(certificates: number, bytes: number): string | null {
  if (certificates <= MAX_CERTIFICATES && bytes <= MAX_MESSAGE_BYTES) return null;
  return `its chain has more than ${MAX_CERTIFICATES} certificates or ${MAX_MESSAGE_BYTES} bytes, which Java refuses too`;
}

export function chainSizeProblem(chain: readonly X509Certificate[]): string | null {
  const bytes = chain.reduce((sum, { raw }) => sum + raw.length, 0);
  return sizeProblem(chain.length, bytes);
}
