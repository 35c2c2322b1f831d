/** `npm test -- containers`: builds the images and the archive, and runs the tests of this folder. */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { mavenProblem } from '../../src/jvm/kafka-release.ts';
import { isOnPath, machinesProblem } from '../machines/requirements.ts';
import { makeBases } from './bases.ts';
import { type Bases, buildAll, publishedBases, show } from './images.ts';
import { configurePodman } from './podman.ts';

const USAGE = `usage: npm test -- containers [OPTIONS] [FILE…]

  --pull         pull the base images that the Dockerfile names; otherwise they are made here
  --build-only   run no test
  --if-possible  succeed with a note if this host lacks something`;

const flag = { type: 'boolean' } as const;
const options = { pull: flag, 'build-only': flag, 'if-possible': flag, help: flag };
const { values, positionals } = parseArgs({ options, allowPositionals: true });

process.exitCode = await main();

async function main(): Promise<number> {
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const problem = hostProblem();
  if (problem !== null) {
    console.error(`${values['if-possible'] ? 'warning' : 'error'}: the images are not tested: ${problem}`);
    return values['if-possible'] ? 0 : 1;
  }
  configurePodman();
  buildAll(values.pull ? pullBases() : await makeBases());
  if (values['build-only']) return 0;
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'containers', ...positionals];
  return spawnSync(process.execPath, vitest, { stdio: 'inherit' }).status ?? 1;
}

function hostProblem(): string | null {
  const programs = ['podman', 'runc', ...(values.pull ? [] : ['debootstrap'])];
  const missing = programs.filter((program) => !isOnPath(program));
  if (missing.length > 0) return `these programs are not on the PATH: ${missing.join(', ')}`;
  return machinesProblem() ?? (values.pull ? null : mavenProblem());
}

function pullBases(): Bases {
  const bases = publishedBases();
  for (const image of Object.values(bases)) show(['podman', 'pull', image]);
  return bases;
}
