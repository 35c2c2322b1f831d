/** Runs TransactionLoad.java and transaction-load.py on the clients' machine, and reads their histories. */
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../../src/jvm/kafka-release.ts';
import { ClientProcess } from '../../../kafka/real/load/client-process.ts';
import { runCommand } from '../../command.ts';
import { PYTHON } from '../../librdkafka.ts';
import { type History, readHistory } from '../history.ts';
import type { TestBed } from '../test-bed.ts';
import { JVM, SOURCE } from '../workload.ts';
import { LIBRARIES, type Library, WRITERS } from './writers.ts';

const SOURCES = join(process.cwd(), 'test', 'machines', 'random-failures', 'transactions');

export interface ClusterState {
  /** Why a broker or a replica is not back yet; null: all are. */
  readonly problem: string | null;
  /** Whether the preferred replicas lead. */
  readonly isBalanced: boolean;
  readonly activeController: number;
}

/** Python knows `write`, `await` and `finish`. */
interface Responses {
  /** Creates the topics, and starts the plain producer and the reader. */
  readonly create: unknown;
  /** Takes the fields of a writer, and starts it. */
  readonly write: unknown;
  /** Waits until each writer has sent the messages and the offset of a transaction. */
  readonly await: unknown;
  readonly state: ClusterState;
  /** Asks for an election of the preferred leaders. Returns the error, or null. */
  readonly elect: string | null;
  /** Ends the writers. Their coordinators have then completed all transactions. */
  readonly finish: unknown;
  /**
   * Notes and aborts the transactions that hang, and reads all messages and offsets. Returns the number of plain
   * messages.
   */
  readonly inspect: number;
}

export class Clients {
  readonly #processes: Readonly<Record<Library, ClientProcess<Responses>>>;
  readonly #dir: string;

  /** Waits until every client works. The processes end with the machines. */
  static async start(bed: TestBed): Promise<Clients> {
    const [libraries, classes] = [await kafkaClassPath(KAFKA_VERSION), join(bed.nodes.machines.dir, 'classes')];
    const javac = ['java', ...JVM, '-cp', libraries, 'com.sun.tools.javac.Main', '-proc:none', '-d', classes];
    runCommand([...javac, SOURCE, join(SOURCES, 'TransactionLoad.java')]);
    const clients = new Clients(bed, `${classes}:${libraries}`);
    await clients.#processes.java.execute('create');
    for (const { library, name, topics, tickMs, restMs } of WRITERS)
      await clients.#processes[library].execute('write', name, topics.join(), tickMs, restMs);
    await clients.#executeInBoth('await');
    return clients;
  }

  private constructor({ nodes, dir }: TestBed, classPath: string) {
    this.#dir = dir;
    const spawn = (library: Library, ...program: readonly string[]): ClientProcess<Responses> => {
      const command = [...nodes.machines.wrapper('clients'), ...program, nodes.bootstrap, this.#historyFile(library)];
      return new ClientProcess(library, command, join(dir, `${library}.log`));
    };
    this.#processes = {
      java: spawn(
        'java',
        'java',
        ...JVM,
        '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
        '-cp',
        classPath,
        'TransactionLoad',
      ),
      librdkafka: spawn('librdkafka', PYTHON, join(SOURCES, 'transaction-load.py')),
    };
  }

  state(): Promise<ClusterState> {
    return this.#processes.java.execute('state');
  }

  /** Returns the error, or null. */
  electPreferredLeaders(): Promise<string | null> {
    return this.#processes.java.execute('elect');
  }

  /** Needs a cluster that works. `plainMessages`: how many with acks=1 were acknowledged. */
  async finish(): Promise<{ readonly history: History; readonly plainMessages: number }> {
    await this.#executeInBoth('finish');
    const plainMessages = await this.#processes.java.execute('inspect');
    return { history: LIBRARIES.flatMap((library) => readHistory(this.#historyFile(library))), plainMessages };
  }

  async #executeInBoth(command: 'await' | 'finish'): Promise<void> {
    await Promise.all(LIBRARIES.map((library) => this.#processes[library].execute(command)));
  }

  #historyFile(library: Library): string {
    return join(this.#dir, `history-${library}.jsonl`);
  }
}
