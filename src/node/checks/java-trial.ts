/** Runs Java for a check, beside a broker that may be running. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Environment } from '../../config/environment/placeholders.ts';
import {
  IMPLICIT_OPTIONS,
  optionsIn,
  withImplicitOptions,
  withoutEchoedOptions,
  withoutImplicitOptions,
} from '../../jvm/java-options.ts';
import { javaProgram } from '../../jvm/kafka-release.ts';

const TIMEOUT_MS = 120_000;
const OF_SCRIPTS = ['KAFKA_HEAP_OPTS', 'KAFKA_JVM_PERFORMANCE_OPTS', 'KAFKA_JMX_OPTS', 'KAFKA_OPTS'];
const VARIABLES = [...IMPLICIT_OPTIONS, ...OF_SCRIPTS];
/** These would take the broker's ports, write to its files, or fill a second heap. */
const INTRUSIVE =
  /^-(javaagent|agentlib|agentpath|Xrun|Xlog|Dcom\.sun\.management|XX:(\+AlwaysPreTouch|\+UseLargePages|StartFlightRecording|ArchiveClassesAtExit|On))/;

export interface JavaResult {
  /** null: it did not run, or was killed. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Why Java would not start with the operator's options; null: no reason is known. */
export async function optionsProblem(env: Environment): Promise<string | null> {
  const todo = `correct ${VARIABLES.filter((name) => env[name]).join(' or ')}`;
  const missing = missingAgent(optionsIn(env, VARIABLES));
  if (missing !== undefined) return `the Java agent ${missing} does not exist: install it, or ${todo}`;
  if (optionsIn(env, VARIABLES).every((option) => isProperty(option) || INTRUSIVE.test(option))) return null;
  const result = await runJava(['-version'], env, new Uint8Array(), () => true);
  if (result.exitCode === 0) return null;
  // A word that is no option may be the second half of a password.
  if (/main class|Unrecognized option: [^-]/.test(result.stderr))
    return `a word among Java's options does not begin with a dash: ${todo}`;
  return `Java does not start with its options (${errorOf(result)}): ${todo}`;
}

/**
 * Java ends if it cannot load an agent, so a small JVM tries it before the broker does. Returns Java's error, or null
 * if the agent was loaded.
 */
export async function tryAgent(option: string): Promise<string | null> {
  const result = await runJava(['-Xmx32m', '-XX:+UseSerialGC', option, '-version'], {}, new Uint8Array());
  return result.exitCode === 0 ? null : errorOf(result);
}

/** The first lines of what a JVM has printed when it failed, without the values of options. */
function errorOf({ stdout, stderr }: JavaResult): string {
  const lines = `${stdout}\n${stderr}`.split('\n').filter((line) => line !== '' && !line.startsWith('Error: '));
  const text = lines.slice(0, 2).join(': ');
  return text === '' ? 'it has ended without a message' : text.replace(/=[^\s']+/g, '=…');
}

export function isProperty(option: string): boolean {
  return option.startsWith('-D');
}

export function missingAgent(options: readonly string[]): string | undefined {
  const agents = options.flatMap((option) => /^-(?:javaagent|agentpath):([^=]+)/.exec(option)?.[1] ?? []);
  return agents.find((path) => !existsSync(path));
}

/**
 * The input has passwords, so it is not put into a file. Java also gets those of the operator's options that `isWanted`
 * accepts, if a second JVM can have them.
 */
export function runJava(
  args: readonly string[],
  env: Environment,
  input: Uint8Array,
  isWanted: (option: string) => boolean = () => false,
): Promise<JavaResult> {
  const isKept = (option: string): boolean => isWanted(option) && !INTRUSIVE.test(option);
  return new Promise((resolve) => {
    // Node gives its children sockets, which cannot be opened as /dev/stdin. `cat` puts a pipe in between.
    const command = ['-c', 'cat | "$@"', 'sh', javaProgram(), ...optionsIn(env, OF_SCRIPTS).filter(isKept), ...args];
    const options = {
      timeout: TIMEOUT_MS,
      env: { ...withoutImplicitOptions(process.env), ...withImplicitOptions(env, isKept) },
    };
    const child = execFile('sh', command, options, (error, stdout, stderr) => {
      const code = error === null ? 0 : error.code;
      resolve({
        exitCode: typeof code === 'number' && code < 126 ? code : null,
        stdout,
        stderr: withoutEchoedOptions(stderr),
      });
    });
    // If Java ends before it has read the input, its output says why.
    child.stdin?.on('error', () => undefined).end(input);
  });
}
