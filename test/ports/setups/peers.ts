/** The set-ups in which a node keeps connecting to one mock, which breaks other responses in each case. */
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { freePorts } from '../../e2e/cluster.ts';
import { securityYaml } from '../../e2e/secure-cluster.ts';
import { TIMEOUT_MS } from '../../e2e/until.ts';
import { Draw } from '../generate/draw.ts';
import { LOOPBACK } from '../generate/values.ts';
import { Conduct } from '../mocks/conduct.ts';
import { MockServer } from '../mocks/mock-server.ts';
import type { Outcome, Place, Problem, Protocol, Setup, Subject } from '../subject.ts';
import { Wire } from '../wire.ts';
import { adoptedNode, formattedNode, scramClientLines, sslLines, writeCertificates, writeYaml } from './files.ts';
import { holdsWithin, NodeProcess } from './node-process.ts';

/** How long a case waits for the node's next request. A node backs off after errors. */
const REQUEST_WAIT_MS = 2500;

/** Writes the files of a node, and returns the arguments that start it. */
type Prepare = (place: Place, port: number, httpPort: number, mock: MockServer) => Promise<readonly string[]>;

export function soundMock(hasTls: boolean): Promise<MockServer> {
  return MockServer.start(new Conduct(new Draw('a sound mock'), null), hasTls);
}

class NodeWithMock implements Subject {
  isSpent = false;
  readonly #node: NodeProcess;
  readonly #mock: MockServer;
  readonly #protocols: readonly Protocol[];
  readonly #isAlive: () => Promise<boolean>;

  constructor(node: NodeProcess, mock: MockServer, protocols: readonly Protocol[], isAlive: () => Promise<boolean>) {
    this.#node = node;
    this.#mock = mock;
    this.#protocols = protocols;
    this.#isAlive = isAlive;
  }

  async run(draw: Draw): Promise<Outcome> {
    const { program } = this.#node;
    const protocol = draw.pick(this.#protocols);
    const conduct = new Conduct(draw, protocol);
    this.#mock.conduct = conduct;
    if (protocol === 'TLS' || protocol === 'SASL' || draw.chance(0.2)) this.#mock.disconnect();
    await holdsWithin(() => program.hasEnded || conduct.isDone, REQUEST_WAIT_MS);
    // Its next request shows that it has dealt with the response.
    const before = conduct.requestCount;
    this.isSpent = !(await holdsWithin(() => program.hasEnded || conduct.requestCount > before, REQUEST_WAIT_MS));
    return conduct.outcome(protocol);
  }

  async check(): Promise<readonly Problem[]> {
    const node = this.#node;
    if (!(await holdsWithin(async () => node.program.hasEnded || (await this.#isAlive()), TIMEOUT_MS / 2)))
      return [{ title: 'the node hangs', detail: 'it does not respond at /livez' }];
    const ending = await node.ending();
    if (ending === null) return node.logProblems().filter(({ isOfAllCases }) => !isOfAllCases);
    this.isSpent = true;
    return (await node.hasEndedWithTypedError()) ? [] : [ending];
  }

  lastLines(): string {
    return this.#node.lastLines();
  }

  async stop(): Promise<void> {
    await this.#node.stop();
    await this.#mock.stop();
  }
}

async function isAliveAt(httpPort: number): Promise<boolean> {
  // Any bytes or a closed connection will do, also from a port that expects TLS.
  const socket = connect(httpPort, LOOPBACK);
  const wire = Wire.of(socket);
  wire.send(Buffer.from('GET /livez HTTP/1.0\r\n\r\n'));
  await wire.until(() => wire.bytes.length > 0, TIMEOUT_MS / 2);
  const isAlive = wire.bytes.length > 0 || wire.isClosed;
  socket.destroy();
  return isAlive;
}

function peerSetup(help: string, protocols: readonly Protocol[], prepare: Prepare): Setup {
  return {
    help,
    protocols,
    batch: 1,
    share: 0.2,
    async start(place) {
      const [port = 0, httpPort = 0] = await freePorts(2);
      const mock = await soundMock(protocols.includes('TLS'));
      const node = new NodeProcess(place, [...(await prepare(place, port, httpPort, mock)), '--debug']);
      const subject = new NodeWithMock(node, mock, protocols, () => isAliveAt(httpPort));
      try {
        await node.awaitReady(() => mock.conduct.requestCount > 3);
      } catch (thrown) {
        await subject.stop();
        throw thrown;
      }
      return subject;
    },
  };
}

export const CONTROLLER_PEER = peerSetup(
  'a mock is the other voter of a controller',
  ['TLS', 'frames', 'frames', 'frames', 'frames'],
  (place, port, httpPort, mock) => {
    writeCertificates(place.dir);
    return formattedNode(place, writeYaml(place.dir, [port, mock.port], httpPort, securityYaml(2)));
  },
);

export const STAND_IN_PEER = peerSetup(
  "a mock is Kafka's leader for a stand-in",
  ['TLS', 'Kafka', 'Kafka', 'Kafka', 'Kafka'],
  (place, port, httpPort, mock) => {
    writeCertificates(place.dir);
    return adoptedNode(place, [port, mock.port], httpPort, sslLines(place.dir));
  },
);

export const SHADOW_PEER = peerSetup(
  "a mock is Kafka's leader for a shadow",
  ['SASL', 'Kafka', 'Kafka', 'Kafka', 'Kafka'],
  async ({ dir }, port, httpPort, mock) => {
    const file = join(dir, 'scram.properties');
    writeFileSync(file, scramClientLines().join('\n'), { mode: 0o600 });
    const own = ['--listen', `${LOOPBACK}:${port}`, '--http', `${LOOPBACK}:${httpPort}`];
    return ['shadow', '--bootstrap-controller', mock.address, '--command-config', file, ...own];
  },
);
