/** The limits of a node's machine: when one is near, and what to set. `doctor` and health share this rule. */
import { bytesText } from '../base/text/amount-text.ts';
import { absentAs, string, uint64, wrappedList } from './fields.ts';
import { message } from './message.ts';

/** How much a node uses of a limit of its machine. */
export interface LimitUse {
  /** Such as `broker-files`. Later releases may add names. */
  readonly name: string;
  /** In bytes for memory, and otherwise a count. */
  readonly used: number;
  readonly limit: number;
}

export const limitUse = message<LimitUse>({ name: [1, string], used: [2, uint64], limit: [3, uint64] });
export const limitUses = absentAs(undefined, wrappedList(limitUse));

/** Enough for connections of brokers and tools, and for open segments and snapshots. */
export const GOOD_OPEN_FILES = 4096;
/** Kafka's recommendation. A broker keeps every segment of every partition open. */
export const GOOD_OPEN_FILES_OF_BROKER = 100_000;
const GOOD_MEMORY_MAPS = 262_144;
const MIB = 2 ** 20;

interface Rule {
  readonly subject: string;
  readonly isBytes?: true;
  /** From this share on, the limit is near. */
  readonly nearShare: number;
  /** The lowest value to advise. */
  readonly minAdvised?: number;
  /** `value`: a count, or MiB. */
  remedy(value: number): string;
}

const RESTART = 'and restart the node';

function filesRemedy(value: number): string {
  return `set LimitNOFILE=${value} in the systemd unit, --ulimit nofile=${value} for a container, or ulimit -n ${value} in the shell, ${RESTART}`;
}

const RULES = {
  'broker-files': {
    subject: 'open files of the broker',
    nearShare: 0.8,
    minAdvised: GOOD_OPEN_FILES_OF_BROKER,
    remedy: filesRemedy,
  },
  'broker-maps': {
    subject: 'memory maps of the broker',
    nearShare: 0.8,
    minAdvised: GOOD_MEMORY_MAPS,
    remedy: (value) => `run sysctl -w vm.max_map_count=${value} on the host, and add that setting to /etc/sysctl.d`,
  },
  'broker-heap': {
    subject: "old objects in the broker's heap",
    isBytes: true,
    // G1 may leave garbage alone up to this share.
    nearShare: 0.85,
    remedy: (value) => `set KAFKA_HEAP_OPTS="-Xmx${value}m -Xms${value}m" in the node's environment, ${RESTART}`,
  },
  'controller-files': {
    subject: 'open files of the controller',
    // At three quarters, the controller begins to close connections.
    nearShare: 0.7,
    minAdvised: GOOD_OPEN_FILES,
    remedy: filesRemedy,
  },
  'controller-heap': {
    subject: "old objects in the controller's heap",
    isBytes: true,
    nearShare: 0.75,
    remedy: (value) => `set NODE_OPTIONS=--max-old-space-size=${value} in the node's environment, ${RESTART}`,
  },
  threads: {
    subject: 'threads in the cgroup',
    nearShare: 0.8,
    remedy: (value) =>
      `set TasksMax=${value} in the systemd unit, --pids-limit ${value} for a container, or the kubelet's podPidsLimit`,
  },
  'user-threads': {
    subject: "processes and threads of the node's user",
    nearShare: 0.8,
    remedy: (value) =>
      `set LimitNPROC=${value} in the systemd unit, --ulimit nproc=${value} for a container, or ulimit -u ${value} in the shell, ${RESTART}`,
  },
  memory: {
    subject: 'memory of the processes in the cgroup',
    isBytes: true,
    nearShare: 0.9,
    remedy: (value) => `set MemoryMax=${value}M in the systemd unit, or give the container a limit of ${value} MiB`,
  },
} satisfies Record<string, Rule>;

export type LimitName = keyof typeof RULES;

const RULES_BY_NAME: ReadonlyMap<string, Rule> = new Map(Object.entries(RULES));

/** The known limits that are near or reached, each once. */
export function nearLimitsOf(uses: readonly LimitUse[]): readonly LimitUse[] {
  return [...RULES_BY_NAME].flatMap(
    ([name, { nearShare }]) => uses.find((use) => use.name === name && use.used >= nearShare * use.limit) ?? [],
  );
}

/** For example "open files of the broker: 900 of 1024". */
export function limitUseText({ name, used, limit }: LimitUse): string {
  const rule = RULES_BY_NAME.get(name);
  const amount = rule?.isBytes ? bytesText : String;
  return `${rule?.subject ?? name}: ${amount(used)} of ${amount(limit)}`;
}

/** The use, the value to set, and where. null: the limit is not near. */
export function limitWarning(use: LimitUse): string | null {
  const rule = RULES_BY_NAME.get(use.name);
  if (rule === undefined || nearLimitsOf([use]).length === 0) return null;
  const doubled = Math.ceil((2 * Math.max(use.used, use.limit)) / (rule.isBytes ? MIB : 1));
  return `${limitUseText(use)}; ${rule.remedy(Math.max(doubled, rule.minAdvised ?? 0))}`;
}
