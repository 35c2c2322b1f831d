/** Reads a configuration file into one checked, frozen {@link Config}. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { messageOf, QuorateError } from '../base/error.ts';
import type { NodeId } from '../base/ids.ts';
import { type Address, parseAddress } from './address.ts';
import { checkConfig } from './check-config.ts';
import { type Config, type ControllerConfig, DEFAULT_CONFIG_FILE, type SecurityConfig } from './config.ts';
import { type ConfigProblem, type ConfigSource, configError, problemLines } from './config-problem.ts';
import { overlayEnvironment } from './environment-settings.ts';
import { ENVIRONMENT, environmentSource, hasControllers } from './environment-source.ts';
import { fileText } from './file-text.ts';
import { readKafkaConfig } from './kafka-properties.ts';
import { withPaths } from './kafka-stores.ts';
import { imageProperties, kafkaVariables } from './kafka-variables.ts';
import { endpointsOf, listenersOf } from './listeners.ts';
import { ownId } from './own-id.ts';
import type { Environment } from './placeholders.ts';
import { type ClusterFile, type ControllerEntry, checkShape, type FileKind } from './schema.ts';
import { type ShownSetting, shownSettings } from './shown-settings.ts';
import { type Surroundings, thisMachine } from './surroundings.ts';
import { renameSynonyms } from './synonyms.ts';
import { readYaml } from './yaml-source.ts';

export interface LoadedConfig {
  readonly config: Config;
  /** Warnings for the user, one line each: `file:line:column path: …`. */
  readonly warnings: readonly string[];
  /** Each setting of one controller (null: of all), and where it comes from. */
  settings(nodeId: NodeId | null): readonly ShownSetting[];
}

/** Reads the named file, or else ./cluster.yaml, or else the environment variables. */
export function loadConfigOrDefault(named: string | undefined): LoadedConfig {
  if (named === undefined && !existsSync(DEFAULT_CONFIG_FILE) && isInEnvironment(thisMachine.environment))
    return configOfEnvironment();
  return loadConfig(named ?? DEFAULT_CONFIG_FILE);
}

/** Whether there is a configuration without naming a file. */
export function hasDefaultConfig(): boolean {
  return existsSync(DEFAULT_CONFIG_FILE) || isInEnvironment(thisMachine.environment);
}

function isInEnvironment(environment: Environment): boolean {
  return hasControllers(environment) || imageProperties(environment).length > 0;
}

/** The configuration without any file: Quorate's variables, or else those of Kafka's container images. */
export function configOfEnvironment(around: Surroundings = thisMachine): LoadedConfig {
  if (!hasControllers(around.environment) && imageProperties(around.environment).length > 0)
    return finishKafka(ENVIRONMENT, null, around);
  return finishYaml({}, environmentSource, [], around);
}

/** Reads a cluster.yaml, or a Kafka file (recognized by `.properties` or by its keys). Throws QuorateError INVALID_ARGUMENT. */
export function loadConfig(file: string): LoadedConfig {
  return parseConfig(file, readConfigFile(file).text);
}

/** The content of a configuration file, also as text. Throws QuorateError INVALID_ARGUMENT. */
export function readConfigFile(file: string): { readonly bytes: Uint8Array; readonly text: string } {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file);
  } catch (thrown) {
    const missing = thrown instanceof Error && 'code' in thrown && thrown.code === 'ENOENT';
    const what = missing ? 'there is no such file; name one with -c' : messageOf(thrown);
    throw new QuorateError('INVALID_ARGUMENT', `cannot read the configuration ${file}: ${what}`);
  }
  const text = fileText(bytes, file.endsWith(PROPERTIES) ? 'latin1' : null);
  // Invalid bytes would become other characters, so that a directory with an umlaut would become another directory.
  if (text === null) {
    const what = 'it is no text in UTF-8; save it in that encoding';
    throw new QuorateError('INVALID_ARGUMENT', `cannot read the configuration ${file}: ${what}`);
  }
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
export function parseConfig(file: string, text: string, around: Surroundings = thisMachine): LoadedConfig {
  if (isKafkaFile(file, text)) return finishKafka(file, text, around);
  const yaml = readYaml(file, text, around.environment);
  const renamed = renameSynonyms(yaml.data, yaml);
  return finishYaml(renamed.data, renamed.source, renamed.problems, around, mentionedIn(text));
}

/** `text` null: there is no file. */
function finishKafka(file: string, text: string | null, around: Surroundings): LoadedConfig {
  const kafka = readKafkaConfig(file, text, around);
  const extras = { ...kafka, ownNodeId: null, mentioned: mentionedIn(text ?? '') };
  return finish(kafka.data, kafka.source, 'properties', kafka.problems, extras, around);
}

function finishYaml(
  data: unknown,
  source: ConfigSource,
  problems: readonly ConfigProblem[],
  around: Surroundings,
  mentioned: readonly string[] = [],
): LoadedConfig {
  const own = ownId(around);
  const early = own !== null && 'message' in own ? [...problems, own] : problems;
  const ownNodeId = own !== null && 'id' in own ? own.id : null;
  return finish(data, source, 'yaml', early, { ...NOTHING_MORE, ownNodeId, mentioned }, around);
}

/** The variables in placeholders such as `${NAME}`, as placeholders.ts reads them. */
function mentionedIn(text: string): readonly string[] {
  return [...text.matchAll(/\$\{(?:env:)?([A-Za-z_]\w*)/g)].flatMap(([, name]) => name ?? []);
}

/** Values for which the shape of cluster.yaml has no place. */
interface Extras {
  readonly nodeId: number | null;
  readonly ownNodeId: number | null;
  readonly bootstrapServers: readonly Address[];
  readonly warnings: readonly ConfigProblem[];
  /** Variables that the file itself uses. */
  readonly mentioned: readonly string[];
}
const NOTHING_MORE: Extras = { nodeId: null, ownNodeId: null, bootstrapServers: [], warnings: [], mentioned: [] };

function finish(
  written: unknown,
  file: ConfigSource,
  kind: FileKind,
  early: readonly ConfigProblem[],
  extras: Extras,
  { environment }: Surroundings,
): LoadedConfig {
  const overlaid = overlayEnvironment(written, file, environment, [
    ...extras.mentioned,
    ...(kind === 'properties' ? kafkaVariables(environment) : []),
  ]);
  const { data, source } = overlaid;
  const first = [...early, ...overlaid.problems];
  if ((kind === 'properties' || overlaid.isIncomplete) && first.length > 0) throw configError(source, first);
  const shape = checkShape(data, kind);
  if (!('controllers' in shape)) throw configError(source, [...first, ...shape]);
  const findings = checkConfig(shape, dirname(resolve(source.file)), kind);
  const problems = [...first, ...findings.problems];
  if (problems.length > 0) throw configError(source, problems);
  return {
    config: build(source.file, shape, extras),
    warnings: problemLines(source, [...findings.warnings, ...extras.warnings, ...overlaid.warnings]),
    settings: (nodeId) => shownSettings(shape, source, nodeId),
  };
}

function build(file: string, shape: ClusterFile, extras: Extras): Config {
  const base = dirname(resolve(file));
  const { nodeId, ownNodeId, bootstrapServers } = extras;
  return deepFreeze({
    file,
    nodeId,
    ownNodeId,
    bootstrapServers,
    ...shape,
    clusterId: shape.clusterId?.trim() ?? null,
    controllers: shape.controllers.map((entry) => controller(entry, base)).sort((a, b) => a.id - b.id),
    security: security(shape.security, base),
  });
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

function security(given: SecurityConfig, base: string): SecurityConfig {
  const listeners = Object.entries(given.listeners).map(([name, files]) => [name, withPaths(files, base)] as const);
  return {
    ...given,
    listeners: { QUORATE: withPaths(given.listeners.QUORATE, base), ...Object.fromEntries(listeners) },
    client: withPaths(given.client, base),
  };
}

function deepFreeze<T extends object>(value: T): T {
  for (const inner of Object.values(value)) {
    if (typeof inner === 'object' && inner !== null) deepFreeze(inner);
  }
  return Object.freeze(value);
}
