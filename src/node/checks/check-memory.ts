/** Whether the processes of a check fit into the memory that a running broker or controller has left. */
import { join } from 'node:path';
import { bytesText } from '../../base/text/amount-text.ts';
import { measureEachCgroup } from '../watch/limits/cgroup-limits.ts';
import { readNumber } from '../watch/limits/kernel-files.ts';
import { type Finding, problem, warning } from './doctor-finding.ts';
import { type CheckRules, isDown } from './purposes.ts';

const MIB = 2 ** 20;

export type MeasureMemory = () => Promise<number | null>;

/**
 * What a second process of Quorate needs, and the JVMs that it starts one after the other. Together they usually take
 * about 100 MiB. The rest is for plug-ins, and for what the broker allocates meanwhile.
 */
export const CHECK_BYTES = { program: 64 * MIB, java: 128 * MIB } as const;

/**
 * The bytes that a new process can get before the kernel kills one, on the machine or in a cgroup. null: the system
 * does not show that. `root`: the directory that has `proc` and `sys`.
 */
export async function measureFreeMemory(root = '/', pid: number = process.pid): Promise<number | null> {
  const availableKib = await readNumber(join(root, 'proc/meminfo'), /^MemAvailable:\s+(\d+)/m);
  const ofCgroups = (await measureEachCgroup(root, pid)).filter(({ name }) => name === 'memory');
  const amounts = ofCgroups.map(({ used, limit }) => Math.max(0, limit - used));
  if (availableKib !== null) amounts.push(1024 * availableKib);
  return amounts.length === 0 ? null : Math.min(...amounts);
}

/** The rest of a sentence about what needs the memory; null: there is enough, or that is not known. */
export async function memoryShortage(
  neededBytes: number,
  measure: MeasureMemory = measureFreeMemory,
): Promise<string | null> {
  const freeBytes = await measure();
  if (freeBytes === null || freeBytes >= neededBytes) return null;
  return `needs ${bytesText(neededBytes)} of memory, and only ${bytesText(freeBytes)} are free, so the kernel could kill the node`;
}

/** Why no JVM may be started for a check; null: one may. A command that relies on the check must not go on. */
export async function checkMemoryForJava(rules: CheckRules, measure?: MeasureMemory): Promise<Finding | null> {
  const shortage = isDown(rules) ? null : await memoryShortage(CHECK_BYTES.java, measure);
  if (shortage === null) return null;
  const what = `the settings and plug-ins that need Java were not checked, because that ${shortage}`;
  return (rules.fetchesKafka ? problem : warning)('java', `${what}: give the node more memory, or stop it first`);
}
