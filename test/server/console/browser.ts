/** A real browser for tests of the page: the Chromium that is installed on the machine. Nothing is downloaded. */
import { accessSync, constants, mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import { TIMEOUT_MS } from '../../e2e/until.ts';

/** Names a browser that is not on the PATH. */
const SETTING = 'QUORATE_CHROMIUM';
const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];
const PICTURES = join(process.cwd(), 'screenshots');
const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** null: there is none, and a line on standard error says what to do. */
export function findChromium(): string | null {
  const named = process.env[SETTING];
  const folders = (process.env.PATH ?? '').split(delimiter);
  const candidates = named ? [named] : NAMES.flatMap((name) => folders.map((folder) => join(folder, name)));
  const found = candidates.find(isProgram) ?? null;
  if (found === null) {
    const advice = `install Debian's package chromium, or name a browser in ${SETTING}`;
    process.stderr.write(`The tests of the console's page are skipped, for there is no chromium: ${advice}.\n`);
  }
  return found;
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Pages whose errors are kept. */
export class TestBrowser {
  readonly #browser: Browser;
  /** What pages have written to the console as an error, or thrown. */
  readonly errors: string[] = [];

  static async launch(executablePath: string): Promise<TestBrowser> {
    return new TestBrowser(await chromium.launch({ executablePath }));
  }

  private constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** Tabs of one context share their worker. */
  async context(width: number): Promise<BrowserContext> {
    const context = await this.#browser.newContext({ viewport: { width, height: 800 }, reducedMotion: 'reduce' });
    context.setDefaultTimeout(TIMEOUT_MS);
    context.on('page', (page) => {
      page.on('pageerror', (error) => this.errors.push(`${page.url()}: ${error.message}`));
      page.on('console', (message) => {
        if (message.type() === 'error' || message.type() === 'warning')
          this.errors.push(`${page.url()}: ${message.text()}`);
      });
    });
    return context;
  }

  close(): Promise<void> {
    return this.#browser.close();
  }
}

/** Long lists are checked only in part, because all rows are alike. */
const FURTHER_ROWS = ['tbody tr:nth-child(n+7)', '.log > li:nth-child(n+7)', '.map > div:nth-child(n+7)'];

/** What axe finds wrong, one line each; `rule`: only by this one. */
export async function violations(page: Page, rule?: string): Promise<readonly string[]> {
  if (!(await page.evaluate('"axe" in globalThis'))) await page.evaluate(AXE);
  const found = await page.evaluate(
    `axe.run(${JSON.stringify({ exclude: FURTHER_ROWS })}, ${JSON.stringify(rule === undefined ? {} : { runOnly: [rule] })})`,
  );
  const { violations: wrong } = found as {
    readonly violations: readonly { readonly id: string; readonly nodes: readonly { readonly html: string }[] }[];
  };
  return wrong.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`);
}

export async function takePicture(page: Page, name: string): Promise<void> {
  mkdirSync(PICTURES, { recursive: true });
  await page.screenshot({ path: join(PICTURES, `${name}.png`), fullPage: true });
}
