import { isFailure } from '../../../src/base/error.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { RecordOf } from '../../../src/metadata/records.ts';
import type { DelegationToken } from '../../../src/metadata/security/security-records.ts';
import { TOKENS } from '../world/driver-options.ts';
import { type CompletedCommand, type PlacedRecord, type ReceivedCommand, RecordOracle } from './oracle.ts';

/** Maximum time between a decision and its batch. */
const DECIDED_MS = 100;

/** Invariants on delegation tokens. L13 checks after healing that expired tokens are removed. */
export class TokenInvariants extends RecordOracle {
  readonly id = 'M32';
  readonly invariant =
    'no delegation token outlives its maximum, or comes back once it has expired; its owner and renewers can always end it, and nobody else changes its end';
  /** Requests to change the expiry, by token. */
  readonly #asked = new Map<string, Set<string>>();

  override asked({ command }: ReceivedCommand): void {
    if (command.kind !== 'RenewDelegationToken' && command.kind !== 'ExpireDelegationToken') return;
    const { token, requester } = command;
    const id = 'tokenId' in token ? token.tokenId : new TextDecoder().decode(token.hmac).slice('of '.length);
    const people = this.#asked.get(id) ?? new Set();
    this.#asked.set(id, people.add(requester?.principal ?? 'nobody'));
  }

  override completed({ command, result }: CompletedCommand): void {
    if (result.kind !== 'reply' || command.kind !== 'ExpireDelegationToken') return;
    const { reply } = result;
    const reports = reply.kind === command.kind && isFailure(reply.result) && reply.result.code;
    if (command.periodMs === null && reports === 'DELEGATION_TOKEN_EXPIRED')
      this.fail('a token that has expired cannot be removed');
  }

  override before({ record, appendTimeMs }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'DelegationToken') return;
    const { tokenId, issueTimestampMs, expiryTimestampMs, maxTimestampMs } = record;
    if (expiryTimestampMs > maxTimestampMs) this.fail(`token ${tokenId} expires after its maximum`);
    if (maxTimestampMs - issueTimestampMs > TOKENS.tokenMaxLifetimeMs)
      this.fail(`token ${tokenId} may last ${maxTimestampMs - issueTimestampMs} ms`);
    const existing = state.delegationTokens.get(tokenId);
    if (existing === undefined) this.countCheck('M32: a delegation token is made');
    else {
      if (existing.expiryTimestampMs < appendTimeMs - DECIDED_MS)
        this.fail(
          `token ${tokenId} gets another end ${appendTimeMs - existing.expiryTimestampMs} ms after it has expired`,
        );
      this.#checkChange(existing, record);
    }
  }

  #checkChange(before: DelegationToken, { kind: _, ...after }: RecordOf<'DelegationToken'>): void {
    const { tokenId, expiryTimestampMs } = after;
    this.countCheck('M32: a delegation token gets another end');
    if (JSON.stringify({ ...before, expiryTimestampMs }) !== JSON.stringify({ ...before, ...after }))
      this.fail(`token ${tokenId} has changed in more than its end`);
    const people = [...(this.#asked.get(tokenId) ?? [])];
    if (!people.some((each) => each === before.owner || before.renewers.includes(each)))
      this.fail(`token ${tokenId} of ${before.owner} has another end, for which only [${people.join(', ')}] asked`);
  }
}
