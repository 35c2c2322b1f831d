/** How large a chain of certificates may be. Each is in the bytes that were sent, which need not be valid DER. */

/** Java's defaults for `jdk.tls.maxCertificateChainLength` and `jdk.tls.maxHandshakeMessageSize`. */
const MAX_CERTIFICATES = 10;
export const MAX_MESSAGE_BYTES = 32_768;

/** So many take OpenSSL up to about 60 ms. A chain of 8 KiB may have several hundred constraints. */
const MAX_COMPARISONS = 4_000_000;
const NAME_CONSTRAINTS_OID = Buffer.from('551d1e', 'hex');
/** Each constraint is a sequence, whose tag has one of these forms in BER. */
const SEQUENCE_TAGS: readonly number[] = [0x30, 0x3f];
const MIN_NAME_BYTES = 2;

/** Java's verdict, as the end of a sentence that begins with "it"; null: the chain is within the limits. */
export function sizeProblem(chain: readonly Buffer[]): string | null {
  if (chain.length <= MAX_CERTIFICATES && bytesIn(chain) <= MAX_MESSAGE_BYTES) return null;
  return `its chain has more than ${MAX_CERTIFICATES} certificates or ${MAX_MESSAGE_BYTES} bytes, which Java refuses too`;
}

/**
 * The same for the client of a port. OpenSSL compares each name with each name constraint above it, even in a chain
 * that it does not trust. Their numbers are overestimated from the bytes, so that no encoding can hide any.
 */
export function clientChainProblem(chain: readonly Buffer[]): string | null {
  const constraints = chain
    .filter((certificate) => certificate.includes(NAME_CONSTRAINTS_OID))
    .reduce((sum, certificate) => sum + certificate.filter((byte) => SEQUENCE_TAGS.includes(byte)).length, 0);
  const isCostly = (constraints * bytesIn(chain)) / MIN_NAME_BYTES > MAX_COMPARISONS;
  const way = 'use a CA with fewer constraints, or a certificate with fewer names';
  return sizeProblem(chain) ?? (isCostly ? `its chain has too many name constraints for its size: ${way}` : null);
}

function bytesIn(chain: readonly Buffer[]): number {
  return chain.reduce((sum, { length }) => sum + length, 0);
}
