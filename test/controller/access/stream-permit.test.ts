import { expect, test, vi } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import type { PluginVerdicts } from '../../../src/controller/access/client.ts';
import { type AppliedState, StreamPermit } from '../../../src/controller/access/stream-permit.ts';
import { accessState, allow, client, plugin } from './clients.ts';

const allowedAt = (endOffset: number): AppliedState => ({ state: accessState([allow('ALL', null)]), endOffset });
const deniedAt = (endOffset: number): AppliedState => ({ state: accessState(), endOffset });
const newPermit = (): StreamPermit => new StreamPermit(client('alice'), () => {});

test('permits records only when the state that allows them is committed', () => {
  const permit = newPermit();
  permit.update(allowedAt(10), 9);
  expect(permit.endOffset).toBeNull();
  permit.update(null, 10);
  expect(permit.endOffset).toBe(10);
  permit.update(allowedAt(20), 20);
  expect([permit.endOffset, permit.refusal]).toEqual([20, null]);
});

test('advances although the newest state is always ahead of the commit', () => {
  const permit = newPermit();
  permit.update(allowedAt(10), 0);
  permit.update(allowedAt(20), 5);
  permit.update(allowedAt(30), 10);
  expect(permit.endOffset).toBe(10);
});

test('ends the stream for good when the loss of the right is committed', () => {
  const permit = newPermit();
  permit.update(allowedAt(10), 10);
  permit.update(deniedAt(20), 19);
  expect(permit.refusal).toBeNull();
  permit.update(allowedAt(30), 30);
  expect([permit.endOffset, permit.refusal?.code]).toEqual([10, 'CLUSTER_AUTHORIZATION_FAILED']);
});

test('forgets a verdict whose state was rolled back', () => {
  const permit = newPermit();
  permit.update(allowedAt(10), 5);
  permit.rolledBack();
  permit.update(null, 10);
  expect(permit.endOffset).toBeNull();
});

test('gets only one verdict on each state', () => {
  const verdictOn = vi.fn(() => true);
  const permit = new StreamPermit(client('alice', { rules: plugin(verdictOn) }), () => {});
  permit.update(allowedAt(10), 10);
  permit.update(allowedAt(10), 10);
  expect(verdictOn).toHaveBeenCalledOnce();
});

test.each([
  ['goes on when it has responded', null, 20],
  ['ends the stream if it fails', failure('OVERLOADED', 'the authorizer does not respond'), null],
])('asks a Java authorizer once, and %s', (_, problem, endOffset) => {
  let verdict: boolean | null = null;
  const [askAgain, wake] = [vi.fn<PluginVerdicts['askAgain']>(), vi.fn()];
  const permit = new StreamPermit(client('alice', { rules: plugin(() => verdict, askAgain) }), wake);
  permit.update(allowedAt(10), 10);
  permit.update(allowedAt(20), 20);
  expect(askAgain).toHaveBeenCalledOnce();
  expect([permit.endOffset, permit.refusal]).toEqual([null, null]);
  verdict = true;
  askAgain.mock.lastCall?.[0](problem);
  expect(wake).toHaveBeenCalledOnce();
  permit.update(allowedAt(20), 20);
  expect([permit.endOffset, permit.refusal]).toEqual([endOffset, problem]);
});
