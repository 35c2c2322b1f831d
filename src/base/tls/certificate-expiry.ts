/** What `doctor` and health say about the dates of certificates. */

/** A whole month leaves enough time to get a new certificate from another department. */
export const EXPIRY_NOTICE_MS = 31 * 86_400_000;

export const AUTHORITY_ADVICE =
  'renew or replace it, because most clients other than Java reject an expired CA certificate (docs/certificates.md#dates)';
