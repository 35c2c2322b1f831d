/** Reads a configuration file into one checked, frozen {@link Config}. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { messageOf, QuorateError } from '../base/error.ts';
import type { NodeId } from '../base/ids.ts';
import { parseAddress } from './address.ts';
import { configProblems } from './check-config.ts';
import { controllerWarnings } from './check-controllers.ts';
import { type Config, type ControllerConfig, DEFAULT_CONFIG_FILE } from './config.ts';
import { configError, problemLines, type WrittenConfig } from './config-problem.ts';
import { overlayEnvironment } from './environment-settings.ts';
import { ENVIRONMENT, environmentSource, hasControllers } from './environment-source.ts';
import { fileText } from './file-text.ts';
import { type KafkaConfig, readKafkaConfig } from './kafka-properties.ts';
import { imageProperties, kafkaVariables } from './kafka-variables.ts';
import { endpointsOf, listenersOf, mapListeners, withPaths } from './listeners.ts';
import { ownId } from './own-id.ts';
import { type Environment, mentionedIn } from './placeholders.ts';
import { deepFreeze } from './plain-data.ts';
import { type ControllerEntry, checkShape } from './schema.ts';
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
    return finish(readKafkaConfig(ENVIRONMENT, null, around), '', around);
  return finish({ data: {}, source: environmentSource, problems: [] }, '', around);
}

/** Reads a cluster.yaml, or a Kafka file (recognized by `.properties` or by its keys). Throws QuorateError INVALID_ARGUMENT. */
export function loadConfig(file: string): LoadedConfig {
  return parseConfig(file, readConfigFile(file).text);
}

/** The content of a configuration file, also as text. Throws QuorateError INVALID_ARGUMENT. */
export function readConfigFile(file: string): { readonly bytes: Uint8Array; readonly text: string } {
  const unreadable = (why: string): QuorateError =>
    new QuorateError('INVALID_ARGUMENT', `cannot read the configuration ${file}: ${why}`);
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file);
  } catch (thrown) {
    const missing = thrown instanceof Error && 'code' in thrown && thrown.code === 'ENOENT';
    throw unreadable(missing ? 'there is no such file; name one with -c' : messageOf(thrown));
  }
  const text = fileText(bytes, file.endsWith(PROPERTIES) ? 'latin1' : null);
  // Invalid bytes would become other characters, so that a directory with an umlaut would become another directory.
  if (text === null) throw unreadable('it is no text in UTF-8; save it in that encoding');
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
  if (isKafkaFile(file, text)) return finish(readKafkaConfig(file, text, around), text, around);
  const yaml = readYaml(file, text, around.environment);
  return finish(renameSynonyms(yaml.data, yaml), text, around);
}

/** Applies the environment, checks the result, and builds the `Config`. `text`: the content of the file. */
function finish(written: WrittenConfig | KafkaConfig, text: string, around: Surroundings): LoadedConfig {
  const { environment } = around;
  const kafka = 'nodeId' in written ? written : null;
  const kind = kafka === null ? 'yaml' : 'properties';
  const own = ownId(around);
  const knownElsewhere = [...mentionedIn(text), ...(kafka === null ? [] : kafkaVariables(environment))];
  const overlaid = overlayEnvironment(written.data, written.source, environment, knownElsewhere);
  const { data, source } = overlaid;
  const first = [...(own !== null && 'message' in own ? [own] : []), ...written.problems, ...overlaid.problems];
  if ((kafka !== null || overlaid.isIncomplete) && first.length > 0) throw configError(source, first);
  const shape = checkShape(data, kind);
  if (!('controllers' in shape)) throw configError(source, [...first, ...shape]);
  const base = dirname(resolve(source.file));
  const problems = [...first, ...configProblems(shape, base, kind)];
  if (problems.length > 0) throw configError(source, problems);
  return {
    config: deepFreeze({
      file: source.file,
      nodeId: kafka?.nodeId ?? null,
      ownNodeId: kafka === null && own !== null && 'id' in own ? own.id : null,
      bootstrapServers: kafka?.bootstrapServers ?? [],
      ...shape,
      clusterId: shape.clusterId?.trim() ?? null,
      controllers: shape.controllers.map((entry) => controller(entry, base)).sort((a, b) => a.id - b.id),
      security: {
        ...mapListeners(shape.security, (files) => withPaths(files, base)),
        client: withPaths(shape.security.client, base),
      },
    }),
    warnings: problemLines(source, [...controllerWarnings(shape), ...(kafka?.warnings ?? []), ...overlaid.warnings]),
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
