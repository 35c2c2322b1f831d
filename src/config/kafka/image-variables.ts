/**
 * Reads the environment variables of Kafka's container images as the start script of Apache's image does:
 * `KAFKA_LOG_DIRS` for `log.dirs`. Bitnami's names, such as `KAFKA_CFG_LOG_DIRS`, work too.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { messageOf } from '../../base/error.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import { isLikeKey } from '../../base/settings/key-names.ts';
import { type ConfigProblem, variableProblem } from '../config-problem.ts';
import { ENVIRONMENT, hasControllers } from '../environment/environment-source.ts';
import type { Environment } from '../environment/placeholders.ts';
import { fileText, readAsLatin1 } from '../file-text.ts';
import type { HostEnvironment } from '../host-environment.ts';
import { imageVariableOf } from './kafka-keys.ts';
import { setByVariable, type VariableProperty } from './kafka-variables.ts';
import { readProperties } from './properties-text.ts';

/** The images format their volume with this id. Kafka's files do not have this key. */
export const CLUSTER_ID_KEY = 'cluster.id';
/** The id with which Apache's image formats if no variable has one. */
export const DEFAULT_CLUSTER_ID = '5L6g3nShT-eMCtK--X86sw';
const CLUSTER_IDS = ['KAFKA_KRAFT_CLUSTER_ID', 'CLUSTER_ID'];

const PREFIX = /^KAFKA_(?:CFG_)?/;
const SEPARATORS = ['.', '_', '-'];
/** Variables for the Java process, and for the scripts of the images. */
const FOR_SCRIPTS =
  /_OPTS$|^KAFKA_(VERSION|HOME|CLUSTER_NAME|DEBUG|ENABLE_KRAFT|KRAFT_CLUSTER_ID|(TOOLS_)?LOG4J_.*|JMX_.*)$/;
/** Variables that Kubernetes sets in each container for a service named kafka or kafka-…, as `NAME=value`. */
const SERVICE_LINK = /^\w+_(SERVICE_HOST=|SERVICE_PORT(_\w+)?=|PORT_\d+_(TCP|UDP|SCTP)\w*=|PORT=(tcp|udp|sctp):)/;
/** Variables from which only the script of Bitnami's image makes settings. */
const FOR_BITNAMI = /^KAFKA_((CLIENT|CONTROLLER|INTER_BROKER)_(USERS?|PASSWORDS?)|TLS_\w+|CERTIFICATE_PASSWORD)$/;
/** Variables that name a file in the folder of secrets. */
const SECRET_FILE = /^KAFKA_SSL_((KEY|TRUST)STORE_(FILENAME|CREDENTIALS)|KEY_CREDENTIALS)$/;
/** Keys for which an empty value is valid in Kafka, and differs from the default. */
const MAY_BE_EMPTY =
  /identification\.algorithm$|^listener\.name\.[^.]+\.ssl\.|^(metric\.reporters|log\.cleanup\.policy)$/;

export interface ImageVariables {
  readonly properties: VariableProperty[];
  readonly problems: ConfigProblem[];
  readonly warnings: ConfigProblem[];
}

interface Variable {
  readonly name: string;
  readonly key: string;
  readonly value: string;
}

/** A path that is the same in every container. */
export function imagePath({ imageRoot = '/' }: HostEnvironment, path: string): string {
  return join(imageRoot, path);
}

/** The file that Apache's image reads, if there is one. The variables override its keys. */
export function mountedFile(host: HostEnvironment): string {
  return imagePath(host, 'mnt/shared/config/server.properties');
}

/** Whether the variables of Kafka's images are the configuration `name`, or a part of it. */
export function isImageConfiguration(name: string, host: HostEnvironment): boolean {
  return name === ENVIRONMENT ? !hasControllers(host.environment) : resolve(name) === mountedFile(host);
}

/** Whether the variables are meant for a Kafka server, and not for a client. */
export function describesNode(environment: Environment): boolean {
  const keys = ['process.roles', 'node.id', 'broker.id'];
  return variablesOf(environment).some(({ key, value }) => keys.includes(key) && value !== '');
}

/** `written`: the properties of the mounted file. */
export function readImageVariables(written: readonly VariableProperty[], host: HostEnvironment): ImageVariables {
  const { environment } = host;
  const read: ImageVariables = { properties: [], problems: [], warnings: [] };
  for (const variable of variablesOf(environment)) {
    const { name, key, value } = variable;
    if (SECRET_FILE.test(name)) continue;
    if (FOR_BITNAMI.test(name)) {
      const way = "set Kafka's own keys for SASL and TLS instead";
      read.warnings.push(variableProblem(name, `is ignored, because only Bitnami's image reads it; ${way}`));
    } else if (value !== '' || MAY_BE_EMPTY.test(key) || written.some((property) => property.key === key))
      read.properties.push(...pasted(variable));
    else read.warnings.push(variableProblem(name, 'is empty, and is ignored'));
  }
  addListeners(read, written);
  addStores(read, written, host);
  for (const name of CLUSTER_IDS) {
    const id = environment[name] ?? '';
    if (id !== '') read.properties.push(setByVariable(name, CLUSTER_ID_KEY, id));
  }
  return read;
}

/**
 * A warning that names the variables that have no effect, because `reader` has the configuration; null if there are
 * none. It omits variables that `text` mentions, and those that agree with `properties`.
 */
export function unusedVariablesWarning(
  reader: string,
  text: string,
  properties: readonly VariableProperty[],
  { environment }: HostEnvironment,
): ConfigProblem | null {
  const values = new Map(properties.map(({ key, value }) => [key, value.trim()]));
  const [first, ...others] = variablesOf(environment)
    .filter(({ name, key, value }) => isLikeKey(key) && value !== '' && !new RegExp(`[{:]${name}[}:]`).test(text))
    .filter((variable) => values.get(variable.key) !== pasted(variable)[0]?.value.trim())
    .map(({ name }) => name);
  if (first === undefined) return null;
  const what = `is not used${others.length === 0 ? '' : `, nor are ${others.join(', ')}`}`;
  return variableProblem(first, `${what}, because the configuration comes from ${reader}; set the values there`);
}

/** The variables for settings, sorted by name. */
function variablesOf(environment: Environment): readonly Variable[] {
  return Object.entries(environment)
    .flatMap(([name, value]) => (value === undefined ? [] : [{ name, key: keyOf(name), value }]))
    .filter(({ name }) => /^KAFKA_[\w.-]+$/.test(name) && !FOR_SCRIPTS.test(name))
    .filter(({ name, value }) => !SERVICE_LINK.test(`${name}=${value}`))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** `_` stands for a dot, `__` for `_`, `___` for `-`. */
function keyOf(variable: string): string {
  return variable
    .replace(PREFIX, '')
    .toLowerCase()
    .replace(/_{1,3}/g, (run) => SEPARATORS[run.length - 1] ?? run);
}

/** The image writes `key=value` into a .properties file, where a backslash is an escape or continues the line. */
function pasted({ name, key, value }: Variable): readonly VariableProperty[] {
  const line = `${key}=${value}`;
  const inUtf8 = readProperties(line);
  // Kafka cannot use such a value, for example a certificate on several lines. It can only be meant as it is.
  if (inUtf8.some((property, index) => property.hasBadEscape === true || (index > 0 && !isLikeKey(property.key))))
    return [setByVariable(name, key, value)];
  return readProperties(readAsLatin1(line)).map((property, index) => ({
    ...setByVariable(name, property.key, property.value),
    utf8Value: inUtf8[index]?.value ?? property.value,
  }));
}

function lastOf(properties: readonly VariableProperty[], key: string): VariableProperty | undefined {
  return properties.findLast((property) => property.key === key);
}

/** Without KAFKA_LISTENERS, a broker binds the ports that it advertises, on every interface. */
function addListeners({ properties }: ImageVariables, written: readonly VariableProperty[]): void {
  const advertised = lastOf(properties, 'advertised.listeners');
  if (advertised === undefined || advertised.value === '' || lastOf(properties, 'listeners') !== undefined) return;
  if (lastOf([...written, ...properties], 'process.roles')?.value === 'controller') return;
  const value = advertised.value.replace(/:\/\/(\[[^\]]*\]|[^:]*):/g, '://0.0.0.0:');
  const variable = `KAFKA_LISTENERS (made from ${advertised.variable})`;
  properties.push(setByVariable(variable, 'listeners', value));
}

/** Stores and their passwords are files in the folder of secrets. Variables have the names of these files. */
function addStores(read: ImageVariables, written: readonly VariableProperty[], host: HostEnvironment): void {
  const textOf = (key: string): string => lastOf([...written, ...read.properties], key)?.value ?? '';
  // The image looks only at the advertised listeners. A listener with TLS that is not among them needs the files too.
  const isUsed = /SSL:\/\//.test(lastOf(read.properties, 'advertised.listeners')?.value ?? '');
  const hasTls = isUsed || /SSL/i.test(['listeners', 'listener.security.protocol.map'].map(textOf).join());
  const checksClients = /required|requested/.test(textOf('ssl.client.auth'));
  const folder = imagePath(host, 'etc/kafka/secrets');
  for (const { name, key: named, value } of variablesOf(host.environment)) {
    if (!SECRET_FILE.test(name) || value === '') continue;
    const key = named.replace(/filename$/, 'location').replace(/credentials$/, 'password');
    const path = join(folder, value);
    const leaveOut = (why: string): void =>
      void read.warnings.push(variableProblem(name, `is ignored, because ${why}`));
    const isInImage = isUsed && (checksClients || !key.includes('truststore'));
    if (!hasTls) leaveOut('no listener uses TLS');
    else if (textOf(key) !== '' && !(isInImage && existsSync(path))) leaveOut(`${key} is set`);
    else if (isUsed && !isInImage) leaveOut(`clients need no certificate; to use it, set ${imageVariableOf(key)}`);
    else addSecret(read, { name, key, value: path });
  }
}

/** `value`: the path of the file. */
function addSecret({ properties, problems }: ImageVariables, { name, key, value: path }: Variable): void {
  try {
    const bytes = readUserFile(path, key.endsWith('location') ? 'store' : 'config');
    if (key.endsWith('location')) properties.push(setByVariable(name, key, path));
    else properties.push(...pasted({ name, key, value: (fileText(bytes, 'latin1') ?? '').replace(/\n+$/, '') }));
  } catch (thrown) {
    // People put the password itself into these variables, so the name of that file is not shown.
    const why = key.endsWith('location') ? messageOf(thrown) : messageOf(thrown).replace(/, \w+ '.*/s, '');
    const allowed = `the name of a file in /etc/kafka/secrets, or ${imageVariableOf(key)} instead`;
    problems.push(variableProblem(name, `its file cannot be read (${why}); allowed: ${allowed}`));
  }
}
