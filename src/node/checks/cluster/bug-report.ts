/** Chooses the files of the archive for a bug report. It reads no messages, users, tokens or metadata records. */
import { collectAudit } from '../../../client/collect-audit.ts';
import { evaluateHealth } from '../../../client/health/health-verdict.ts';
import { orWhy } from '../../../client/health/survey.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { type FactSources, queryFor } from './collect-facts.ts';

const AUDIT = { topic: null, principal: null, sinceMs: 0, limit: 1000 };

/** The text of each file, by name. A part that cannot be read has the reason in its place. */
export async function bugReport(
  { admin, bootstrap }: FactSources,
  facts: ClusterFacts,
  summary: object,
): Promise<ReadonlyMap<string, string>> {
  const query = queryFor(facts);
  const { controllers, quorum, proposal, histories } = facts.health;
  const [features, jobs, audit] = await Promise.all([
    orWhy(() => admin.execute({ kind: 'DescribeFeatures', ...query })),
    orWhy(() => admin.execute({ kind: 'DescribeMoveJobs', ...query })),
    orWhy(() => collectAudit(admin, bootstrap, AUDIT)),
  ]);
  return new Map([
    json('doctor', summary),
    json('health', {
      ...evaluateHealth(facts.health),
      proposal,
      quorum,
      controllers,
      listeners: facts.health.listeners,
    }),
    json('brokers', facts.brokers),
    json('topics', facts.topics),
    json('features', features),
    json('jobs', jobs),
    json('elections', histories),
    json('audit', audit),
    ...facts.brokerConfigs.map(({ nodeId, configs }) => json(`broker-${nodeId}`, configs)),
    ...facts.nodes.flatMap(({ logLines, ...node }) => [
      json(`node-${node.nodeId}`, node),
      [`node-${node.nodeId}.log`, logLines.map((line) => `${line}\n`).join('')] as const,
    ]),
  ]);
}

function json(name: string, data: unknown): readonly [string, string] {
  return [`${name}.json`, `${JSON.stringify(data, null, 2)}\n`];
}
