/**
 * Configs and the types of their values, which accept the same texts as in Kafka. For an invalid value, each type says
 * what is allowed.
 */

import { type Failure, failure } from '../../base/error.ts';
import { parseBoolean, parseDouble, parseList, parseLong, trimmed } from '../../base/settings/config-values.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import type { ConfigType } from '../../schema/commands/commands.ts';

/** The values that a config accepts. */
export interface ConfigValues {
  readonly type: ConfigType;
  /** What is allowed, if the value is invalid; otherwise null. */
  readonly problemOf: (value: string) => string | null;
}

/** A config of topics, brokers, groups or client metrics. */
export interface ConfigDefinition {
  readonly values: ConfigValues;
  /** null: there is no default. */
  readonly defaultValue: string | null;
  /** What it does, as a sentence. */
  readonly what: string;
  /** The brokers' config that applies if this one is not set; null: there is none. */
  readonly brokerConfig: string | null;
}

/** Configs by name, in ascending order. */
export type ConfigDefinitions = ReadonlyMap<string, ConfigDefinition>;

export function defineConfig(
  values: ConfigValues,
  defaultValue: string | null,
  { what, brokerConfig = null }: { readonly what: string; readonly brokerConfig?: string | null },
): ConfigDefinition {
  return { values, defaultValue, what, brokerConfig };
}

export function definitionsOf(definitions: Readonly<Record<string, ConfigDefinition>>): ConfigDefinitions {
  return new Map(sortedByKey(Object.entries(definitions)));
}

/** Why the config cannot have this value, or null. */
export function valueProblem(name: string, value: string, { problemOf }: ConfigValues): Failure | null {
  const wanted = problemOf(value);
  if (wanted === null) return null;
  return failure('INVALID_CONFIG', `'${value}' is not a valid value for '${name}': it must be ${wanted}`);
}

/** The failure for a config without a value. `wayOut`: how the client gets its default instead. */
export function missingValue(name: string, wayOut: 'delete it' | 'leave it out'): Failure {
  return failure('INVALID_CONFIG', `the config '${name}' has no value; ${wayOut} to get its default`);
}

/** Describes the accepted values, with the message for a value that no type accepts. */
export function wantedOf({ problemOf }: ConfigValues): string {
  const wanted = problemOf(',?') ?? 'any text';
  return wanted.replace(/( of at least -9223372036854775808)? that fits 64 bits/, '');
}

const MAX_INT = 2_147_483_647;
const MAX_LONG = 9_223_372_036_854_775_807n;

export function int(min: number = -MAX_INT - 1, max: number = MAX_INT): ConfigValues {
  return intOf([min, max]);
}

/** A whole number in one of several ranges. */
export function intOf(...ranges: readonly (readonly [number, number])[]): ConfigValues {
  const text = ranges.map(([min, max]) => (min === max ? `${min}` : `${min} to ${max}`)).join(' or ');
  return {
    type: 'INT',
    problemOf: (value) => {
      const number = parseLong(value);
      const fits = number !== null && ranges.some(([min, max]) => number >= min && number <= max);
      return fits ? null : `a whole number, ${text}`;
    },
  };
}

export function long(min: bigint = -MAX_LONG - 1n): ConfigValues {
  return {
    type: 'LONG',
    problemOf: (value) => {
      const number = parseLong(value);
      const fits = number !== null && number >= min;
      return fits ? null : `a whole number of at least ${min} that fits 64 bits`;
    },
  };
}

export const BOOLEAN: ConfigValues = {
  type: 'BOOLEAN',
  problemOf: (value) => (parseBoolean(value) === null ? 'true or false' : null),
};

/** A number from 0 to 1. Kafka accepts NaN too. */
export const RATIO: ConfigValues = {
  type: 'DOUBLE',
  problemOf: (value) => {
    const number = parseDouble(value);
    return number === null || number < 0 || number > 1 ? 'a number from 0 to 1' : null;
  },
};

/** A number, also in Java's notation, such as 1.5E3. */
export const NUMBER: ConfigValues = {
  type: 'DOUBLE',
  problemOf: (value) => (parseDouble(value) === null ? 'a number' : null),
};

/** A secret, which is never shown. */
export const SECRET: ConfigValues = { type: 'PASSWORD', problemOf: () => null };

export const TEXT: ConfigValues = { type: 'STRING', problemOf: () => null };

export function oneOf(...allowed: readonly string[]): ConfigValues {
  return {
    type: 'STRING',
    problemOf: (value) => (allowed.includes(trimmed(value)) ? null : `one of ${allowed.join(', ')}`),
  };
}

/** A comma-separated list. An empty text is an empty list. */
export function listOf(...allowed: readonly string[]): ConfigValues {
  return {
    type: 'LIST',
    problemOf: (value) => {
      const fits = parseList(value).every((item) => allowed.includes(item));
      return fits ? null : `a comma-separated list of ${allowed.join(', ')}`;
    },
  };
}

/** Accepts only values that both accept. */
export function both(first: ConfigValues, second: ConfigValues): ConfigValues {
  return { type: first.type, problemOf: (value) => first.problemOf(value) ?? second.problemOf(value) };
}

export const ANY_LIST: ConfigValues = {
  type: 'LIST',
  problemOf: (value) => (parseList(value).includes('') ? 'a comma-separated list without empty items' : null),
};

/** A list without duplicates. */
export const DISTINCT_LIST: ConfigValues = {
  type: 'LIST',
  problemOf: (value) => {
    const items = parseList(value);
    const fits = ANY_LIST.problemOf(value) === null && new Set(items).size === items.length;
    return fits ? null : 'a comma-separated list without empty or duplicate items';
  },
};

/** Replicas whose replication is throttled. Items may be empty. */
export const THROTTLED_REPLICAS: ConfigValues = {
  type: 'LIST',
  problemOf: (value) => {
    const items = parseList(value).map(trimmed);
    const fits = items.every((item) => /^([0-9]+:[0-9]+)?$/.test(item)) || items.join('') === '*';
    return fits ? null : "empty, '*' or a list like 0:1,0:2 of partition:broker";
  },
};
