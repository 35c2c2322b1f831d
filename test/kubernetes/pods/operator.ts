/** A shell as an operator has it: with `values.yaml`, and with `kubectl` and `helm` for a new namespace. */
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { shellWord } from '../../../src/base/text/shell-word.ts';
import { pause, until } from '../../e2e/until.ts';

const STEP_MS = 600_000;
const POLL_MS = 1_000;
export const ROLLOUT = 'kubectl rollout status statefulset --timeout=10m';

export class Operator {
  readonly namespace: string = `quorate-${randomBytes(3).toString('hex')}`;
  readonly dir: string = mkdtempSync(join(tmpdir(), 'quorate-pods-'));
  readonly #manual: string;

  /** `page`: the page of the manual that the operator follows. */
  constructor(page: string) {
    this.#manual = readFileSync(page, 'utf8').replace(/^ +/gm, '');
  }

  async start(security: 'restricted' | 'baseline' = 'restricted'): Promise<void> {
    if (!process.env.KUBECONFIG) throw new Error('KUBECONFIG must name a cluster for tests: test/kubernetes/README.md');
    mkdirSync(join(this.dir, 'bin'));
    symlinkSync(resolve('deploy'), join(this.dir, 'deploy'));
    for (const name of ['kubectl', 'helm']) {
      const program = execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim();
      const script = `#!/bin/sh\nexec ${shellWord(program)} -n ${this.namespace} "$@"\n`;
      writeFileSync(join(this.dir, 'bin', name), script, { mode: 0o755 });
    }
    await this.run(`kubectl create namespace ${this.namespace}
      kubectl label namespace ${this.namespace} pod-security.kubernetes.io/enforce=${security}
      kubectl wait --for=create serviceaccount/default`);
  }

  write(name: string, content: string | object): void {
    writeFileSync(join(this.dir, name), typeof content === 'string' ? content : JSON.stringify(content));
  }

  /** Returns the standard output. Throws with all output if a command fails. */
  run(script: string): Promise<string> {
    const env = { ...process.env, PATH: `${join(this.dir, 'bin')}:${process.env.PATH}` };
    const options = { env, cwd: this.dir, maxBuffer: 2 ** 26, timeout: STEP_MS };
    return new Promise((done, reject) => {
      execFile('bash', ['-eo', 'pipefail', '-c', script], options, (error, stdout) =>
        error === null ? done(stdout) : reject(new Error(`${error.message}${stdout}`)),
      ).stdin?.end();
    });
  }

  /** The text of the manual from `first` to the end of `last`. Throws if the manual lacks it. */
  quote(first: string, last: string = first): string {
    const start = this.#manual.indexOf(first);
    const end = this.#manual.indexOf(last, start);
    if (start < 0 || end < 0) throw new Error(`the manual lacks: ${first} … ${last}`);
    return this.#manual.slice(start, end + last.length);
  }

  /** Runs commands of the manual. */
  follow(first: string, last: string = first): Promise<string> {
    return this.run(this.quote(first, last));
  }

  /** Repeats a script until it succeeds. */
  until(script: string): Promise<void> {
    const attempt = async (): Promise<boolean> => {
      await pause(POLL_MS);
      await this.run(script);
      return true;
    };
    return until(attempt, script, STEP_MS / 3);
  }

  async untilReady(pod: string): Promise<void> {
    await this.run(`kubectl wait --for=create pod/${pod}; kubectl wait --for=condition=Ready pod/${pod} --timeout=4m`);
  }

  readSecret(name: string, key: string): Promise<string> {
    return this.run(`kubectl get secret ${name} -o jsonpath='{.data.${key}}' | base64 -d`);
  }

  /** What helps to explain a failure. A pod that has not started has no log. */
  report(): Promise<string> {
    return this.run(`kubectl get pods -o wide; kubectl events --types=Warning | tail -10
      for pod in $(kubectl get pods -o name); do
        echo "$pod"; kubectl logs "$pod" --all-containers 2>&1 | grep -v 'INFO ' | tail -15 | cut -c-400 || true
      done`);
  }

  /** The pods need no orderly stop. Helm removes the objects outside of the namespace. */
  async stop(): Promise<void> {
    await this.run(`kubectl delete statefulsets --all --cascade=orphan
      kubectl delete pods --all --grace-period=1
      helm list --short | xargs -r helm uninstall --no-hooks
      kubectl delete namespace ${this.namespace} --wait=false`);
    rmSync(this.dir, { recursive: true });
  }
}
