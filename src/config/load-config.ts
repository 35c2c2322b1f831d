/** Reads a configuration file into one checked, frozen {@link Config}. */

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { messageOf, QuorateError, systemCodeOf } from '../base/error.ts';
import type { NodeId } from '../base/ids.ts';
import { readUserFile } from '../base/io/user-file.ts';
import { parseAddress } from './address.ts';
import { configProblems } from './check-config.ts';
import { controllerWarnings } from './check-controllers.ts';
import { policyWarnings } from './check-policies.ts';
import { type Config, type ControllerConfig, DEFAULT_CONFIG_FILE, type StoredListener } from './config.ts';
import { type ConfigSource, configError, pathText, problemLines, type WrittenConfig } from './config-problem.ts';
import { readConnectionLimits } from './connection-limits.ts';
import { overlayEnvironment } from './environment/environment-settings.ts';
import { ENVIRONMENT, environmentSource, hasControllers } from './environment/environment-source.ts';
import { ownId } from './environment/own-id.ts';
import { mentionedIn } from './environment/placeholders.ts';
import { fileText } from './file-text.ts';
import { type HostEnvironment, thisMachine, workingDirectoryOf } from './host-environment.ts';
import { describedConfigs } from './kafka/described-configs.ts';
import { describesNode, mountedFile, unusedVariablesWarning } from './kafka/image-variables.ts';
import type { KafkaFile } from './kafka/kafka-file.ts';
import { type KafkaInput, openKafkaFile } from './kafka/kafka-input.ts';
import { POLICY_KEYS } from './kafka/kafka-keys.ts';
import { type KafkaConfig, readKafkaConfig } from './kafka/kafka-properties.ts';
import { kafkaProperties, kafkaVariables } from './kafka/kafka-variables.ts';
import { withStoredStores } from './kafka/stored/stored-stores.ts';
import { withUtf8Logins } from './kafka/utf8-logins.ts';
import { endpointsOf, listenersOf, mapListeners, withPaths } from './listeners.ts';
import { REPORTER_KEYS, readReporters } from './metrics-reporters.ts';
import { deepFreeze } from './plain-data.ts';
import { type ControllerEntry, checkShape, emptySettings } from './schema.ts';
import { type ShownSetting, shownKafkaKeys, shownSettings } from './shown-settings.ts';
import { renameSynonyms } from './synonyms.ts';
import { readYaml } from './yaml-source.ts';

export interface LoadedConfig {
  readonly config: Config;
  /** Warnings for the user, one line each: `file:line:column path: …`. */
  readonly warnings: readonly string[];
  /** Each setting of one controller (null: of all), and where it comes from. */
  settings(nodeId: NodeId | null): readonly ShownSetting[];
}

/** Reads the named file, or else the default file, or else the environment variables. */
export function loadConfigOrDefault(named: string | undefined, host: HostEnvironment = thisMachine): LoadedConfig {
  const file = named ?? defaultFile(host);
  if (file === null && isInEnvironment(host)) return configOfEnvironment(host);
  return loadConfig(file ?? DEFAULT_CONFIG_FILE, host);
}

/**
 * The file that counts if none is named: ./cluster.yaml, or else the one that is mounted for Kafka's container image.
 */
export function defaultFile(host: HostEnvironment): string | null {
  if (existsSync(DEFAULT_CONFIG_FILE)) return DEFAULT_CONFIG_FILE;
  return !hasControllers(host.environment) && existsSync(mountedFile(host)) ? mountedFile(host) : null;
}

/** Whether there is a configuration without naming a file. */
export function hasDefaultConfig(): boolean {
  return defaultFile(thisMachine) !== null || isInEnvironment(thisMachine);
}

function isInEnvironment({ environment }: HostEnvironment): boolean {
  return hasControllers(environment) || describesNode(environment);
}

/** The configuration without any file: Quorate's variables, or else those of Kafka's container images. */
export function configOfEnvironment(host: HostEnvironment = thisMachine): LoadedConfig {
  if (!hasControllers(host.environment) && describesNode(host.environment))
    return finishKafka({ name: ENVIRONMENT, text: null }, host);
  return finishOwn({ data: {}, source: environmentSource, problems: [] }, '', host);
}

/**
 * Reads a cluster.yaml, or a Kafka file (recognized by `.properties` or by its keys). Throws QuorateError
 * INVALID_ARGUMENT.
 */
export function loadConfig(file: string, host: HostEnvironment = thisMachine): LoadedConfig {
  const { text, bytes } = readConfigFile(file);
  return isKafkaFile(file, text) ? finishKafka({ name: file, text, bytes }, host) : parseConfig(file, text, host);
}

/** For the content of a cluster.yaml as an object. No variable changes it. Throws QuorateError INVALID_ARGUMENT. */
export function configOfObject(data: object): LoadedConfig {
  const written = { data: structuredClone({ ...data }), source: OBJECT_SOURCE, problems: [] };
  return finish(written, '', { ...thisMachine, environment: {} });
}

const OBJECT_SOURCE: ConfigSource = {
  file: 'the config object',
  placeOf: () => ({ line: 0, column: 0 }),
  pathText,
  defines: () => false,
  variableAt: () => null,
};

/** The content of a configuration file, also as text. Throws QuorateError INVALID_ARGUMENT. */
export function readConfigFile(file: string): { readonly bytes: Uint8Array; readonly text: string } {
  const unreadable = (why: string): QuorateError =>
    new QuorateError('INVALID_ARGUMENT', `cannot read the configuration ${file}: ${why}`);
  let bytes: Uint8Array;
  try {
    bytes = readUserFile(file, 'config');
  } catch (thrown) {
    const missing = systemCodeOf(thrown) === 'ENOENT';
    throw unreadable(missing ? 'there is no such file; name one with -c' : messageOf(thrown));
  }
  const text = fileText(bytes, isKafkaFile(file, Buffer.from(bytes).toString('latin1')) ? 'latin1' : null);
  // Invalid bytes would become other characters, so that a directory with an umlaut would become another directory.
  if (text === null) throw unreadable('it is not valid UTF-8; save it in that encoding');
  return { bytes, text };
}

const PROPERTIES = '.properties';
/** Every Kafka file has such a line, and no cluster.yaml has one. */
const KAFKA_LINE = /^[ \t]*(process\.roles|node\.id|broker\.id|log\.dirs?)[ \t]*[=:]/m;

/** Whether a configuration has the format of Kafka's. */
export function isKafkaFile(file: string, text: string): boolean {
  return file.endsWith(PROPERTIES) || KAFKA_LINE.test(text);
}

/** Like {@link loadConfig}, but with the content of the file. */
export function parseConfig(file: string, text: string, host: HostEnvironment = thisMachine): LoadedConfig {
  if (isKafkaFile(file, text)) return finishKafka({ name: file, text }, host);
  const yaml = readYaml(file, text, host.environment);
  const written = renameSynonyms(yaml.data, yaml);
  return finishOwn({ ...written, problems: [...written.problems, ...emptySettings(written.data)] }, text, host);
}

function finishKafka(input: KafkaInput, host: HostEnvironment): LoadedConfig {
  const file = openKafkaFile(input, host, { mayStartJava: true });
  const [topic, configs] = [file.value(POLICY_KEYS.topic), file.value(POLICY_KEYS.configs)];
  const connectionLimits = readConnectionLimits(file);
  const load = (from: KafkaFile): LoadedConfig => finish(readKafkaConfig(from, host), input.text ?? '', host);
  const loaded = load(file);
  const { config } = loaded;
  const hasTwoReadings = file.written().some(({ value, utf8Value = value }) => utf8Value !== value);
  const earlier = hasTwoReadings ? unlessInvalid(() => load(file.inUtf8())) : null;
  const security = earlier === null ? config.security : withUtf8Logins(config.security, earlier.config.security);
  const { overrides = [] } = host;
  const written = {
    ...(REPORTER_KEYS.some((key) => file.isSet(key)) && { reporters: () => readReporters(file) }),
    ...(overrides.length > 0 && { overrides }),
    ...(!file.isForBroker && { kafkaConfigs: describedConfigs(file) }),
    ...((topic || configs) && { policyClasses: { ...(topic && { topic }), ...(configs && { configs }) } }),
    ...(connectionLimits && { connectionLimits }),
    hasKafkaKey: (key: string) => file.isSet(key),
    kafkaValue: (key: string) => (file.canRead(key) ? file.value(key) : null),
    withStoredStores: (listener: StoredListener) => withStoredStores(file, workingDirectoryOf(host), listener),
    kafkaOriginals: () => withBothIds(file.originals()),
  };
  return {
    ...loaded,
    config: deepFreeze({ ...config, security, ...written }),
    settings: (nodeId) => [
      ...loaded.settings(nodeId),
      ...shownKafkaKeys(connectionLimits?.values ?? {}, file.source()),
    ],
  };
}

/** Kafka fills in the one of these two keys that is missing. Older plug-ins read only `broker.id`. */
function withBothIds(values: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const id = values['node.id'] ?? values['broker.id'];
  return id === undefined ? values : { 'node.id': id, 'broker.id': id, ...values };
}

function unlessInvalid(load: () => LoadedConfig): LoadedConfig | null {
  try {
    return load();
  } catch (thrown) {
    if (thrown instanceof QuorateError && thrown.code === 'INVALID_ARGUMENT') return null;
    throw thrown;
  }
}

/** For a configuration in Quorate's own format. */
function finishOwn(written: WrittenConfig, text: string, host: HostEnvironment): LoadedConfig {
  const { file } = written.source;
  if ((host.overrides ?? []).length > 0) {
    const what = `--override sets keys of a Kafka .properties file, but ${file} has Quorate's own settings`;
    throw new QuorateError('INVALID_ARGUMENT', `${what}; use a QUORATE_… variable instead`);
  }
  const loaded = finish(written, text, host);
  const reader = file === ENVIRONMENT ? 'QUORATE_CONTROLLERS' : file;
  const unused = describesNode(host.environment) ? unusedVariablesWarning(reader, text, [], host) : null;
  return unused === null
    ? loaded
    : { ...loaded, warnings: [...loaded.warnings, ...problemLines(written.source, [unused])] };
}

/** Applies the environment, checks the result, and builds the `Config`. `text`: the content of the file. */
function finish(written: WrittenConfig | KafkaConfig, text: string, host: HostEnvironment): LoadedConfig {
  const { environment } = host;
  const kafka = 'nodeId' in written ? written : null;
  const kind = kafka === null ? 'yaml' : 'properties';
  const own = ownId(host);
  const knownElsewhere = [...mentionedIn(text), ...(kafka === null ? [] : kafkaVariables(environment))];
  // The properties of a Kafka file have these variables already, below those of --override.
  const applied = kafka === null ? [] : kafkaProperties(environment).map(({ variable }) => variable);
  const remaining = Object.fromEntries(Object.entries(environment).filter(([name]) => !applied.includes(name)));
  const overlaid = overlayEnvironment(written.data, written.source, remaining, knownElsewhere);
  const { data, source } = overlaid;
  const first = [...(own !== null && 'message' in own ? [own] : []), ...written.problems, ...overlaid.problems];
  if ((kafka !== null || overlaid.isIncomplete) && first.length > 0) throw configError(source, first);
  const shape = checkShape(data, kind);
  if (!('controllers' in shape)) throw configError(source, [...first, ...shape]);
  const base = kafka === null ? dirname(resolve(source.file)) : workingDirectoryOf(host);
  const problems = [...first, ...configProblems(shape, base, kind)];
  if (problems.length > 0) throw configError(source, problems);
  return {
    config: deepFreeze({
      file: source.file,
      nodeId: kafka?.nodeId ?? null,
      ownNodeId: kafka === null && own !== null && 'id' in own ? own.id : null,
      bootstrapServers: kafka?.bootstrapServers ?? [],
      ...(kafka?.unobeyedSettings && { unobeyedSettings: kafka.unobeyedSettings }),
      ...shape,
      clusterId: shape.clusterId?.trim() ?? null,
      controllers: shape.controllers.map((entry) => controller(entry, base)).sort((a, b) => a.id - b.id),
      backup: { ...shape.backup, dir: shape.backup.dir === null ? null : resolve(base, shape.backup.dir) },
      security: {
        ...mapListeners(shape.security, (files) => withPaths(files, base)),
        client: withPaths(shape.security.client, base),
        ...(kafka !== null && { isKafkaFile: true }),
      },
    }),
    warnings: problemLines(source, [
      ...controllerWarnings(shape),
      ...policyWarnings(shape),
      ...(kafka?.warnings ?? []),
      ...overlaid.warnings,
    ]),
    settings: (nodeId) => shownSettings(shape, source, nodeId),
  };
}

function controller(entry: ControllerEntry, base: string): ControllerConfig {
  const listeners = listenersOf(entry.listeners, entry.advertised);
  return {
    id: entry.id,
    dir: entry.dir === null ? null : resolve(base, entry.dir),
    http: entry.http === null ? null : parseAddress(entry.http),
    listeners: endpointsOf(listeners, 'bound'),
    endpoints: endpointsOf(listeners, 'reached'),
  };
}
