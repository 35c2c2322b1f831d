/** A real Prometheus with the released alerts. Their conditions and limits stay, and only their times are shorter. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { freePorts } from '../../e2e/cluster.ts';
import { pause, until } from '../../e2e/until.ts';

const WINDOWS: Readonly<Record<string, string>> = { '[5m]': '[10s]', '[15m]': '[30s]', '[1h]': '[100s]' };
const POLL_MS = 250;
const TIMEOUT_MS = 130_000;

interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

export class RealPrometheus {
  readonly #process: ChildProcess;
  readonly #port: number;

  /** `config`: the text of a prometheus.yml, whose paths start at `dir`. */
  static async start(dir: string, config: string, alerts = 'deploy/prometheus/alerts.yml'): Promise<RealPrometheus> {
    const rules = readFileSync(alerts, 'utf8')
      .replace(/for: \d+m/g, 'for: 2s')
      .replace(/\[\d+[mh]\]/g, (window) => WINDOWS[window] ?? window);
    writeFileSync(join(dir, 'alerts.yml'), rules);
    writeFileSync(join(dir, 'prometheus.yml'), config.replace(/_interval: \w+/g, '_interval: 2s'));
    const [port = 0] = await freePorts(1);
    const args = ['--config.file=prometheus.yml', '--storage.tsdb.path=tsdb', `--web.listen-address=127.0.0.1:${port}`];
    return new RealPrometheus(spawn('prometheus', args, { cwd: dir, stdio: 'ignore' }), port);
  }

  /** With the example configuration. */
  static scraping(dir: string, urls: readonly string[]): Promise<RealPrometheus> {
    const config = parse(readFileSync('deploy/prometheus/prometheus.yml', 'utf8'));
    for (const job of config.scrape_configs) job.static_configs = [{ targets: urls.map((url) => new URL(url).host) }];
    return RealPrometheus.start(dir, stringify(config));
  }

  private constructor(process: ChildProcess, port: number) {
    this.#process = process;
    this.#port = port;
  }

  async value(query: string): Promise<number> {
    return Number((await this.#query(query))[0]?.value[1]);
  }

  /** The names, without "Quorate". */
  async firing(): Promise<readonly string[]> {
    return (await this.#query('ALERTS{alertstate="firing"}')).map(({ metric }) =>
      `${metric.alertname}`.replace('Quorate', ''),
    );
  }

  /** Waits until each has fired. */
  async untilFired(...names: readonly string[]): Promise<void> {
    const missing = new Set(names);
    await this.#until(async () => {
      for (const name of await this.firing()) missing.delete(name);
      return [...missing];
    }, 'alerts to fire');
  }

  /** An alert also ends when its metric is missing. So all nodes must be scraped, and one must be active. */
  async untilQuiet(...names: readonly string[]): Promise<void> {
    await this.#until(async () => {
      if ((await this.value('min(up) * sum(quorate_active_controller)')) !== 1) return ['the metrics are incomplete'];
      const raised = (await this.#query('ALERTS')).map(({ metric }) => metric.alertname);
      return names.filter((name) => raised.includes(`Quorate${name}`));
    }, 'alerts to end');
  }

  async stop(): Promise<void> {
    if (this.#process.kill()) await once(this.#process, 'exit');
  }

  #until(findOpen: () => Promise<readonly string[]>, what: string): Promise<void> {
    const isDone = async (): Promise<boolean> => {
      await pause(POLL_MS);
      const open = await findOpen();
      if (open.length > 0) throw new Error(open.join());
      return true;
    };
    return until(isDone, what, TIMEOUT_MS);
  }

  async #query(query: string): Promise<readonly Sample[]> {
    const response = await fetch(`http://127.0.0.1:${this.#port}/api/v1/query?query=${encodeURIComponent(query)}`);
    return ((await response.json()) as { readonly data: { readonly result: readonly Sample[] } }).data.result;
  }
}
