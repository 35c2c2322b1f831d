/** Prometheus' own checks, where they are installed. */
import { spawnSync } from 'node:child_process';

/** Whether a Prometheus program is installed. If not, the tests that need it are skipped with a notice. */
export function isInstalled(program: 'promtool' | 'prometheus'): boolean {
  if (spawnSync(program, ['--version']).error === undefined) return true;
  console.warn(`${program} is not installed: its tests are left out (apt-get install prometheus)`);
  return false;
}

/** promtool's complaints; empty if there are none. */
export function promtool(args: readonly string[], input: string = ''): string {
  const { status, stdout, stderr } = spawnSync('promtool', args, { input, encoding: 'utf8' });
  return status === 0 ? '' : `${stdout}${stderr}exit ${status}`;
}

/** The metric names in an exposition, with their types. */
export function metricTypes(exposition: string): ReadonlyMap<string, string> {
  return new Map([...exposition.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name = '', type = '']) => [name, type]));
}
