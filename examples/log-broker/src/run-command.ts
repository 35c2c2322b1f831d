/** `log-broker run`: one broker. */
import { createInterface } from 'node:readline';
import type { Address } from './address.ts';
import { type ControllerFlags, controllers, interruption } from './cli-flags.ts';
import { LogBroker } from './log-broker.ts';

export interface RunFlags extends ControllerFlags {
  readonly id: number;
  readonly listener: Address;
  readonly advertised?: Address;
  readonly dir: string;
  readonly rack?: string;
  readonly flush: 'always' | 'os';
  readonly minInsyncReplicas: number;
  readonly replicaLagMs: number;
  readonly acceptDataLoss?: true;
  readonly exitWithParent?: true;
}

export async function run(flags: RunFlags): Promise<number> {
  const { id, listener, dir, rack, flush, minInsyncReplicas, replicaLagMs } = flags;
  const report = (text: string): void => console.log(`broker ${id}: ${text}`);
  const interrupted = interruption();
  if (flags.exitWithParent === true) followParent();
  return new Promise((resolve, reject) => {
    const broker = new LogBroker({
      ...controllers(flags),
      ...{ brokerId: id, host: listener.host, port: listener.port, dir, rack: rack ?? null },
      ...{ flush, minInsyncReplicas, report },
      advertised: flags.advertised ?? listener,
      replica: { replicaLagMs },
      acceptDataLoss: flags.acceptDataLoss === true,
      onFatal: reject,
    });
    const stop = async (): Promise<void> => {
      const { clean } = await broker.shutdown();
      report(clean ? 'stopped' : 'stopped without confirmation from the controllers');
      resolve(0);
    };
    interrupted.addEventListener('abort', () => void stop().catch(reject), { once: true });
    broker.start().catch((error) => {
      if (!interrupted.aborted) reject(error);
    });
  });
}

/** On Windows, a parent cannot send SIGTERM. It writes the line `stop` instead. */
function followParent(): void {
  createInterface({ input: process.stdin })
    .on('line', (line) => line === 'stop' && process.emit('SIGTERM'))
    .on('close', () => process.exit(1));
}
