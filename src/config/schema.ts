/**
 * The schema of cluster.yaml. The error text of each value says what is allowed; `shapeProblems` puts the problem in
 * front of it. Checks that involve several values are in `check-config.ts`.
 */

import { z } from 'zod';
import { LOG_LEVELS } from '../base/log.ts';
import { isTopicPattern } from '../base/lossless-topics.ts';
import type { Role } from '../base/roles.ts';
import { SASL_MECHANISMS } from '../base/sasl.ts';
import { namePatternOf } from '../base/settings/name-pattern.ts';
import { didYouMean } from '../base/text/closest-name.ts';
import type { JavaTls } from '../base/tls/java-tls.ts';
import { ADDRESS_ALLOWED, parseAddress } from './address.ts';
import {
  AUTHORIZERS,
  type KafkaRuleState,
  LETTER_CASES,
  LISTENER_PROTOCOLS,
  METRICS_COMPAT,
  QUORATE,
  type SaslConfig,
  SECRET_KEYS,
  type Sections,
} from './config.ts';
import { type ConfigPath, type ConfigProblem, problem, shown } from './config-problem.ts';
import type { ListenerAddresses } from './listeners.ts';
import { isMap, put, valueAt } from './plain-data.ts';
import {
  ALL_SETTINGS,
  type NumberSetting,
  readNumber,
  readSize,
  SETTINGS,
  type SectionName,
  type Setting,
  type Values,
} from './settings.ts';

/** An entry of `controllers:`, with addresses still as strings. */
export interface ControllerEntry {
  readonly id: number;
  readonly dir: string | null;
  readonly http: string | null;
  readonly listeners: ListenerAddresses;
  readonly advertised: ListenerAddresses;
}

/** A file that matches the schema. File paths are still as written. Missing settings have their defaults. */
export interface ClusterFile extends Sections {
  readonly clusterId: string | null;
  readonly controllers: readonly ControllerEntry[];
}

/** The kind of file decides what it must contain: a .properties file knows the directory of one node only. */
export type FileKind = 'yaml' | 'properties';

/** Follows the range in the text that says what is allowed. */
const UNIT_TEXTS = { milliseconds: ' (milliseconds)', bytes: ' (bytes), or a size such as 8 MiB', count: '' };

function number({ min, max, unit }: Pick<NumberSetting, 'min' | 'max' | 'unit'>): z.ZodType<number> {
  const allowed = `a whole number from ${min} to ${max}${UNIT_TEXTS[unit]}`;
  return z.preprocess(
    (value) => readNumber(unit === 'bytes' ? readSize(value) : value),
    z.number(allowed).refine((value) => Number.isSafeInteger(value) && value >= min && value <= max, allowed),
  );
}

/** Checks one number outside of a whole configuration. */
export function checkNumber(setting: NumberSetting, text: string): number | { readonly problem: string } {
  const { data, error } = number(setting).safeParse(text, ONE_PARSE);
  return data ?? { problem: `is ${shown(text)}; allowed: ${error?.issues[0]?.message}` };
}

function trueOrFalse(byDefault: boolean): z.ZodType<boolean> {
  const fromText = (value: unknown): unknown => (value === 'true' || value === 'false' ? value === 'true' : value);
  return z.preprocess(fromText, z.boolean('true or false')).default(byDefault);
}

/** The keys of a section that `settings.ts` declares. A setting that follows another one is null if it is not given. */
function declared<S extends SectionName>(name: S) {
  const schemaFor = (setting: Setting): z.ZodType => {
    if (setting.unit === 'switch') return trueOrFalse(setting.default);
    return number(setting)
      .nullable()
      .default(setting.follows === undefined ? setting.default : null);
  };
  const entries = Object.entries<Setting>(SETTINGS[name]).map(([key, each]) => [key, schemaFor(each)]);
  return Object.fromEntries(entries) as { [Name in keyof Values<S>]: z.ZodType<Values<S>[Name]> };
}

/** A map with fixed keys. Errors for unknown keys list the known ones. */
function section<S extends z.core.$ZodLooseShape>(shape: S): z.ZodObject<S, z.core.$strict> {
  const keys = Object.keys(shape);
  return z.strictObject(shape, {
    error: (issue) => (issue.code === 'unrecognized_keys' ? keys.join(' ') : `a map with the keys ${keys.join(', ')}`),
  });
}

/** An optional section. Without it, every key has its default. */
function optionalSection<S extends z.core.$ZodLooseShape>(shape: S): z.ZodPrefault<z.ZodObject<S, z.core.$strict>> {
  // The compiler does not know that every key of these shapes has a default. If one had none, the schema would fail at
  // once.
  return section(shape).prefault({} as never);
}

const HOSTS_ALLOWED = 'a list of host names without a port, such as console.example.com or *.example.com';
const HOST_PATTERN = /^(\*\.)?[\w-]+(\.[\w-]+)*$/;

const LISTENER_EXAMPLES = [QUORATE, 'CONTROLLER'];
const MAP_BY_LISTENER = `a map with names of listeners, such as ${LISTENER_EXAMPLES.join(' or ')}`;

/** A map whose keys are listener names. */
function byListener<T extends z.ZodType>(value: T): z.ZodRecord<z.ZodString, T> {
  return z.record(z.string().regex(/^[A-Z0-9_.-]+$/), value, MAP_BY_LISTENER);
}

function oneOf<T extends string>(values: readonly T[]): z.ZodType<T> {
  return z.enum(values as readonly [T, ...T[]], values.join(', '));
}

const address = z.string(ADDRESS_ALLOWED).refine((text) => parseAddress(text) !== null, ADDRESS_ALLOWED);
const text = (allowed: string): z.ZodString => z.string(allowed).min(1, allowed);
const FILE_ALLOWED = 'the path of a PEM file, or nothing';
// Reject the content of a key in place of its file name, because messages quote file names.
const optionalFile = text(FILE_ALLOWED)
  .regex(/^[^\r\n]*$/, FILE_ALLOWED)
  .nullable()
  .default(null);
const PRINCIPAL_ALLOWED = 'a principal such as User:name';
const principal = z.string(PRINCIPAL_ALLOWED).regex(/^[A-Za-z]+:.+$/, PRINCIPAL_ALLOWED);

const certificateFiles = {
  certificateFile: optionalFile,
  keyFile: optionalFile,
  keyPassword: text('a string, or nothing').nullable().default(null),
  caFile: optionalFile,
};
const mechanism = oneOf(SASL_MECHANISMS);
const NAME_ALLOWED = 'the name of a user, without User:';
const namedPassword = { name: text(NAME_ALLOWED), password: text('a password') };
const saslUser = section({ mechanism: mechanism.default('PLAIN'), ...namedPassword })
  .nullable()
  .default(null);
const MECHANISMS_ALLOWED = `a list of ${SASL_MECHANISMS.join(', ')}`;
const mechanisms = z.array(mechanism, MECHANISMS_ALLOWED);
const passwordLogins = {
  mechanisms: mechanisms.min(1, MECHANISMS_ALLOWED),
  controller: saslUser,
  users: z.array(section(namedPassword), 'a list of users, each with name and password').default([]),
};

function kafkaLogins() {
  const java = { listener: z.string(), mechanisms: z.array(z.string()), ofNodes: z.string().nullable().default(null) };
  const needsCertificate = z.literal(true).optional();
  const maxReauthMs = z.record(z.string(), z.number()).optional();
  return section({ ...passwordLogins, mechanisms, needsCertificate, maxReauthMs, java: section(java).optional() });
}

/** Only the reader of a Kafka file sets it. */
const javaTls = { java: z.custom<JavaTls>().optional() };

function listenerSection(kind: FileKind) {
  const sasl: z.ZodType<SaslConfig> = kind === 'yaml' ? section(passwordLogins) : kafkaLogins();
  return optionalSection({
    protocol: oneOf(LISTENER_PROTOCOLS).default('plaintext'),
    ...certificateFiles,
    ...(kind === 'yaml' ? ({} as typeof javaTls) : javaTls),
    checkHostName: trueOrFalse(true),
    sasl: sasl.nullable().default(null),
  });
}

/** Principals with a role. At most one `*` is allowed, to avoid ambiguity. */
function principalsWith(role: Role): z.ZodType<readonly string[]> {
  const wildcards = role === 'broker' ? /^User:[^*{}]*(\*|\{brokerId\})?[^*{}]*$/ : /^User:[^*{}]*\*?[^*{}]*$/;
  const allowed = `a principal such as User:name or User:name-*${role === 'broker' ? ' or User:name-{brokerId}' : ''}`;
  const entry = z
    .string(allowed)
    .min('User:'.length + 1, allowed)
    .regex(wildcards, allowed);
  return z.array(entry, 'a list of principals').default([]);
}

const SUBJECT_ALLOWED = 'a regular expression over a subject, such as CN=([^,]+),OU=ops';
const principalRule = section({
  subject: z.string(SUBJECT_ALLOWED).min(1, SUBJECT_ALLOWED).refine(isRegExp, SUBJECT_ALLOWED),
  name: text('the name of the principal, such as $1'),
  letterCase: oneOf(LETTER_CASES).optional(),
});

/** Only the reader of a Kafka file makes such a rule, and it has checked it. */
const kafkaRule = section({
  subject: z.string(),
  name: z.string(),
  letterCase: oneOf(LETTER_CASES).optional(),
  kafka: z.custom<KafkaRuleState>(isMap),
});

const PATTERN_ALLOWED = 'a regular expression for names of topics, such as [a-z]+(-[a-z0-9]+)*';
const TOPICS_ALLOWED = 'a list of topic names, each of which may end with *';
const SETTING_NAMES_ALLOWED = 'a list of names of settings, such as min.insync.replicas';

function isRegExp(source: string): boolean {
  return namePatternOf(source) !== null;
}

function controllerEntry(kind: FileKind) {
  const dir = text('a path; a relative one starts at the directory of this file');
  return section({
    id: number({ min: 0, max: 2_147_483_647, unit: 'count' }),
    dir: kind === 'yaml' ? dir : dir.nullable().default(null),
    http: address.nullable().default(null),
    listeners: byListener(address),
    advertised: byListener(address).prefault({}),
  });
}

/** Derived from the keys of a Kafka file. cluster.yaml has no such setting. */
const KAFKA_ACCESS = {
  rulesByListener: z.record(z.string(), z.array(kafkaRule)).optional(),
  plugins: z
    .object({
      authorizer: z.string().nullable().default(null),
      listeners: z
        .array(
          z.object({ name: z.string(), protocol: z.string(), principalBuilder: z.string().nullable().default(null) }),
        )
        .readonly(),
    })
    .optional(),
};

function clusterFile(kind: FileKind) {
  const listenerSecurity = listenerSection(kind);
  return section({
    clusterId: text("the cluster's id, as `quorate storage random-uuid` makes one").nullable().default(null),
    controllers: z.array(controllerEntry(kind), 'a list of controllers').min(1, 'a list of at least one controller'),
    quorum: optionalSection({ autoJoin: trueOrFalse(false) }),
    defaults: optionalSection(declared('defaults')),
    timers: optionalSection(declared('timers')),
    limits: optionalSection(declared('limits')),
    policies: optionalSection({
      ...declared('policies'),
      topicNamePattern: text(PATTERN_ALLOWED).refine(isRegExp, PATTERN_ALLOWED).nullable().default(null),
      fixedSettings: z
        .array(text(SETTING_NAMES_ALLOWED).regex(/^[\w.-]+$/, SETTING_NAMES_ALLOWED), SETTING_NAMES_ALLOWED)
        .default([]),
      protectedTopics: z.array(text(TOPICS_ALLOWED).refine(isTopicPattern, TOPICS_ALLOWED), TOPICS_ALLOWED).default([]),
    }),
    healing: optionalSection(declared('healing')),
    sickBrokers: optionalSection(declared('sickBrokers')),
    backup: optionalSection({
      dir: text('the path of a directory, or nothing').nullable().default(null),
      ...declared('backup'),
    }),
    groups: optionalSection(declared('groups')),
    log: optionalSection({ ...declared('log'), level: oneOf(LOG_LEVELS).default('info') }),
    metrics: optionalSection({ compat: oneOf(METRICS_COMPAT).default('none') }),
    console: optionalSection({
      ...declared('console'),
      hostNames: z.array(text(HOSTS_ALLOWED).regex(HOST_PATTERN, HOSTS_ALLOWED), HOSTS_ALLOWED).default([]),
    }),
    security: optionalSection({
      listeners: z
        .preprocess(withoutEmpty, z.object({ QUORATE: listenerSecurity }, MAP_BY_LISTENER).catchall(listenerSecurity))
        .prefault({} as never),
      client: optionalSection({ ...certificateFiles, sasl: saslUser }),
      roles: optionalSection({
        controller: principalsWith('controller'),
        broker: principalsWith('broker'),
        admin: principalsWith('admin'),
        readOnly: principalsWith('readOnly'),
      }),
      principalRules: z
        .array(
          kind === 'yaml' ? principalRule : kafkaRule.or(principalRule),
          'a list of rules, each with subject and name',
        )
        .default([]),
      anonymousPrincipal: principal.default('User:ANONYMOUS'),
      superUsers: z.array(principal, 'a list of principals').default([]),
      authorizer: oneOf(AUTHORIZERS).default('roles'),
      tokenSecretKey: text('a string, or nothing').nullable().default(null),
      allowEveryoneIfNoAclFound: trueOrFalse(false),
      ...((kind === 'properties' ? KAFKA_ACCESS : {}) as typeof KAFKA_ACCESS),
    }),
  });
}

/** Removes listeners with an empty section, so that they get the default protection. */
function withoutEmpty(value: unknown): unknown {
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).filter(([, inner]) => inner !== undefined));
}

const schemas = new Map<FileKind, ReturnType<typeof clusterFile>>();

/** Created on demand, because a process needs one schema or none. */
function schemaOf(kind: FileKind): ReturnType<typeof clusterFile> {
  const schema = schemas.get(kind) ?? clusterFile(kind);
  schemas.set(kind, schema);
  return schema;
}

/** Compiling a schema takes longer than reading one file without compilation. */
const ONE_PARSE = { reportInput: false, jitless: true } as const;

/**
 * Checks the shape of plain data. A key without a value counts as missing, for example a section whose keys are all
 * commented out.
 */
export function checkShape(data: unknown, kind: FileKind): ClusterFile | readonly ConfigProblem[] {
  const result = schemaOf(kind).safeParse(emptyAsLeftOut(data), ONE_PARSE);
  if (!result.success) return shapeProblems(data, result.error.issues);
  return withFollowers(result.data);
}

/** An empty section or list has nothing in it. But a number or a switch without a value was forgotten. */
export function emptySettings(data: unknown): readonly ConfigProblem[] {
  return ALL_SETTINGS.filter(
    ({ section, name, setting }) =>
      ['number', 'boolean'].includes(typeof setting.default) && valueAt(data, [section, name]) === null,
  ).map(({ section, name }) =>
    problem([section, name], 'is empty; give it a value, or remove the line to use its default'),
  );
}

/** Fills in the defaults that depend on other settings. */
function withFollowers(file: ClusterFile): ClusterFile {
  for (const { section, name, setting } of ALL_SETTINGS) {
    if (setting.follows === undefined || valueAt(file, [section, name]) !== null) continue;
    const max = Math.floor(Number(valueAt(file, [section, setting.follows.name])) / setting.follows.dividedBy);
    put(file, [section, name], Math.min(Number(setting.default), Math.max(1, max)));
  }
  return file;
}

function emptyAsLeftOut(data: unknown): unknown {
  if (Array.isArray(data)) return data.map(emptyAsLeftOut);
  if (!isMap(data)) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, emptyAsLeftOut(value ?? undefined)]));
}

function shapeProblems(data: unknown, issues: readonly z.core.$ZodIssue[]): ConfigProblem[] {
  return issues.flatMap((issue): ConfigProblem[] => {
    const path = issue.path.filter((part) => typeof part !== 'symbol');
    if (issue.code === 'invalid_key') {
      const guess = didYouMean(String(path.at(-1)), LISTENER_EXAMPLES);
      const allowed = `names in capital letters, such as ${LISTENER_EXAMPLES.join(' or ')}`;
      return [{ path, atKey: true, message: `is not the name of a listener${guess}; allowed: ${allowed}` }];
    }
    if (issue.code !== 'unrecognized_keys') {
      return [problem(path, `${whatItIs(data, path, issue.message)}; allowed: ${issue.message}`)];
    }
    const known = issue.message.split(' ');
    return issue.keys.map((key) => ({
      path: [...path, key],
      atKey: true,
      message: `unknown key${didYouMean(key, known)}; allowed: ${known.join(', ')}`,
    }));
  });
}

function whatItIs(data: unknown, path: ConfigPath, allowed: string): string {
  const value = valueAt(data, path);
  if (value === undefined) return 'is missing';
  if (value === null) return 'is empty';
  if (SECRET_KEYS.includes(String(path.at(-1)))) return 'is not valid';
  if (Array.isArray(value)) return value.length === 0 ? 'is an empty list' : 'is a list';
  if (typeof value === 'string') {
    // A string in place of a map may be anything, even a password, so do not print it.
    return allowed.startsWith('a map') ? 'is a text' : `is ${shown(value).replace(/^'/, "the text '")}`;
  }
  return typeof value === 'object' ? 'is a map' : `is ${String(value)}`;
}

/** The kind of value that a key has: a section of further keys, a list, a map with names as keys, or a single value. */
export type SettingKind = 'section' | 'list' | 'map' | 'value';

/** All keys of cluster.yaml, with dots. Keys in lists have no index. */
export function settingKinds(): ReadonlyMap<string, SettingKind> {
  const kinds = new Map<string, SettingKind>();
  const walk = (schema: unknown, prefix: string): void => {
    if (!(schema instanceof z.ZodObject)) return;
    for (const [name, wrapped] of Object.entries(schema.shape)) {
      const inner = unwrapped(wrapped);
      const key = prefix + name;
      kinds.set(key, kindOf(inner));
      walk(inner instanceof z.ZodArray ? unwrapped(inner.element) : inner, `${key}.`);
    }
  };
  walk(schemaOf('yaml'), '');
  return kinds;
}

function kindOf(schema: unknown): SettingKind {
  if (schema instanceof z.ZodObject) return 'section';
  if (schema instanceof z.ZodArray) return 'list';
  return schema instanceof z.ZodRecord ? 'map' : 'value';
}

/** Removes defaults and conversions from a schema. */
function unwrapped(schema: unknown): unknown {
  if (
    schema instanceof z.ZodPrefault ||
    schema instanceof z.ZodDefault ||
    schema instanceof z.ZodNullable ||
    schema instanceof z.ZodOptional
  )
    return unwrapped(schema.unwrap());
  return schema instanceof z.ZodPipe ? unwrapped(schema.out) : schema;
}
