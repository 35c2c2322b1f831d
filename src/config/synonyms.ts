/** Accepts Kafka's names in cluster.yaml: `controller.quorum.fetch.timeout.ms` under `timers:` means fetchTimeoutMs. */
import {
  type ConfigPath,
  type ConfigProblem,
  type ConfigSource,
  problem,
  type WrittenConfig,
} from './config-problem.ts';
import { isMap } from './plain-data.ts';
import { KAFKA_SYNONYMS, SETTINGS, type Setting } from './settings.ts';

/** Replaces Kafka's names by ours, each only in the section where it belongs. The new source has their places. */
export function renameSynonyms(data: unknown, source: ConfigSource): WrittenConfig {
  if (!isMap(data)) return { data, source, problems: [] };
  const problems: ConfigProblem[] = [];
  const writtenAs = new Map<string, ConfigPath>();
  const renamed: Record<string, unknown> = { ...data };
  for (const section of Object.keys(SETTINGS)) {
    const given = data[section];
    if (!isMap(given)) continue;
    const ours: Record<string, unknown> = {};
    for (const [key, value] of Object.entries(given)) {
      const known = KAFKA_SYNONYMS.get(key);
      const synonym = known?.section === section ? known : undefined;
      const name = synonym?.name ?? key;
      if (Object.hasOwn(ours, name)) {
        problems.push(problem([section, key], 'duplicates another key of this section; allowed: one of the two'));
      }
      const wrong = synonym === undefined ? null : unitProblem(synonym.setting, value);
      if (wrong !== null) {
        problems.push(problem([section, key], wrong));
        continue;
      }
      ours[name] = typeof value === 'number' ? value * (synonym?.setting.kafka?.factor ?? 1) : value;
      if (name !== key) writtenAs.set(`${section}.${name}`, [section, key]);
    }
    renamed[section] = ours;
  }
  const translate = (path: ConfigPath): ConfigPath => writtenAs.get(path.join('.')) ?? path;
  return {
    data: renamed,
    problems,
    source: {
      file: source.file,
      placeOf: (path, atKey) => source.placeOf(translate(path), atKey),
      pathText: (path) => source.pathText(translate(path)),
      defines: (path) => source.defines(translate(path)),
      variableAt: (path) => source.variableAt(translate(path)),
    },
  };
}

/** For Kafka keys with another unit than ours: why the value cannot be used, in the unit of the key; null: it can. */
function unitProblem(setting: Setting, value: unknown): string | null {
  const factor = setting.kafka?.factor;
  if (factor === undefined || setting.unit === 'switch' || typeof value !== 'number') return null;
  const [min, max] = [setting.min / factor, setting.max / factor];
  return value >= min && value <= max ? null : `is ${value}; allowed: a whole number from ${min} to ${max} (seconds)`;
}
