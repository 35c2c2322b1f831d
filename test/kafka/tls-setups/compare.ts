/** Tries one set-up with Kafka and with Quorate at either end, and compares the results. */
import { join } from 'node:path';
import { QuorateError } from '../../../src/base/error.ts';
import { UNTRUSTED_SERVER } from '../../../src/net/tls/tls-client.ts';
import type { Setup } from './draw.ts';
import type { KafkaEnds, Result } from './kafka-ends.ts';
import { type NodeFiles, writeNodeFiles } from './node-files.ts';
import { QuorateNode } from './quorate-node.ts';

export const VERDICTS = [
  'both let the client in',
  'both keep it out',
  'Quorate refuses the files beforehand',
  "Kafka fails with the key or chain that it presents, and accepts Quorate's choice",
  'Kafka cannot load the files',
  'WRONG: Quorate lets in whom Kafka keeps out',
  'WRONG: the principal differs',
  'WRONG: Quorate fails without a warning',
  "WRONG: the trial misses a voter's refusal",
] as const;

export interface Comparison {
  readonly verdict: (typeof VERDICTS)[number];
  /** The refusal, or the results of all pairs. */
  readonly detail: string;
}

export function isWrong({ verdict }: Comparison): boolean {
  return verdict.startsWith('WRONG');
}

export async function compare({ nodes }: Setup, kafka: KafkaEnds, dir: string): Promise<Comparison> {
  const files = {
    client: await writeNodeFiles(join(dir, 'client'), nodes.client, kafka),
    server: await writeNodeFiles(join(dir, 'server'), nodes.server, kafka),
  };
  const served = await kafka.ask('serve', files.server.properties, files.server.defaultTrustStore);
  if (!served.isOk) return { verdict: 'Kafka cannot load the files', detail: served.text };
  const [client, server] = [QuorateNode.load(files.client), QuorateNode.load(files.server)];
  try {
    const ofKafka = await connectFromKafka(kafka, files, kafka.port);
    if (ofKafka.text.includes('InvalidConfigurationException'))
      return { verdict: 'Kafka cannot load the files', detail: ofKafka.text };
    const ofQuorate = await connectWithQuorate(kafka, files, client, server);
    const refusal = refusalOfServer(ofKafka, ofQuorate.get('Quorate to Kafka'));
    if (refusal !== null && client instanceof QuorateNode && (await client.voterProblem(kafka.port)) === null)
      return { verdict: "WRONG: the trial misses a voter's refusal", detail: refusal };
    // Quorate refuses `requested` beside an authorizer. Without one, a principal decides nothing.
    const comparesNames = !nodes.server.settings.some((line) => line.endsWith('=requested'));
    const found = await verdictOn(ofKafka, ofQuorate, [client, server], comparesNames);
    if (found.verdict !== 'WRONG: Quorate fails without a warning' || server instanceof QuorateError) return found;
    const detail = await refusalOnWayBack(kafka, files, server);
    return detail === null ? found : { verdict: 'Quorate refuses the files beforehand', detail };
  } finally {
    for (const node of [client, server]) if (node instanceof QuorateNode) node.close();
  }
}

interface Files {
  readonly client: NodeFiles;
  readonly server: NodeFiles;
}

type Loaded = QuorateNode | QuorateError;

function connectFromKafka(kafka: KafkaEnds, { client, server }: Files, port: number): Promise<Result> {
  return kafka.ask('connect', client.properties, client.defaultTrustStore, server.host, port);
}

/** The pairs that a rolling migration goes through, as far as Quorate can load their files. */
async function connectWithQuorate(
  kafka: KafkaEnds,
  files: Files,
  client: Loaded,
  server: Loaded,
): Promise<ReadonlyMap<string, Result>> {
  const results = new Map<string, Result>();
  const { host } = files.server;
  const port = server instanceof QuorateNode ? await server.serve() : null;
  if (port !== null) results.set('Kafka to Quorate', await connectFromKafka(kafka, files, port));
  if (client instanceof QuorateError) return results;
  results.set('Quorate to Kafka', await client.connect(host, kafka.port));
  if (port !== null) results.set('Quorate to Quorate', await client.connect(host, port));
  return results;
}

/** Two voters connect both ways, so `adopt` on the server's node tries the other. That counts only if Kafka can too. */
async function refusalOnWayBack(
  kafka: KafkaEnds,
  { client, server }: Files,
  node: QuorateNode,
): Promise<string | null> {
  if (!(await kafka.ask('serve', client.properties, client.defaultTrustStore)).isOk) return null;
  const ofKafka = await connectFromKafka(kafka, { client: server, server: client }, kafka.port);
  return ofKafka.isOk ? node.voterProblem(kafka.port) : null;
}

/** How Kafka's server has refused Quorate; null: it has not, or it cannot use its own key and hangs up on everybody. */
function refusalOfServer(ofKafka: Result, ofQuorate: Result | undefined): string | null {
  if (ofQuorate === undefined || ofQuorate.isOk || ofQuorate.text.startsWith(UNTRUSTED_SERVER)) return null;
  return !ofKafka.isOk && ofQuorate.text.includes('disconnected before secure') ? null : ofQuorate.text;
}

async function verdictOn(
  ofKafka: Result,
  ofQuorate: ReadonlyMap<string, Result>,
  nodes: readonly Loaded[],
  comparesNames: boolean,
): Promise<Comparison> {
  const detail = [['Kafka to Kafka', ofKafka] as const, ...ofQuorate]
    .map(([pair, { isOk, text }]) => `${pair}: ${isOk ? 'in as' : 'out:'} ${text}`)
    .join('\n');
  const admitted = [...ofQuorate.values()].filter(({ isOk }) => isOk);
  if (!ofKafka.isOk)
    return { verdict: admitted.length === 0 ? 'both keep it out' : leniency(ofKafka, ofQuorate), detail };
  if (comparesNames && admitted.some(({ text }) => text !== ofKafka.text))
    return { verdict: 'WRONG: the principal differs', detail };
  if (admitted.length === 3) return { verdict: 'both let the client in', detail };
  for (const node of nodes) {
    const refusal = node instanceof QuorateError ? node.message : await node.ownProblem();
    if (refusal !== null) return { verdict: 'Quorate refuses the files beforehand', detail: refusal };
  }
  // `adopt` makes this connection to each voter that runs.
  const withVoter = ofQuorate.get('Quorate to Kafka');
  if (withVoter?.isOk === false) return { verdict: 'Quorate refuses the files beforehand', detail: withVoter.text };
  return { verdict: 'WRONG: Quorate fails without a warning', detail };
}

/** Quorate is wrong if it gets further in the place of that end of Kafka which has said no. */
function leniency({ text }: Result, ofQuorate: ReadonlyMap<string, Result>): Comparison['verdict'] {
  const isFromServer = /Received fatal alert|EOFException|SocketException/.test(text);
  const inItsPlace = ofQuorate.get(isFromServer ? 'Kafka to Quorate' : 'Quorate to Kafka');
  const atOtherEnd = ofQuorate.get(isFromServer ? 'Quorate to Kafka' : 'Kafka to Quorate');
  return !inItsPlace?.isOk && atOtherEnd?.isOk
    ? "Kafka fails with the key or chain that it presents, and accepts Quorate's choice"
    : 'WRONG: Quorate lets in whom Kafka keeps out';
}
