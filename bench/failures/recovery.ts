/** Brings Quorate's brokers back after a failure, with the commands that an operator would use. */
import type { BrokerDescription } from '../../src/schema/commands/commands.ts';
import { run } from '../../test/e2e/program.ts';
import { NODE_IDS, type NodeId } from '../../test/machines/addresses.ts';
import type { KafkaNodes } from '../../test/machines/kafka-nodes.ts';

type Listed = Pick<BrokerDescription, 'fenced' | 'sickness'> & { readonly id: number };

/**
 * Promotes the sick brokers, so that they return as soon as their symptom is gone. Returns why a broker does not serve
 * yet; null: all do.
 */
export async function promoteSick(nodes: KafkaNodes): Promise<string | null> {
  // Both commands may fail during an election. The caller tries again.
  const listed = await run(...onNode(nodes, 1, 'brokers', 'list', '--json'));
  if (listed.code !== 0) return listed.stderr.trim();
  const brokers: readonly Listed[] = JSON.parse(listed.stdout);
  const ids = brokers.filter(({ sickness }) => sickness).map(({ id }) => `${id}`);
  const promoted =
    ids.length === 0 ? null : await run(...onNode(nodes, 1, 'brokers', 'promote', ...ids, '--wait', '0'));
  if (promoted !== null && promoted.code !== 0) return promoted.stderr.trim();
  const out = brokers.find(({ fenced, sickness }) => fenced || sickness);
  return out === undefined ? null : `broker ${out.id} is ${out.sickness?.symptom ?? 'fenced'}`;
}

/**
 * After the second end of its broker, a node waits longer before it starts the broker, and half a minute before it is
 * ready. This restarts such a node, so that it forgets.
 */
export async function restartIfRelapsed({ machines }: KafkaNodes, node: NodeId): Promise<void> {
  const sinceStart = machines.log(node).split('"event":"process-started"').at(-1) ?? '';
  if ([...sinceStart.matchAll(/"event":"kafka-broker-ended"/g)].length < 2) return;
  const kill = { kind: 'killed-node', node } as const;
  machines.inject(kill);
  await machines.mend(kill);
}

/** Why a node is not ready; null: all are. */
export async function readinessProblem(nodes: KafkaNodes): Promise<string | null> {
  const outcomes = await Promise.all(NODE_IDS.map((node) => run(...onNode(nodes, node, 'ready'))));
  const failed = outcomes.find(({ code }) => code !== 0);
  return failed === undefined ? null : `${failed.stdout}${failed.stderr}`.trim();
}

function onNode(nodes: KafkaNodes, node: NodeId, ...words: readonly string[]): Parameters<typeof run> {
  return [[...words, '-c', nodes.file(node)], { wrapper: nodes.machines.wrapper(node) }];
}
