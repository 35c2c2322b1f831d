/**
 * `npm run generate -- kafka-tools`: runs Kafka's own tools with Quorate's controllers, and with Kafka's, and writes
 * the differences to docs/kafka-tools.md. The exit code is 1 if an output differs and differences.ts has no reason for
 * it. `-- --again` only compares the outputs of the last run again. `-- --consoles` compares the calls of consoles and
 * exporters.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from '../real/kafka-processes.ts';
import { type Command, FILES, TOOL_COMMANDS } from './commands.ts';
import { CONSOLE_CALLS, CONSOLE_DIFFERENCES, MADE_BEFORE } from './console-calls.ts';
import { DIFFERENCES as TOOL_DIFFERENCES } from './differences.ts';
import { type Names, normalizeOutput, plainQuorum, sorted, withoutReasons } from './normalize-output.ts';
import { compilePrograms, runAlone, type ToolResult, ToolRunner } from './tool-runner.ts';

const PAGE = join('docs', 'kafka-tools.md');
const ofConsoles = process.argv.includes('--consoles');
const COMMANDS = ofConsoles ? CONSOLE_CALLS : TOOL_COMMANDS;
const DIFFERENCES = ofConsoles ? CONSOLE_DIFFERENCES : TOOL_DIFFERENCES;
const BROKERS = [101, 102, 103];
const LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';

const CONTROLLER_PROPERTIES = [
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:ANONYMOUS;User:alice',
  'delegation.token.secret.key=secret',
];
const BROKER_PROPERTIES = [
  ...CONTROLLER_PROPERTIES,
  'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  `listener.name.sasl_plaintext.plain.sasl.jaas.config=${LOGIN} user_alice="alice-secret";`,
];
const ALICE = [
  'security.protocol=SASL_PLAINTEXT',
  'sasl.mechanism=PLAIN',
  `sasl.jaas.config=${LOGIN} username="alice" password="alice-secret";`,
];

interface Run {
  readonly names: Names;
  readonly responses: readonly ToolResult[];
}

async function runAll(controllers: 'quorate' | 'kafka'): Promise<Run> {
  const cluster = await KafkaProcesses.start(3, CONTROLLER_PROPERTIES, controllers);
  const runner = new ToolRunner(await kafkaClassPath(KAFKA_VERSION));
  try {
    const named = await freePorts(BROKERS.length);
    const start = (id: number, index: number): Promise<void> =>
      cluster.startBroker(id, {
        // The same setting as for Kafka's own controllers, because settings are compared too.
        discovery: 'voters',
        listeners: [`SASL_PLAINTEXT://127.0.0.1:${named[index]}`],
        properties: BROKER_PROPERTIES,
      });
    await Promise.all(BROKERS.map(start));
    for (const [name, text] of Object.entries(FILES)) cluster.writeFile(name, text);
    const alice = cluster.writeFile('alice.properties', ALICE.join('\n'));
    const where = {
      brokers: ['--bootstrap-server', cluster.bootstrap],
      controllers: ['--bootstrap-controller', cluster.controllers],
      'brokers, as alice': ['--bootstrap-server', `127.0.0.1:${named[0]}`, '--command-config', alice],
    };
    // Kafka's controllers exchange their kraft.version only after a while.
    const upgrade = [...where.brokers, 'upgrade', '--feature', 'kraft.version=1', '--dry-run'];
    await until(
      async () => (await runner.run('org.apache.kafka.tools.FeatureCommand', upgrade, '')).exitCode === 0,
      'all controllers to know kraft.version 1',
      60_000,
    );
    for (const { mainClass, args, input } of ofConsoles ? MADE_BEFORE : [])
      await runner.run(mainClass, [...where.brokers, ...args.split(' ')], input);
    const responses: ToolResult[] = [];
    for (const { tool, mainClass, args, input, at, until: wanted = /^/, client } of COMMANDS) {
      const typed = args.split(' ').filter((arg) => arg !== '');
      const given = typed.map((arg) => (arg.startsWith('@') ? join(cluster.dir, arg.slice(1)) : arg));
      // Only this tool needs the address after the name of the command.
      const first = tool === 'kafka-cluster' ? given.splice(0, 1) : [];
      const all = [...first, ...where[at], ...given];
      const ask = async (): Promise<ToolResult> =>
        client === undefined
          ? runner.run(mainClass, all, input)
          : runAlone(await kafkaClassPath(client), mainClass, all);
      let response = await ask();
      const isThere = async (): Promise<boolean> => {
        if (!wanted.test(response.printed)) response = await ask();
        return wanted.test(response.printed);
      };
      await until(isThere, `${tool} ${args} to print ${wanted}`, 30_000);
      responses.push(response);
    }
    const ports = [...cluster.ports, ...named.map((port, index) => [port, `broker-${BROKERS[index]}`] as const)];
    return { names: { clusterId: cluster.clusterId, dir: cluster.dir, ports }, responses };
  } finally {
    await runner.close();
    await cluster.destroy();
  }
}

function plain({ tool, args }: Command, { names, responses }: Run, index: number): string {
  const { exitCode = Number.NaN, printed = '' } = responses[index] ?? {};
  const text = normalizeOutput(printed, names);
  return `${inOrder(tool, args, text)}\nexit code ${exitCode}`;
}

function inOrder(tool: Command['tool'], args: string, text: string): string {
  if (tool === 'kafka-metadata-quorum' && args.startsWith('describe')) return plainQuorum(text);
  return tool === 'kafka-acls' || tool === 'kafka-broker-api-versions' ? sorted(text) : text;
}

/** The command as it appears in the table. */
function shown({ tool, args, at }: Command): string {
  const command = `\`${[tool, args.replaceAll('@', '')].join(' ').trim()}\``;
  return at === 'brokers'
    ? command
    : `${command}, ${at === 'controllers' ? 'asked of the controllers' : 'by a user with a name'}`;
}

type Verdict = 'same' | 'same refusal' | 'differs';

function verdictOn(command: Command, index: number): Verdict {
  const [our, their] = [plain(command, ours, index), plain(command, theirs, index)];
  if (our === their) return 'same';
  return !our.endsWith('exit code 0') && withoutReasons(our) === withoutReasons(their) ? 'same refusal' : 'differs';
}

function table(verdicts: ReadonlyMap<Command, Verdict>): string {
  const count = (wanted: Verdict): number => [...verdicts.values()].filter((verdict) => verdict === wanted).length;
  const alike = `${count('same')} have the same result. Another ${count('same refusal')} fail with both, in different words`;
  const summary = `Of ${verdicts.size} commands, ${alike}. The remaining ${count('differs')} differ:`;
  const rows = [summary, '', '| command | difference |', '|---|---|'];
  for (const [command, verdict] of verdicts) {
    if (verdict === 'differs')
      rows.push(`| ${shown(command)} | ${DIFFERENCES[shown(command)] ?? 'not explained yet'} |`);
  }
  return rows.join('\n');
}

/** Runs the tools, or with `--again` reads the outputs of the last run. */
async function runOf(controllers: 'quorate' | 'kafka'): Promise<Run> {
  const file = join('dist-test', `kafka-${ofConsoles ? 'consoles' : 'tools'}-${controllers}.json`);
  if (process.argv.includes('--again') && existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'));
  const run = await runAll(controllers);
  writeFileSync(file, JSON.stringify(run));
  return run;
}

const problem = kafkaProblem();
if (problem !== null) throw new Error(problem);
compilePrograms(await kafkaClassPath(KAFKA_VERSION));
const ours = await runOf('quorate');
const theirs = await runOf('kafka');
const verdicts = new Map(COMMANDS.map((command, index) => [command, verdictOn(command, index)]));
const differing = COMMANDS.filter((command) => verdicts.get(command) === 'differs');
for (const command of differing) {
  if (DIFFERENCES[shown(command)] !== undefined) continue;
  const index = COMMANDS.indexOf(command);
  process.exitCode = 1;
  console.log(
    `${shown(command)}\n--- Quorate\n${plain(command, ours, index)}\n--- Kafka\n${plain(command, theirs, index)}\n`,
  );
}
const gone = Object.keys(DIFFERENCES).filter((name) => !differing.some((command) => shown(command) === name));
for (const name of gone) console.log(`${name}: differs no more, it needs no explanation`);
if (gone.length > 0) process.exitCode = 1;
const marked = ofConsoles
  ? /(<!-- npm run generate -- kafka-tools --consoles -->\n)[\s\S]*?(<!-- end -->)/
  : /(<!-- npm run generate -- kafka-tools -->\n)[\s\S]*?(<!-- end -->)/;
const page = readFileSync(PAGE, 'utf8');
writeFileSync(
  PAGE,
  page.replace(marked, (_, begin: string, end: string) => `${begin}\n${table(verdicts)}\n\n${end}`),
);
console.log(`${COMMANDS.length} commands, ${differing.length} differ`);
