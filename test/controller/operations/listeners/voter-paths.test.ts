import { expect, test } from 'vitest';
import { UNCHECKED_LISTENERS } from '../../../../src/base/unchecked-listeners.ts';
import type { CheckHealthReply, ReportNodeCommand, ReportNodeReply } from '../../../../src/schema/commands/commands.ts';
import type { NodeRun } from '../../../../src/schema/commands/node-run.ts';
import type {
  ConnectFailure,
  UnreachableVoter,
  VoterFailure,
  VoterTarget,
} from '../../../../src/schema/commands/reports/voter-checks.ts';
import { changeSettings, startBroker } from '../../requests.ts';
import { activeWorld, type World } from '../../world.ts';

const TIMEOUT: ConnectFailure = { cause: 'TIMEOUT', detail: 'no response in time' };
const RUN: NodeRun = {
  runId: 'first',
  changes: [],
  problem: null,
  isStopping: false,
  hasFailedStart: false,
  check: null,
};
const NODE = { kind: 'ReportNode', isOverloaded: false, disks: [], brokers: [] } as const;

/** Voters 1 to 3, of which 1 is active, the observer 4, and the brokers 101 to 103. */
function cluster(): World {
  const world = activeWorld();
  const unknown = { directoryId: null, msSinceLastFetch: 0, newestMetadataVersion: null, newestQuorateVersion: null };
  world.nodeId = 1;
  world.otherControllers = [2, 3, 4].map((id) => ({ id, isVoter: id < 4, ...unknown }));
  for (const id of [101, 102, 103]) startBroker(world, id);
  for (const id of [1, 2, 3, 4]) send(world, ofController(id));
  return world;
}

function ofController(nodeId: number, run: Partial<NodeRun> = {}): ReportNodeCommand {
  const controllerListeners = [
    { name: 'QUORATE', host: `host${nodeId}`, port: 9090, securityProtocol: 'SSL' },
    { name: 'CONTROLLER', host: `host${nodeId}`, port: 9093, securityProtocol: 'SSL' },
  ] as const;
  const parts = { listeners: { controllerListeners, sightings: [] }, voters: { listenerName: null, failures: [] } };
  return { ...NODE, nodeId, hasBroker: false, run: { ...RUN, ...run }, ...parts };
}

function ofBroker(nodeId: number, ...failures: readonly VoterFailure[]): ReportNodeCommand {
  const listeners = { controllerListeners: [], sightings: [] };
  return { ...NODE, nodeId, hasBroker: true, listeners, voters: { listenerName: 'CONTROLLER', failures } };
}

function failureAt(voterId: number, more: Partial<VoterFailure> = {}): VoterFailure {
  return { voterId, runId: 'first', address: `host${voterId}:9093`, ...TIMEOUT, ...more };
}

function send(world: World, report: ReportNodeCommand): readonly VoterTarget[] | undefined {
  return (world.run(report).reply as ReportNodeReply).voters;
}

function addressesFor(world: World, report: ReportNodeCommand): readonly string[] | undefined {
  return send(world, report)?.map(({ address }) => address);
}

function unreachable(world: World): readonly UnreachableVoter[] {
  return (world.run({ kind: 'CheckHealth' }).reply as CheckHealthReply).unreachableVoters ?? [];
}

test('gives each node the other voters, at the listener that it uses', () => {
  const world = cluster();
  expect(addressesFor(world, ofBroker(101))).toEqual(['host1:9093', 'host2:9093', 'host3:9093']);
  expect(addressesFor(world, ofController(2))).toEqual(['host1:9090', 'host3:9090']);
});

test('gives no voters to a node of an earlier release', () => {
  expect(send(cluster(), { ...ofBroker(101), voters: undefined })).toBeUndefined();
});

test('leaves out a listener that an operator has excluded', () => {
  const world = cluster();
  changeSettings(world, { resourceType: 'BROKER', resourceName: '' }, { [UNCHECKED_LISTENERS]: '2:CONTROLLER' });
  expect(addressesFor(world, ofBroker(101))).toEqual(['host1:9093', 'host3:9093']);
});

test('groups the nodes by voter and cause, and writes no record', () => {
  const world = cluster();
  const { endOffset } = world;
  const login = { cause: 'LOGIN', detail: 'wrong password' } as const;
  send(world, ofBroker(103, failureAt(3)));
  send(world, ofBroker(102, failureAt(3, login)));
  send(world, ofBroker(101, failureAt(3)));
  expect(world.endOffset).toBe(endOffset);
  expect(unreachable(world)).toEqual([
    { voterId: 3, address: 'host3:9093', nodeIds: [101, 103], ...TIMEOUT },
    { voterId: 3, address: 'host3:9093', nodeIds: [102], ...login },
  ]);
});

test.each<[string, ReportNodeCommand]>([
  ['the voter is stopping', ofController(3, { isStopping: true })],
  ['the voter has restarted', ofController(3, { runId: 'second' })],
  ['the node is stopping', { ...ofBroker(101, failureAt(3)), run: { ...RUN, isStopping: true } }],
  ['it was at another address', ofBroker(101, failureAt(3, { address: 'old:9093' }))],
  ['the node no longer reports it', ofBroker(101)],
])('a failure does not count if %s', (_, report) => {
  const world = cluster();
  send(world, ofBroker(101, failureAt(3)));
  expect(unreachable(world)).toHaveLength(1);
  send(world, report);
  expect(unreachable(world)).toEqual([]);
});

test.each<[string, ReportNodeCommand]>([
  ['voter', ofBroker(101, failureAt(3))],
  ['node', ofController(3)],
])('a failure does not count once the %s has fallen silent', (_, reportOfOther) => {
  const world = cluster();
  send(world, ofBroker(101, failureAt(3)));
  world.nowMs += 7_000;
  send(world, reportOfOther);
  expect(unreachable(world)).toEqual([]);
});
