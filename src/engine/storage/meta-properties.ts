/**
 * `meta.properties`: the ids of the cluster, the node and the directory. Kafka's file: Java properties, version 1. It
 * is read strictly, because with a wrong id a node would vote as another one. For the same reason its last line is a
 * checksum of the lines before it, which Kafka's tools read as a comment. Kafka and earlier releases write no such
 * line, and it is not required.
 */
import { crc32c } from '../../base/crc32c.ts';
import { QuorateError } from '../../base/error.ts';
import type { NodeId } from '../../base/ids.ts';
import { isReservedDirectoryId, type Uuid, uuidProblem } from '../../base/uuid.ts';
import type { DiskReader } from './disk.ts';
import { META_PROPERTIES } from './layout.ts';
import { refuseUnfinished } from './unfinished-directory.ts';

/** A byte order mark, which some editors put before UTF-8, read as Latin-1. */
const UTF8_MARK = /^\u00ef\u00bb\u00bf/;
const CHECKSUM = '# crc32c of the lines above: ';

/** The content of the file. */
export interface MetaProperties {
  /** Any text, as in Kafka; new clusters get a uuid. */
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly directoryId: Uuid;
}

/**
 * Reads the file; null: the directory is not formatted. Throws CORRUPT if the checksum is wrong, STORAGE_STATE for any
 * other error in it.
 */
export function loadMetaProperties(disk: DiskReader): MetaProperties | null {
  const size = disk.size(META_PROPERTIES);
  if (size === null) return null;
  const bytes = disk.readSync(META_PROPERTIES, 0, Math.min(size, 64 * 1024));
  // Java reads such files as Latin-1, whatever encoding its tools used, and Kafka's brokers use that text as their
  // cluster id.
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return parseMetaProperties(text.replace(UTF8_MARK, ''));
}

/** Whether this program wrote the file, and not Kafka. Files of the earliest releases look like Kafka's. */
export function isMadeHere(disk: DiskReader): boolean {
  const size = disk.size(META_PROPERTIES) ?? 0;
  return new TextDecoder().decode(disk.readSync(META_PROPERTIES, 0, Math.min(size, 64 * 1024))).includes(CHECKSUM);
}

/** The text of the file. */
export function formatMetaProperties(properties: MetaProperties): string {
  const text = kafkaMetaProperties(properties);
  return `${text}${checksumLine(text)}`;
}

/**
 * The text of the file in the directory of a Kafka process: Kafka writes it again, and would keep a checksum that is
 * wrong.
 */
export function kafkaMetaProperties({ clusterId, nodeId, directoryId }: MetaProperties): string {
  const lines = [`cluster.id=${escaped(clusterId)}`, `directory.id=${directoryId}`, `node.id=${nodeId}`, 'version=1'];
  return `${lines.join('\n')}\n`;
}

function checksumLine(text: string): string {
  return `${CHECKSUM}${crc32c(new TextEncoder().encode(text)).toString(16).padStart(8, '0')}\n`;
}

function verifyChecksum(text: string): void {
  const at = text.indexOf(CHECKSUM);
  if (at < 0 || text.slice(at) === checksumLine(text.slice(0, at))) return;
  const what = `${META_PROPERTIES} is corrupt: its checksum does not match its content`;
  throw new QuorateError('CORRUPT', `${what}. If you edited it on purpose, delete the checksum line`);
}

/** Reads the text of the file; throws CORRUPT or STORAGE_STATE. */
export function parseMetaProperties(text: string): MetaProperties {
  refuseUnfinished(text);
  verifyChecksum(text);
  const values = new Map<string, string>();
  for (const line of text.split(/\r\n|\n|\r/)) {
    if (/^\s*([#!]|$)/.test(line)) continue;
    const match = /^\s*([^\s=:]+)\s*[=:]\s*(.*?)\s*$/.exec(line);
    const [, key, value] = match ?? [];
    if (key === undefined || value === undefined) fail(`the line '${line}' is not key=value`);
    if (values.has(key)) fail(`${key} is given twice`);
    values.set(key, unescaped(value));
  }
  const version = values.get('version');
  if (version !== '1')
    fail(version === undefined ? 'version is missing' : `version ${version} is not supported, only 1 is`);
  const nodeId = values.get('node.id') ?? fail('node.id is missing');
  if (!/^\d{1,10}$/.test(nodeId) || Number(nodeId) > 0x7fff_ffff) fail(`node.id '${nodeId}' is not a node id`);
  const clusterId = values.get('cluster.id') ?? fail('cluster.id is missing');
  if (clusterId === '') fail('cluster.id is empty');
  const directoryId = values.get('directory.id') ?? fail('directory.id is missing');
  const problem = uuidProblem(directoryId);
  if (problem !== null) fail(`directory.id '${directoryId}': ${problem}`);
  if (isReservedDirectoryId(directoryId as Uuid)) fail(`directory.id '${directoryId}' is reserved`);
  return { clusterId, nodeId: Number(nodeId), directoryId: directoryId as Uuid };
}

/** Escapes a cluster id, which may be any text, so that every reader of Java properties gets it back unchanged. */
function escaped(value: string): string {
  const code = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return value.replace(/[\\=:#!]/g, '\\$&').replace(/[^ -~]|^ | $/g, code);
}

function unescaped(value: string): string {
  return value.replace(/\\u([0-9A-Fa-f]{4})|\\(.)/g, (_, code: string | undefined, plain: string | undefined) =>
    code === undefined ? (plain ?? '') : String.fromCharCode(Number.parseInt(code, 16)),
  );
}

function fail(what: string): never {
  throw new QuorateError('STORAGE_STATE', `${META_PROPERTIES} cannot be used: ${what}`);
}
