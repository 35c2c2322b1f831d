/** Which delegation tokens a client may see. The rule is that of Kafka's brokers. */
import type { DelegationToken } from '../../metadata/security/security-records.ts';
import type { Reply } from '../../schema/commands/commands.ts';
import type { AccessState, Client } from './client.ts';
import type { Rights } from './rights.ts';

/** Gets the verdicts now, and returns the function that takes the other tokens out of a reply. */
export function tokenFilter(
  { principal }: Client,
  rights: Rights,
  { delegationTokens }: AccessState,
): <R extends Reply>(reply: R) => R {
  const maySee = ({ tokenId, owner, requester, renewers }: DelegationToken): boolean =>
    [owner, requester, ...renewers].some((name) => name === principal.name) ||
    rights.allowsQuietly({ operation: 'DESCRIBE', resourceType: 'DELEGATION_TOKEN', resourceName: tokenId }) ||
    rights.allowsQuietly({ operation: 'DESCRIBE_TOKENS', resourceType: 'USER', resourceName: owner });
  const visible = new Set([...(delegationTokens?.values() ?? [])].filter(maySee).map(({ tokenId }) => tokenId));
  return (reply) =>
    reply.kind === 'DescribeDelegationToken'
      ? { ...reply, tokens: reply.tokens.filter(({ tokenId }) => visible.has(tokenId)) }
      : reply;
}
