/** Brings Quorate's brokers back after a failure, with the commands that an operator would use. */
import { EARLY_FAILOVER_TOPICS } from '../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../src/base/lossless-topics.ts';
import type { BrokerDescription } from '../../src/schema/commands/commands.ts';
import { run } from '../e2e/program.ts';
import type { NodeId } from './addresses.ts';
import type { KafkaNodes } from './kafka-nodes.ts';

type Listed = Pick<BrokerDescription, 'fenced' | 'sickness'> & { readonly id: number };

/** Why a broker does not serve yet; null: all do. A promoted broker returns as soon as its symptom is gone. */
export async function sicknessProblem(nodes: KafkaNodes, shouldPromote: boolean): Promise<string | null> {
  const [voter = 1] = nodes.voters;
  // Both commands may fail during an election. The caller tries again.
  const listed = await run(...onNode(nodes, voter, 'brokers', 'list', '--json'));
  if (listed.code !== 0) return listed.stderr.trim();
  const brokers: readonly Listed[] = JSON.parse(listed.stdout);
  const ids = brokers.filter(({ sickness }) => shouldPromote && sickness).map(({ id }) => id);
  const problem = ids.length === 0 ? null : await promotionProblem(nodes, ids);
  if (problem !== null) return problem;
  const out = brokers.find(({ fenced, sickness }) => fenced || sickness);
  return out === undefined ? null : `broker ${out.id} is ${out.sickness?.symptom ?? 'fenced'}`;
}

/** Promotes the brokers. Returns why that failed, as it may during an election; null: it succeeded. */
export async function promotionProblem(nodes: KafkaNodes, ids: readonly number[]): Promise<string | null> {
  const { code, stderr } = await run(
    ...onNode(nodes, nodes.voters[0] ?? 1, 'brokers', 'promote', ...ids.map(String), '--wait', '0'),
  );
  return code === 0 ? null : stderr.trim();
}

/**
 * After the second end of its broker, a node waits longer before it starts the broker, and half a minute before it is
 * ready. This restarts such a node, so that it forgets. Returns whether it did.
 */
export async function restartIfRelapsed({ machines }: KafkaNodes, node: NodeId): Promise<boolean> {
  const sinceStart = machines.log(node).split('"event":"process-started"').at(-1) ?? '';
  if ([...sinceStart.matchAll(/"event":"kafka-broker-ended"/g)].length < 2) return false;
  const kill = { kind: 'killed-node', node } as const;
  machines.inject(kill);
  await machines.mend(kill);
  return true;
}

/** Why a node is not ready; null: all are. */
export async function readinessProblem(nodes: KafkaNodes): Promise<string | null> {
  const outcomes = await Promise.all(nodes.voters.map((node) => run(...onNode(nodes, node, 'ready'))));
  const failed = outcomes.find(({ code }) => code !== 0);
  return failed === undefined ? null : `${failed.stdout}${failed.stderr}`.trim();
}

/** Lets a topic keep its leaders on a sick broker. */
export async function chooseLossless(nodes: KafkaNodes, topic: string): Promise<void> {
  await operate(nodes, 'configs', 'alter', '--broker-defaults', '--add-config', `${LOSSLESS_TOPICS}=${topic}`);
}

/** Lets these topics leave a sick broker early, whatever their producers are. */
export async function chooseEarlyFailover(nodes: KafkaNodes, pattern: string): Promise<void> {
  await operate(nodes, 'configs', 'alter', '--broker-defaults', '--add-config', `${EARLY_FAILOVER_TOPICS}=${pattern}`);
}

/** Makes the controller forget the broker's last failure. It would take the next one for a relapse, or for the load. */
export async function forgive(nodes: KafkaNodes, ...ids: readonly NodeId[]): Promise<void> {
  await operate(nodes, 'brokers', 'promote', ...ids.map(String), '--wait', '0');
}

/** Runs a command of Quorate, and returns its output. */
export async function operate(nodes: KafkaNodes, ...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await run(...onNode(nodes, nodes.voters[0] ?? 1, ...words));
  if (code !== 0) throw new Error(`${stderr}${stdout}`);
  return stdout;
}

function onNode(nodes: KafkaNodes, node: NodeId, ...words: readonly string[]): Parameters<typeof run> {
  return [[...words, '-c', nodes.file(node)], { wrapper: nodes.machines.wrapper(node) }];
}
