/** Reads `cluster health` as an operator does, and runs the commands that it prints. */
import { must } from '../../src/base/assert.ts';
import type { HealthProblemCode } from '../../src/client/health/health-problems.ts';
import type { HealthReport } from '../../src/client/health/health-verdict.ts';
import { quorate } from './cluster.ts';
import { run } from './program.ts';
import { until } from './until.ts';

async function healthOf(config: string): Promise<HealthReport> {
  return JSON.parse((await run(['cluster', 'health', '-c', config, '--timeout', '5', '--json'])).stdout);
}

/** Waits until health has this problem with a message that contains `text`, and returns that message. */
export async function awaitProblem(
  config: string,
  code: HealthProblemCode,
  text: string,
  timeoutMs?: number,
): Promise<string> {
  let message = '';
  const isReported = async (): Promise<boolean> => {
    const { problems } = await healthOf(config);
    const found = problems.find((problem) => problem.code === code && problem.message.includes(text));
    message = must(found, JSON.stringify(problems)).message;
    return true;
  };
  await until(isReported, `the problem ${code}`, timeoutMs);
  return message;
}

export async function awaitHealthy(config: string, seconds = 90): Promise<void> {
  const { code, stdout, stderr } = await run(['cluster', 'health', '-c', config, '--wait', `${seconds}`]);
  if (code !== 0) throw new Error(`the cluster is not healthy:\n${stdout}${stderr}`);
}

/** Runs the command of the message that begins with `name`. `words`: what to type for its placeholders. */
export function runAdvised(
  message: string,
  name: string,
  words: Readonly<Record<string, readonly string[]>>,
): Promise<string> {
  const line = must(new RegExp(`\`quorate (${name}[^\`]*)\``).exec(message)?.[1], `no ${name} in: ${message}`);
  return quorate(...line.split(' ').flatMap((word) => words[word] ?? word));
}
