/** One or more lines for each command of the program. A new command gets a line by itself. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { wholeProgram } from '../../../golden-data/surface.ts';
import { DELETED_TOPIC, TOPIC } from './marked-cluster.ts';

/** These run nodes of their own, change the files of a stopped node, or need Kubernetes. They ask no cluster. */
const NOT_RUN = /^(dev|server|controller|shadow|check-broker|kubernetes .*|certs .*|snapshot (import|export|restore))$/;
/** These read a node's files, although they accept the options of a connection as nearly all commands do. */
const LOCAL = /^(adopt|ready|quorum recover|(storage|config|log) .*)$/;
const ON_TOPIC = `--topic ${TOPIC}`;
/** OUT stands for a file that the command writes. */
const ARGUMENTS: Readonly<Record<string, readonly string[]>> = {
  'acls add': [`${ON_TOPIC} --allow-principal User:eve --operation Read`],
  'acls remove': [ON_TOPIC],
  adopt: ['--status'],
  'brokers decommission': ['2'],
  'brokers demote': ['2'],
  'brokers describe': ['1', '3'],
  'brokers explain': ['1', '3'],
  'brokers promote': ['2'],
  'brokers recommission': ['2'],
  'brokers unregister': ['3'],
  'cluster ok-to-stop': ['--id 1'],
  'cluster remove-node': ['3'],
  'cluster restart': ['', '--status'],
  complete: ['topics describe'],
  completion: ['bash'],
  'configs alter': [
    `${ON_TOPIC} --delete-config retention.ms,app.db.password`,
    '--broker-defaults --add-config com.example.sink=other',
    '--broker 1 --delete-config listener.name.other.ssl.key.password',
  ],
  'configs describe': [ON_TOPIC, '--broker 1 --all', '--broker-defaults', '--entity-type topics'],
  doctor: ['--cluster --archive OUT'],
  'features downgrade': ['--release-version 3.8'],
  'features upgrade': ['--release-version 4.0'],
  'jobs cancel': ['1'],
  'jobs describe': ['1'],
  'jobs follow': ['1'],
  'jobs throttle': ['1 1MiB'],
  'log dump': ['', '--snapshot'],
  'metadata shell': ['find /', `cat /image/configs/TOPIC:${TOPIC} /image/configs/BROKER:1`],
  'partitions elect': ['--type preferred --all'],
  'partitions explain': [`${TOPIC}-0`],
  'partitions give-up': [`${TOPIC}-0`, '--broker 3'],
  'partitions reassign cancel': ['--all'],
  'partitions reassign execute': ['--reassignment-json-file PLAN'],
  'partitions reassign generate': [`${ON_TOPIC} --broker-list 1,2`],
  'partitions reassign verify': ['--reassignment-json-file PLAN'],
  'quorum add-controller': ['--controller-id 3'],
  'quorum remove-controller': ['--controller-id 3'],
  'quorum replace-controller': ['--controller-id 3'],
  'quotas alter': ['--user eve --add-config producer_byte_rate=1000'],
  'snapshot save': ['OUT'],
  'snapshot status': ['OUT'],
  'storage format': ['-t vPeOCWypqUOSepEvx0cbog'],
  'tokens expire': ['AAAAAAAAQACAAAAAAAAAAQ'],
  'tokens renew': ['AAAAAAAAQACAAAAAAAAAAQ'],
  'topics alter': [`${ON_TOPIC} --partitions 2`],
  'topics create': [ON_TOPIC],
  'topics delete': [ON_TOPIC],
  'topics purge': [`--topic ${DELETED_TOPIC}`],
  'topics restore': [`--topic ${DELETED_TOPIC}`],
  'users add': ['eve --password-file PLAN'],
  'users remove': ['eve'],
  watch: ['--from-beginning'],
};

export interface CommandLine {
  readonly words: readonly string[];
  /** Only the owner of a node's files can read those. */
  readonly reads: 'cluster' | 'files' | 'nothing';
}

export async function commandLines(): Promise<readonly CommandLine[]> {
  return linesOf(await wholeProgram(), []);
}

function linesOf(command: CommandUnknownOpts, path: readonly string[]): readonly CommandLine[] {
  if (command.commands.length > 0) return command.commands.flatMap((child) => linesOf(child, [...path, child.name()]));
  if (NOT_RUN.test(path.join(' '))) return [];
  const has = (flag: string): boolean => command.options.some(({ long }) => long === flag);
  const source = LOCAL.test(path.join(' ')) ? 'files' : 'cluster';
  const reads = has('--config') ? source : 'nothing';
  // JSON has all that the text has.
  const common = reads === 'nothing' ? [] : ['--timeout', '3', '-o', 'json'];
  return (ARGUMENTS[path.join(' ')] ?? ['']).map((text) => {
    const dryRun = has('--dry-run') && text !== '--status' ? ['--dry-run'] : [];
    return { words: [...path, ...text.split(' ').filter(Boolean), ...dryRun, ...common], reads };
  });
}
