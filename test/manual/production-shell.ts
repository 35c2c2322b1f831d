import type { ProductionNodes } from '../kafka/real/production/production-nodes.ts';
import type { Shell } from './examples.ts';
import { withErrors } from './shell.ts';

const PORTS = [9092, 9093, 9094, 9190];

/** A shell on one node. Its commands and their output have the host names, ports and paths of three machines. */
export function shellOn(nodes: ProductionNodes, id: number): Shell {
  return async (command) => {
    const local = command.replace(/kafka-(\d)/g, '@HOST$1@');
    let { stdout } = await nodes.shell(id, `export KAFKA_HOME=/opt/kafka; ${withErrors(local)}`);
    for (const each of nodes.ids)
      stdout = stdout.replaceAll(nodes.host(each), `kafka-${each}`).replaceAll(nodes.path(each, ''), '');
    for (const port of PORTS) stdout = stdout.replaceAll(`:${nodes.port(port)}`, `:${port}`);
    return stdout;
  };
}
