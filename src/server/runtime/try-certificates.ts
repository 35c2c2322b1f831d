/** Tries a controller's certificates with the code that will serve: against itself, and against the voters that run. */
import { usageError } from '../../base/common-errors.ts';
import { addressText } from '../../config/address.ts';
import { asksForCertificate, type NodeConfig, type PortConfig, QUORATE } from '../../config/config.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { tryVoter, type VoterFinding } from '../../net/kafka/try-voter.ts';
import type { Renewal } from '../../net/tls/check-renewal.ts';
import type { TlsContext } from '../../net/tls/tls-context.ts';
import { tryHandshake } from '../../net/tls/try-handshake.ts';

export const WAYS_OUT = 'See docs/certificates.md#what-quorate-refuses';

/** Why the listener cannot work with these certificates; null: it can. `hasBroker`: the node's broker connects too. */
export async function ownProblem(
  config: NodeConfig,
  port: PortConfig,
  context: TlsContext,
  hasBroker: boolean,
): Promise<string | null> {
  const { security, names } = port;
  const isForNodes = names.includes(QUORATE) && (hasBroker || otherVoters(config).length > 0);
  const reached = config.endpoints.find(({ name }) => name === QUORATE)?.host || null;
  // The trust store of another listener may be only for its clients. Then this client trusts the certificate itself.
  const client = isForNodes ? context : { ...context, javaTrust: context.cert ?? '' };
  const host = isForNodes && security.checkHostName ? reached : null;
  const failed = await tryHandshake({
    client,
    server: context,
    host,
    // A node presents its certificate also where it is optional, and is rejected if that is not accepted.
    mutual: isForNodes && (asksForCertificate(security) || security.java?.requestsCertificate === true),
  });
  if (failed === null) return null;
  const { certificateFile = 'certificateFile', caFile = 'caFile', cipherSuites } = security.java?.keys ?? {};
  const keys = [certificateFile, failed.atFault === null ? cipherSuites : caFile].filter(Boolean).join(' and ');
  const isDefault = security.java !== undefined && security.caFile === null && failed.atFault !== null;
  const hint = isDefault ? ` Without ${caFile}, it trusts what Java would with these variables.` : '';
  return `this node cannot connect to a node with the same files, because ${failed.problem}.${hint} Check ${keys}. ${WAYS_OUT}`;
}

/** Tries each running voter. Those that work have no finding. */
export async function voterFindings(
  config: NodeConfig,
  port: PortConfig,
  context: TlsContext,
): Promise<readonly VoterFinding[]> {
  const findings = await Promise.all(addressesFor(config, port).map((address) => tryAt(address, port, context)));
  return findings.filter((finding) => finding !== null);
}

/** Rejects if a voter works with the old files, but not with the new. */
export async function tryRenewal(config: NodeConfig, port: PortConfig, { old, next }: Renewal): Promise<void> {
  const [first] = (await lostVoters(config, port, { old, next })).values();
  if (first !== undefined)
    throw usageError(`with the new files, ${first}. All nodes must trust a CA before it is used`);
}

/** Why each voter fails, by its address. */
export type LostVoters = ReadonlyMap<string, string>;

export interface VoterComparison extends Pick<Renewal, 'old' | 'next'> {
  /** The result of the trial before. These voters stay lost until they work. */
  readonly earlier?: LostVoters;
  /** If `next` leaves the node no majority, all voters that fail are lost. They may have stores of the same kind. */
  readonly needsMajority?: boolean;
}

/** The voters that work with the old stores, but not with the new. One that fails with both must not block them. */
export async function lostVoters(config: NodeConfig, port: PortConfig, trial: VoterComparison): Promise<LostVoters> {
  const { old, next, earlier, needsMajority = false } = trial;
  const tried = await Promise.all(
    addressesFor(config, port).map(async (address) => ({ address, finding: await tryAt(address, port, next, true) })),
  );
  const isCutOff = needsMajority && 2 * tried.filter(({ finding }) => finding?.hasFailed).length > tried.length;
  const lost = await Promise.all(
    tried.map(async ({ address, finding }): Promise<readonly (readonly [string, string])[]> => {
      if (finding === null) return [];
      if (earlier?.has(address)) {
        const silent = `the controller at ${address} has failed the last trial, and does not respond now`;
        return [[address, finding.hasFailed ? finding.message : silent]];
      }
      const isLost = finding.hasFailed && (isCutOff || !(await tryAt(address, port, old))?.hasFailed);
      return isLost ? [[address, finding.message]] : [];
    }),
  );
  return new Map(lost.flat());
}

function tryAt(address: string, port: PortConfig, context: TlsContext, mustRun = false): Promise<VoterFinding | null> {
  const { checkHostName, protocol, sasl } = port.security;
  const user = sasl?.needsCertificate ? sasl.controller : null;
  return tryVoter({ address, certificates: { context, checkHostName }, isMutual: protocol === 'mtls', user, mustRun });
}

function addressesFor(config: NodeConfig, { names }: PortConfig): readonly string[] {
  return names.includes(QUORATE) ? otherVoters(config) : [];
}

/** As far as the configuration names them. */
function otherVoters({ controllers, bootstrapServers, endpoints }: NodeConfig): readonly string[] {
  const own = endpoints.map(addressText);
  const all = [
    ...controllers.flatMap((each) => quorateAddresses(each.endpoints)),
    ...bootstrapServers.map(addressText),
  ];
  return [...new Set(all)].filter((address) => !own.includes(address));
}
