/** The options for a library that opens its own connections. */
import type { ConnectionOptions, DetailedPeerCertificate } from 'node:tls';
import { fingerprintOf, linkedChain } from './chains.ts';
import { hostProblem } from './host-check.ts';
import { chainProblem, entryProblem, usageProblem } from './java/restrictions.ts';
import { refuseIfThrown } from './peer-verdict.ts';
import { subjectOf } from './subject.ts';
import { type Certificates, UntrustedServerError } from './tls-client.ts';
import { clientOptions, javaTrustIn, type TlsContext } from './tls-context.ts';

/** Node then ends the connection at each "no" of OpenSSL. So OpenSSL gets the entries of a Java trust store too. */
export function libraryOptions({ context, checkHostName }: Certificates): ConnectionOptions {
  return {
    ...clientOptions(context),
    ...(context.javaTrust && { ca: `${context.javaTrust}\n${context.ca}` }),
    checkServerIdentity: (host, shown) => {
      const problem = refuseIfThrown(
        () =>
          javaProblem(shown as DetailedPeerCertificate, context) ??
          (checkHostName ? hostProblem(host, shown.raw, context) : null),
      );
      return problem === null ? undefined : new UntrustedServerError(problem);
    },
  };
}

function javaProblem(shown: DetailedPeerCertificate, { javaTrust }: TlsContext): string | null {
  if (javaTrust === undefined) return null;
  const trust = javaTrustIn(javaTrust);
  const entry = trust.entryWith(fingerprintOf(shown.raw));
  if (entry !== undefined) return entryProblem(entry);
  return (
    usageProblem(shown.raw, 'digitalSignature', () => subjectOf(shown.raw)) ?? chainProblem(linkedChain(shown), trust)
  );
}
