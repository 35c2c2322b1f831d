/** The surface of the working tree: every name that a user's scripts, programs, dashboards and files can depend on. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Command, type CommandUnknownOpts, type Option } from '@commander-js/extra-typings';
import protobuf from 'protobufjs';
import { ERROR_NUMBERS, type ErrorCode } from '../../src/base/error.ts';
import { LOG_EVENTS } from '../../src/base/log-events.ts';
import { CliContext } from '../../src/cli/cli-context.ts';
import type { CliIo } from '../../src/cli/cli-io.ts';
import { addParts } from '../../src/cli/command.ts';
import { addCommands } from '../../src/cli/commands.ts';
import { addCompletionCommands } from '../../src/cli/completion/completion-command.ts';
import { exitCodeOf } from '../../src/cli/exit-codes.ts';
import { HEALTH_PROBLEMS } from '../../src/client/health/health-problems.ts';
import { KNOWN_VARIABLES } from '../../src/config/environment/environment-names.ts';
import { KAFKA_KEYS } from '../../src/config/kafka/kafka-keys.ts';
import { settingKinds } from '../../src/config/schema.ts';
import { ROLE_CHANGE_CAUSES } from '../../src/raft/role-change-reason.ts';
import { CONTROLLER_METRICS } from '../../src/server/metrics/controller-metrics.ts';
import { SHADOW_METRICS } from '../../src/server/metrics/shadow-metrics.ts';
import { STRIMZI_METRICS } from '../../src/server/metrics/strimzi-metrics.ts';
import { anchorsIn } from '../../tools/tidy/dead-links.mjs';
import { protoType } from '../schema/proto.ts';
import type { NameLists } from './name-lists.ts';

type Entry = readonly [subject: string, names: readonly string[]];

export async function presentSurface(): Promise<NameLists> {
  const metrics = { controller: CONTROLLER_METRICS, shadow: SHADOW_METRICS, strimzi: STRIMZI_METRICS };
  return new Map<string, readonly string[]>([
    ...commandEntries(await wholeProgram(), 'quorate'),
    ...libraryEntries(read('api/quorate.api.md')),
    ...protoEntries(protoType('Error').root),
    ...Object.entries(metrics).map(
      ([owner, table]): Entry => [
        `metrics ${owner}`,
        Object.entries(table).map(([name, { type }]) => `${name}=${type}`),
      ],
    ),
    ['routes', routes()],
    ['settings', [...settingKinds().keys()]],
    ["Kafka's keys", KAFKA_KEYS],
    ['variables', KNOWN_VARIABLES],
    ['errors', Object.entries(ERROR_NUMBERS).map(([code, number]) => `${code}=${number}`)],
    ['exit codes', Object.keys(ERROR_NUMBERS).map((code) => `${code}=${exitCodeOf(code as ErrorCode)}`)],
    ['health problems', Object.keys(HEALTH_PROBLEMS)],
    ['log events', Object.keys(LOG_EVENTS)],
    ['causes of role changes', Object.keys(ROLE_CHANGE_CAUSES)],
    ['alerts', matchesIn(read('deploy/prometheus/alerts.yml'), /- alert: (\w+)/g)],
    ...packageEntries(),
  ]);
}

/** The program loads only the commands that its arguments name, so it is built twice. No command runs. */
export async function wholeProgram(): Promise<CommandUnknownOpts> {
  const context = new CliContext({} as CliIo);
  const [outline, program] = [new Command(), new Command()];
  await addCommands(outline, [], context);
  const names = outline.commands.map((command) => command.name());
  addParts(program, []);
  await addCommands(program, names, context);
  addCompletionCommands(program, context);
  return program;
}

/** Includes hidden commands and flags, and aliases, so that a released name may stay as one of them. */
function commandEntries(command: CommandUnknownOpts, path: string): Entry[] {
  const operands = command.registeredArguments.map(({ variadic }, index) => `<${index + 1}${variadic ? '…' : ''}>`);
  const below = command.commands.flatMap((child) =>
    [child.name(), ...child.aliases()].flatMap((name) => commandEntries(child, `${path} ${name}`)),
  );
  return [[path, [...operands, ...command.options.flatMap(formsOf)]], ...below];
}

/** `--yes`, `--topic=` for any value, or `--output=json` for each choice. */
function formsOf({ short, long, required, optional, argChoices }: Option): string[] {
  const values = argChoices?.map((choice) => `=${choice}`) ?? ['='];
  const endings = [...(required ? [] : ['']), ...(required || optional ? values : [])];
  return [short, long].flatMap((flag) => (flag === undefined ? [] : endings.map((ending) => flag + ending)));
}

/** The exports, and for each type of the API report its members and its literal values, with inherited ones. */
function libraryEntries(report: string): Entry[] {
  const declarations = report.split(/^(?=(?:export )?(?:interface|class|type) |export const )/m).slice(1);
  const texts = new Map(declarations.map((text) => [/^(?:export )?\w+ (\w+)/.exec(text)?.[1] ?? '', text]));
  const membersOf = (name: string): string[] => {
    const text = texts.get(name) ?? '';
    const bases = matchesIn(text, /^.* extends ([\w, ]+) \{$/gm).flatMap((list) => list.split(', '));
    const members = matchesIn(text, /^ {4}(?:(?:readonly|static|get) )*(\w+)[?:(<]/gm);
    return [...members, ...matchesIn(text, /('[\w.-]+')/g), ...bases.flatMap(membersOf)];
  };
  const types = [...texts.keys()].map((name): Entry => [`type ${name}`, membersOf(name)]);
  return [['exports', matchesIn(report, /^export \w+ (\w+)/gm)], ...types];
}

function protoEntries(item: protobuf.ReflectionObject): Entry[] {
  const subject = `proto ${item.fullName.slice(1)}`;
  if (item instanceof protobuf.Enum)
    return [[subject, Object.entries(item.values).map(([name, number]) => `${name}=${number}`)]];
  if (item instanceof protobuf.Service) {
    const side = (type: string, isStream = false): string => `${type}${isStream ? '…' : ''}`;
    const methods = item.methodsArray.map(
      (m) => `${m.name}(${side(m.requestType, m.requestStream)})=${side(m.responseType, m.responseStream)}`,
    );
    return [[subject, methods]];
  }
  const nested = item instanceof protobuf.Namespace ? item.nestedArray.flatMap(protoEntries) : [];
  if (!(item instanceof protobuf.Type)) return nested;
  const fields = item.fieldsArray.map(({ name, id, type, repeated }) => `${name}=${id},${type}${repeated ? '[]' : ''}`);
  return [[subject, fields], ...nested];
}

/** The paths in all files that declare routes, which includes those of a shadow and of `quorate dev`. */
export function routes(): string[] {
  const declaring = filesIn('src')
    .map(read)
    .filter((text) => text.includes("/http-route.ts'"));
  const paths = declaring.flatMap((text) => matchesIn(text, /'(\/[a-z][\w/:-]*)'/g));
  return paths.map((path) => path.replace(/:\w+/g, ':'));
}

/** The entry points of the package, and those of its files that users name in their own files and commands. */
function packageEntries(): Entry[] {
  const { bin, exports, files } = JSON.parse(read('package.json'));
  const folders = ['bin', 'deploy', 'docs', 'proto'];
  const examples = readdirSync('examples').map((name) => join('examples', name));
  return [
    ['package entries', [...Object.keys(bin), ...Object.keys(exports), ...files]],
    ['package files', [...folders.flatMap(filesIn), ...examples].filter((path) => !path.includes('/.'))],
  ];
}

/** The headings of the manual. `printedAnchors` has those that must stay. */
export function anchors(): NameLists {
  const pages = filesIn('docs').filter((path) => path.endsWith('.md'));
  return new Map(pages.map((page) => [basename(page), anchorsIn(read(page))]));
}

/** The links into the manual in the messages of the program, and in the alerts. */
export function printedAnchors(): NameLists {
  const texts = [...filesIn('src'), ...filesIn('deploy')].filter((path) => !path.endsWith('.md')).map(read);
  const byPage = new Map<string, string[]>();
  for (const [, page = '', anchor = ''] of texts.flatMap((text) => [...text.matchAll(/([a-z-]+\.md)#([\w-]+)/g)]))
    byPage.set(page, [...(byPage.get(page) ?? []), anchor]);
  return byPage;
}

function filesIn(folder: string): string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
  return paths.filter((path) => statSync(path).isFile());
}

function matchesIn(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, found = '']) => found);
}

function read(path: string): string {
  return readFileSync(path, 'utf8');
}
