/** The real server of Open Policy Agent, with a file of rules. Go builds it once, into Kafka's cache. */
import { execFile, spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { cacheFolder, kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { until } from '../../../e2e/until.ts';

const VERSION = '1.23.3';
const PROGRAM = join(cacheFolder(), `opa-${VERSION}`, 'opa');

/** What the authorizer sends to the server. */
export interface OpaInput {
  readonly action: object;
  readonly requestContext: { readonly header: { readonly name: { readonly clientId: string } } };
}

export interface OpaServer {
  /** For the file of a node. */
  readonly lines: readonly string[];
  /** All inputs so far, from the server's log of decisions. */
  readonly inputs: readonly OpaInput[];
  /** Replaces the document `data.NAME`, which rules can read. */
  setData(name: string, document: unknown): Promise<void>;
  stop(): void;
}

/** What is missing on this machine; null: nothing. */
export function opaProblem(): string | null {
  const canRun = existsSync(PROGRAM) || spawnSync('go', ['version']).status === 0;
  return kafkaProblem() ?? (canRun ? null : "there is no go on the PATH, which builds OPA's server");
}

/** `recordsInputs` false: `inputs` stays empty, and the server is faster. */
export async function startOpa(rules = 'rules.rego', recordsInputs = true): Promise<OpaServer> {
  const env = { ...process.env, GOBIN: dirname(PROGRAM), CGO_ENABLED: '0' };
  if (!existsSync(PROGRAM))
    await promisify(execFile)('go', ['install', `github.com/open-policy-agent/opa@v${VERSION}`], { env });
  const address = `127.0.0.1:${(await freePorts(1))[0]}`;
  const flags = [`--addr=${address}`, '--skip-version-check', '--log-level=error'];
  if (recordsInputs) flags.push('--set=decision_logs.console=true');
  const server = spawn(PROGRAM, ['run', '--server', ...flags, `test/kafka/real/authorization/${rules}`]);
  const inputs: OpaInput[] = [];
  createInterface({ input: server.stderr }).on('line', (line) => {
    if (line.includes('"decision_id"')) inputs.push(JSON.parse(line).input);
    else console.error(line);
  });
  await until(async () => (await fetch(`http://${address}/health`)).ok, "OPA's server");
  const lines = [
    'authorizer.class.name=org.openpolicyagent.kafka.OpaAuthorizer',
    `opa.authorizer.url=http://${address}/v1/data/kafka/allow`,
  ];
  const setData = async (name: string, document: unknown): Promise<void> => {
    const response = await fetch(`http://${address}/v1/data/${name}`, {
      method: 'PUT',
      body: JSON.stringify(document),
    });
    if (!response.ok) throw new Error(`OPA's server has refused the data: ${await response.text()}`);
  };
  return { lines, inputs, setData, stop: () => void server.kill('SIGKILL') };
}
