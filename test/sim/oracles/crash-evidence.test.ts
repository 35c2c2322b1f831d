import { expect, test } from 'vitest';
import type { ConnectionEvidence, ListenerEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import { register } from './committed-log.ts';
import { CrashEvidence } from './crash-evidence.ts';
import { node } from './fixture.ts';

const BROKER = { brokerId: 1, brokerEpoch: 0 };
const OTHER = { brokerId: 2, brokerEpoch: 1 };

type ControllerStep = 'follower' | 'leader' | 'pause of 1 s';
type Step =
  | ConnectionEvidence['kind']
  | ListenerEvidence['kind']
  | ControllerStep
  | 'the other broker is lost'
  | 'a proxy accepts'
  | number;

/** Plays the steps at one controller. A number lets that many milliseconds pass. */
function provesCrash(steps: readonly Step[]): boolean {
  let nowMs = 0;
  const oracle = new CrashEvidence({ now: () => nowMs, disconnectTimeoutMs: 2000 });
  const view = node(1, {});
  view.state.apply(register(1, 0), 0);
  oracle.started(view);
  for (const step of steps) {
    if (typeof step === 'number') nowMs += step;
    else if (step === 'follower' || step === 'leader') oracle.afterEvent(node(1, { role: step }));
    else if (step === 'pause of 1 s') oracle.paused(1, nowMs + 1000);
    else if (step === 'connected' || step === 'disconnected') oracle.evidenceSeen(view, { kind: step, brokerId: 1 });
    else if (step === 'the other broker is lost')
      for (const kind of ['connected', 'disconnected'] as const)
        oracle.evidenceSeen(view, { kind, brokerId: OTHER.brokerId });
    else if (step === 'a proxy accepts')
      oracle.evidenceSeen(view, { kind: 'listenerAccepted', ...BROKER, address: 'proxy:443' });
    else oracle.evidenceSeen(view, { kind: step, ...BROKER, address: 'broker:9092' });
  }
  return oracle.provesCrash(1, BROKER, 0, [BROKER, OTHER]);
}

const SERVED: readonly Step[] = ['leader', 'connected', 1000];
const WATCHED: readonly Step[] = ['listenerAccepted', ...SERVED];
const STANDBY: readonly Step[] = ['listenerAccepted', 1000];
const REFUSED: readonly Step[] = ['listenerClosed', 'listenerRefused'];
const OUTAGE: readonly Step[] = ['the other broker is lost', 'disconnected', 10];
const RESET: readonly Step[] = ['listenerClosed', 'listenerAccepted'];

test.each<[string, readonly Step[]]>([
  ['a listener that refuses when the connections close', [...WATCHED, ...REFUSED, 'disconnected']],
  ['a refusal while a proxy holds another connection', ['a proxy accepts', ...WATCHED, ...REFUSED, 'disconnected']],
  ['a proxy that drops connections', [...WATCHED, 'disconnected', ...RESET, ...RESET, ...RESET, 'listenerClosed']],
  ['a broker that does not reconnect in time', [...SERVED, 'disconnected', 2000]],
  ['a listener that refuses when the leader is lost', [...STANDBY, 'follower', ...REFUSED, 600, 'leader']],
  ['a refusal that lasts while most brokers are missing', [...WATCHED, ...OUTAGE, ...REFUSED, 2000]],
  ['a timeout that ended before an outage', [...SERVED, 'disconnected', 2000, 'the other broker is lost']],
])('accepts %s as evidence of a crash', (_name, steps) => {
  expect(provesCrash(steps)).toBe(true);
});

test.each<[string, readonly Step[]]>([
  ['an address that never accepted', ['listenerRefused', ...SERVED, 'disconnected', 1000]],
  [
    'a timeout while a proxy holds a connection',
    ['a proxy accepts', ...WATCHED, 'disconnected', 'listenerClosed', 3000],
  ],
  ['a refusal while the broker is connected', [...WATCHED, ...REFUSED, 3000]],
  ['a firewall from before the connections closed', [...WATCHED, ...REFUSED, 600, 'disconnected']],
  ['a firewall from before the fail-over', [...STANDBY, ...REFUSED, 600, 'follower', 'leader', 3000]],
  ['a reset of all connections', [...WATCHED, 'disconnected', ...RESET, 1000]],
  ['a missing broker whose listener holds its connection', [...WATCHED, 'disconnected', 3000]],
  ['a broker that has not found the new leader', ['follower', 'leader', 3000]],
  ['the time in which the controller was paused', [...SERVED, 'disconnected', 'pause of 1 s', 2500]],
  ['a new refusal while most brokers are missing', [...WATCHED, ...OUTAGE, ...REFUSED, 1000]],
  ['a lost connection while most brokers are missing', [...SERVED, ...OUTAGE, 5000]],
])('rejects %s as evidence of a crash', (_name, steps) => {
  expect(provesCrash(steps)).toBe(false);
});
