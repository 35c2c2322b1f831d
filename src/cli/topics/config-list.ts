/** Reads settings from the command line: `--add-config k=v,k=[v1,v2]`, or a .properties file. */
import { usageError } from '../../base/common-errors.ts';
import { messageOf } from '../../base/error.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import { isApplicationConfig } from '../../base/settings/application-prefix.ts';
import { readProperties } from '../../config/kafka/properties-text.ts';
import { plainNumber } from '../suggestions.ts';

export interface TypedConfig {
  readonly name: string;
  readonly value: string;
}

/** Settings on the command line override those in the file. */
export function readConfigs(texts: readonly string[], file?: string): readonly TypedConfig[] {
  const all = [...(file === undefined ? [] : configsOfFile(file)), ...texts.flatMap(parseConfigs)];
  return [...new Map(all.map((config) => [config.name, config])).values()];
}

function configsOfFile(file: string): readonly TypedConfig[] {
  try {
    const text = readUserFile(file, 'config').toString();
    return readProperties(text).map(({ key, value }) => ({ name: key, value }));
  } catch (error) {
    throw usageError(`--add-config-file '${file}' cannot be read: ${messageOf(error)}`);
  }
}

/** Throws INVALID_ARGUMENT for a number with a unit, and suggests the plain number. */
export function checkUnit(name: string, value: string): void {
  const number = isApplicationConfig(name) ? null : plainNumber(name, value);
  if (number !== null) throw usageError(`'${name}=${value}': settings are plain numbers; write ${name}=${number}`);
}

/** The format of Kafka's tool: commas separate settings, and within brackets the items of a list. */
export function parseConfigs(text: string): readonly TypedConfig[] {
  return splitOutsideBrackets(text).map((part) => {
    const at = part.indexOf('=');
    const name = part.slice(0, Math.max(at, 0)).trim();
    if (name === '') {
      throw usageError(
        `--add-config '${text}': '${part.trim()}' is not name=value; a list goes in brackets: name=[a,b]`,
      );
    }
    const value = part.slice(at + 1).trim();
    checkUnit(name, value);
    return { name, value: value.startsWith('[') && value.endsWith(']') ? value.slice(1, -1) : value };
  });
}

function splitOutsideBrackets(text: string): string[] {
  const parts: string[] = [];
  let depth = 0;
  let start = 0;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '[') depth++;
    else if (text[at] === ']') depth = Math.max(0, depth - 1);
    else if (text[at] === ',' && depth === 0) {
      parts.push(text.slice(start, at));
      start = at + 1;
    }
  }
  return [...parts, text.slice(start)];
}
