/** Finds the heap that Java will give the broker, and compares it with the node's memory. */
import { bytesText } from '../../base/text/amount-text.ts';
import type { Environment } from '../../config/environment/placeholders.ts';
import { optionsIn, runtimeOptions } from '../../jvm/java-options.ts';

const MIB = 2 ** 20;
/** What an idle node needs beside the heap: the rest of the JVM with Quorate's processes, and a controller. */
const BESIDE_HEAP = { broker: 192 * MIB, controller: 64 * MIB };
const JAVA_DEFAULT_PERCENT = 25;
const MAX_HEAP = /^-(?:Xmx|XX:MaxHeapSize=)(\d+)([kmgt]?)$/i;
const INITIAL_HEAP = /^-(?:Xms|XX:InitialHeapSize=)(\d+)([kmgt]?)$/i;
const MAX_RAM = /^-XX:MaxRAM=(\d+)([kmgt]?)$/i;
const MAX_PERCENT = /^-XX:MaxRAMPercentage=(\d+(?:\.\d*)?)$/;

interface Amount {
  readonly option: string;
  readonly value: number;
}

/** Why the kernel would kill a broker that fills its heap; null: the heap fits. */
export function heapProblem(env: Environment, memoryBytes: number, hasController: boolean): string | null {
  const { option, value: heapBytes } = maxHeapOf(env, memoryBytes);
  const restBytes = BESIDE_HEAP.broker + (hasController ? BESIDE_HEAP.controller : 0);
  if (heapBytes + restBytes <= memoryBytes) return null;
  const what = `the broker's heap of ${bytesText(heapBytes)} (${option}) and ${bytesText(restBytes)} for the rest of the node`;
  const where = `the ${bytesText(memoryBytes)} of this machine or container`;
  return `${what} do not fit into ${where}, so the kernel can kill the node: set a smaller heap in KAFKA_HEAP_OPTS, or give the node more memory`;
}

function maxHeapOf(env: Environment, memoryBytes: number): Amount {
  // In the order in which Java reads them. So the default of Kafka's scripts overrides JAVA_TOOL_OPTIONS.
  const options = [
    ...optionsIn(env, ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS']),
    ...runtimeOptions(env),
    ...optionsIn(env, ['KAFKA_JMX_OPTS', 'KAFKA_OPTS', '_JAVA_OPTIONS']),
  ];
  const given = lastAmount(options, MAX_HEAP);
  if (given !== null) return given;
  const percent = lastAmount(options, MAX_PERCENT) ?? { option: "Java's default", value: JAVA_DEFAULT_PERCENT };
  const bytes = ((lastAmount(options, MAX_RAM)?.value ?? memoryBytes) * percent.value) / 100;
  // Java raises a maximum that it has chosen itself to the initial size.
  const initial = lastAmount(options, INITIAL_HEAP);
  return initial !== null && initial.value > bytes ? initial : { option: percent.option, value: bytes };
}

/** Of several options for the same thing, Java takes the last. null: there is none. */
function lastAmount(options: readonly string[], pattern: RegExp): Amount | null {
  const option = options.findLast((each) => pattern.test(each));
  if (option === undefined) return null;
  const [, digits, unit = ''] = pattern.exec(option) ?? [];
  return { option, value: Number(digits) * 1024 ** (unit === '' ? 0 : 'kmgt'.indexOf(unit.toLowerCase()) + 1) };
}
