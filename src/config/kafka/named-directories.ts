/** Reads all directories that a controller's configuration names, also those that the controller does not use. */
import { basename, dirname } from 'node:path';
import type { NodeConfig } from '../config.ts';
import { ENVIRONMENT } from '../environment/environment-source.ts';
import { hostEnvironmentOf } from '../host-environment.ts';
import { isKafkaFile, readConfigFile } from '../load-config.ts';
import { FOLDER_BESIDE_BROKER, hasNode, logDirsKey, readDirectories } from './kafka-directories.ts';
import { openKafkaFile } from './kafka-input.ts';

/** The first one is meant to have the metadata. */
export type NamedDirectories = readonly [string, ...string[]];

/** Of the further directories, it returns only those with data of this node. */
export function namedDirectories({ file: name, dir, nodeId, overrides }: NodeConfig): NamedDirectories {
  const input = { name, ...(name === ENVIRONMENT ? { text: null } : readConfigFile(name)) };
  if (input.text !== null && !isKafkaFile(name, input.text)) return [dir];
  const host = hostEnvironmentOf({ override: overrides });
  const file = openKafkaFile(input, host);
  const home = file.isForBroker && basename(dir) === FOLDER_BESIDE_BROKER ? dirname(dir) : dir;
  const logDirs = readDirectories(file, nodeId, host).pathsIn(logDirsKey(file));
  return [home, ...logDirs.filter((each) => each !== home && hasNode(each, nodeId))];
}
