import { beforeEach, test } from 'vitest';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { TOKENS } from '../world/driver-options.ts';
import { CommittedLog, completedCommand, receivedCommand } from './committed-log.ts';
import { breaks } from './fixture.ts';
import { TokenInvariants } from './token-invariants.ts';

const { tokenMaxLifetimeMs: MAX_MS, signToken } = TOKENS;
const token = (to: object = {}): MetadataRecord => ({
  kind: 'DelegationToken',
  tokenId: 'x',
  owner: 'User:alice',
  requester: 'User:alice',
  renewers: ['User:bob'],
  issueTimestampMs: 1000,
  expiryTimestampMs: 1100,
  maxTimestampMs: 1000 + MAX_MS,
  ...to,
});
const ask = (kind: 'RenewDelegationToken' | 'ExpireDelegationToken', who: string, periodMs: number | null = null) =>
  receivedCommand({
    kind,
    token: who === 'User:bob' ? { hmac: signToken?.('x') ?? new Uint8Array(0) } : { tokenId: 'x' },
    periodMs,
    validateOnly: false,
    requester: { principal: who, mayAll: false },
  });

let oracle: TokenInvariants;
let log: CommittedLog;
beforeEach(() => {
  oracle = new TokenInvariants();
  log = new CommittedLog(oracle);
});

test('reports a token that lives longer than allowed', () => {
  breaks('M32', () => log.commit(token({ maxTimestampMs: 1001 + MAX_MS })));
  breaks('M32', () => log.commit(token({ expiryTimestampMs: 1001 + MAX_MS })));
  log.commit(token());
});

test('reports a token that is renewed after it has expired', () => {
  log.commit(token());
  oracle.asked(ask('RenewDelegationToken', 'User:bob'));
  log.nowMs = 1100;
  log.commit(token({ expiryTimestampMs: 1200 }));
  log.nowMs = 1500;
  breaks('M32', () => log.commit(token({ expiryTimestampMs: 1600 })));
});

test('reports an expiry change that neither the owner nor a renewer requested', () => {
  log.commit(token());
  oracle.asked(ask('RenewDelegationToken', 'User:eve'));
  breaks('M32', () => log.commit(token({ expiryTimestampMs: 1200 })));
  oracle.asked(ask('RenewDelegationToken', 'User:bob'));
  log.commit(token({ expiryTimestampMs: 1200 }));
  breaks('M32', () => log.commit(token({ owner: 'User:eve' })));
});

test('reports a refusal to remove an expired token, but not a refusal to renew it', () => {
  const result = { code: 'DELEGATION_TOKEN_EXPIRED', message: '' } as const;
  const report = (kind: 'RenewDelegationToken' | 'ExpireDelegationToken', periodMs: number | null): void =>
    oracle.completed(completedCommand(ask(kind, 'User:alice', periodMs), { kind: 'reply', reply: { kind, result } }));
  report('RenewDelegationToken', null);
  report('ExpireDelegationToken', 5);
  breaks('M32', () => report('ExpireDelegationToken', null));
});
