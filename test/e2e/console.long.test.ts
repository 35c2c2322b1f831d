/**
 * The console in a real browser, with the responses of a simulated cluster. Pictures of all pages are written to
 * screenshots/.
 */
import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { findChromium, TestBrowser, takePicture, violations } from '../server/console/browser.ts';
import { HOSTILE_NAMES, MockCluster } from '../server/console/mock-cluster.ts';
import { MockServer } from '../server/console/mock-server.ts';
import { until } from './until.ts';

const CHROMIUM = findChromium();
const WIDTHS: readonly number[] = [1_280, 390];
const DISK_WARNING = 'broker 104 is running out of disk space: 8.0 GiB (8%) free in /data, full in about 5 h';
/** The path of each page, and what it shows once it has loaded, by the name of its picture. */
const PAGES: Readonly<Record<string, readonly [path: string, content: string]>> = {
  overview: ['/', '.trend canvas'],
  quorum: ['/quorum', 'tr.leader'],
  elections: ['/elections', '.epoch-list'],
  brokers: ['/brokers', 'a[href="/brokers/106"]'],
  broker: ['/brokers/103', '.stop-verdict'],
  disks: ['/brokers/102?view=partitions', 'progress'],
  topics: ['/topics', 'tbody th.topic'],
  topic: ['/topics/shipments.created', '.matrix'],
  map: ['/topics?view=map', '.map'],
  settings: ['/topics/shipments.created?view=settings', 'th b'],
  messages: ['/topics/shipments.created/0?view=messages', '.messages .hex'],
  groups: ['/groups', 'a[href="/groups/billing"]'],
  group: ['/groups/billing', 'section table'],
  moves: ['/topics?view=moves', 'td button'],
  jobs: ['/topics?view=jobs', '.healing-state'],
  kept: ['/topics?view=kept', 'td button'],
  features: ['/quorum?view=features', 'td button'],
  snapshot: ['/quorum?view=snapshot', '.facts'],
  users: ['/access', 'td button'],
  acls: ['/access?view=acls', '.denied'],
  audit: ['/audit', 'td .summary'],
  log: ['/log', '.log'],
  lab: ['/lab', '.processes'],
};

/** Simulates that the tab is hidden or shown again. */
const turn =
  (state: 'hidden' | 'visible') =>
  (page: Page): Promise<unknown> =>
    page.evaluate(`Object.defineProperty(document, 'visibilityState', { value: '${state}', configurable: true });
      document.dispatchEvent(new Event('visibilitychange'))`);

describe.skipIf(CHROMIUM === null)('console', () => {
  let browser: TestBrowser;
  beforeAll(async () => {
    browser = await TestBrowser.launch(CHROMIUM ?? '');
  });
  afterAll(() => browser?.close());

  /** A server and a browser's window, until the test ends. */
  async function open(cluster: MockCluster, width: number): Promise<{ server: MockServer; context: BrowserContext }> {
    const server = new MockServer(cluster);
    await server.start();
    const context = await browser.context(width);
    onTestFinished(async () => {
      await context.close();
      await server.stop();
    });
    return { server, context };
  }

  for (const width of WIDTHS) {
    test(`every page renders at ${width} pixels without errors or accessibility violations`, async () => {
      const cluster = new MockCluster({ controllers: 5, observers: 1, brokers: 6, topics: 16, unhealthy: true });
      cluster.lags.set(4, 212);
      cluster.fenceBroker(103);
      cluster.sidelineBroker(105);
      cluster.warnings = [DISK_WARNING];
      cluster.notes = ['broker 106 is shutting down'];
      cluster.hasLab = true;
      const { server, context } = await open(cluster, width);
      const page = await context.newPage();
      await page.goto(server.url);
      const found: string[] = [];
      const check = async (name: string, colorScheme: 'light' | 'dark', rule?: string): Promise<void> => {
        await page.emulateMedia({ colorScheme });
        await takePicture(page, `${name}-${width}-${colorScheme}`);
        found.push(...(await violations(page, rule)).map((violation) => `${name}, ${colorScheme}: ${violation}`));
      };
      for (const [name, [path, content]] of Object.entries(PAGES)) {
        await page.evaluate(`history.pushState(null, '', '${path}'); dispatchEvent(new PopStateEvent('popstate'))`);
        await page.locator(`main ${content}`).first().waitFor();
        await check(name, 'light');
        // The colours do not depend on the width, so one is enough.
        if (width === WIDTHS[0]) await check(name, 'dark', 'color-contrast');
        const overflow = Number(await page.evaluate('document.documentElement.scrollWidth - innerWidth'));
        if (overflow > 0) found.push(`${name}: ${overflow} pixels wider than the screen`);
      }
      expect([...found, ...browser.errors]).toEqual([]);
    });
  }

  test('gives a warning its own colour, and shows all reasons only on the overview', async () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    cluster.warnings = [DISK_WARNING];
    const { server, context } = await open(cluster, 1_280);
    const page = await context.newPage();
    const colorOf = (selector: string): Promise<string> =>
      page.evaluate(`getComputedStyle(document.querySelector('${selector}')).color`);
    await page.goto(server.url);
    await page.locator('.verdict li.warn').waitFor();
    await takePicture(page, 'warning-1280-light');
    const ofWarning = await colorOf('.verdict strong');
    expect(await colorOf('.verdict li.warn')).toBe(ofWarning);
    expect([await colorOf('body'), await colorOf('.teller')]).not.toContain(ofWarning);
    cluster.fenceBroker(102);
    await page.reload();
    await page.locator('.verdict li.ill').waitFor();
    expect(await colorOf('.verdict strong')).not.toBe(ofWarning);
    expect(await page.locator('.verdict li').count()).toBe(2);
    await page.getByRole('navigation').getByRole('link', { name: 'Quorum' }).click();
    await page.getByRole('link', { name: 'See all on the overview' }).waitFor();
    expect(await page.locator('.verdict li').count()).toBe(1);
  });

  test('draws the bar of a disk that needs space in the colour of warnings', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3, brokers: 4 }), 1_280);
    const page = await context.newPage();
    const barColorOf = async (brokerId: number): Promise<string> => {
      await page.goto(`${server.url}/brokers/${brokerId}?view=partitions`);
      await page.locator('main progress').waitFor();
      return page.evaluate(`getComputedStyle(document.querySelector('main progress')).accentColor`);
    };
    const usual = await barColorOf(102);
    expect(await barColorOf(104)).not.toBe(usual);
    await takePicture(page, 'full-disk-1280-light');
  });

  test('shows names with markup, right-to-left text or great length unchanged', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/topics`);
    for (const name of HOSTILE_NAMES) {
      await page.getByRole('link', { name, exact: true }).click();
      await page.getByRole('heading', { name, exact: true }).waitFor();
      expect(new URL(page.url()).pathname).toBe(`/topics/${encodeURIComponent(name)}`);
      await page.locator('.matrix').waitFor();
      expect(await page.locator('main b, main script').count()).toBe(0);
      await page.goBack();
    }
    await until(async () => (await page.title()) === 'Topics · Quorate', 'the title of the list');
    expect(browser.errors).toEqual([]);
  });

  test('shows markup in messages as plain text', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/topics/orders.created/0?view=messages`);
    for (const text of HOSTILE_NAMES) await page.locator('.bytes', { hasText: text }).waitFor();
    expect(await page.locator('.bytes :not(.hex, .label)').count()).toBe(0);
    expect(await page.title()).toBe('orders.created · 0 · Topics · Quorate');
    await page.getByText('no value: it deletes the key').waitFor();
  });

  test.for(['/migration', '/move'])('shows the page of the migration at %s', async (path) => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    expect((await page.goto(`${server.url}${path}`))?.status()).toBe(200);
    await page.getByRole('heading', { name: 'Migration to Quorate' }).waitFor();
  });

  test('answers an unknown URL with a 404 page that links back', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    expect((await page.goto(`${server.url}/topcis`))?.status()).toBe(404);
    await page.getByRole('heading', { name: 'Page not found' }).waitFor();
    await page.getByRole('main').getByRole('link', { name: 'overview' }).click();
    await page.getByRole('heading', { name: 'Overview' }).waitFor();
    expect((await page.goto(`${server.url}/topics/orders.created/0/1`))?.status()).toBe(404);
    await page.getByRole('heading', { name: 'Page not found' }).waitFor();
    expect(browser.errors.splice(0).filter((error) => !error.includes('404'))).toEqual([]);
  });

  test('the keyboard alone can search, open a topic and return to the same search', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/topics`);
    await page.keyboard.press('/');
    await page.keyboard.type('clicks.cr');
    await until(async () => (await page.locator('tbody tr').count()) === 1, 'the list to be narrowed');
    expect(page.url()).toBe(`${server.url}/topics?text=clicks.cr`);
    const focused = (): Promise<unknown> => page.evaluate('document.activeElement.textContent');
    for (let presses = 0; presses < 20 && (await focused()) !== 'clicks.created'; presses++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'clicks.created' }).waitFor();
    await page.goBack();
    expect(await page.getByRole('searchbox').inputValue()).toBe('clicks.cr');
  });

  test('a click on a column header sorts the table, and the URL keeps the order', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/topics`);
    const partitions = async (): Promise<readonly number[]> =>
      (await page.locator('tbody td:nth-child(2)').allInnerTexts()).map(Number);
    await page.getByRole('link', { name: 'Partitions', exact: true }).click();
    await page.getByRole('columnheader', { name: 'Partitions' }).and(page.locator('[aria-sort=descending]')).waitFor();
    const sorted = await partitions();
    expect(new Set(sorted).size).toBeGreaterThan(1);
    expect(sorted).toEqual(sorted.toSorted((a, b) => b - a));
    await page.reload();
    await page.locator('tbody tr').first().waitFor();
    expect(await partitions()).toEqual(sorted);
  });

  test('shows the loss of the leader and then the new leader without a reload', async () => {
    const cluster = new MockCluster({ controllers: 3 });
    const { server, context } = await open(cluster, 1_280);
    const page = await context.newPage();
    await page.goto(server.url);
    await page.getByText('Healthy. 1 more').waitFor();
    cluster.killLeader();
    server.tickNow();
    await page.getByText('No controller leads.').waitFor();
    await page.getByText('There is no leader among the 3 voters').waitFor();
    await takePicture(page, 'no-leader');
    cluster.elect(3);
    server.tickNow();
    await page.getByRole('region', { name: 'Verdict' }).getByTitle('controller 3, the leader').waitFor();
    await page.getByText('Voter 2 has not fetched').waitFor();
    await page.goto(`${server.url}/elections?span=10000`);
    await page.getByText('The connection to the leader broke').first().waitFor();
    await takePicture(page, 'fail-over');
    expect(browser.errors).toEqual([]);
  });

  test('three tabs share one stream, and close it while all are hidden', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const pages = await Promise.all([0, 1, 2].map(() => context.newPage()));
    for (const page of pages) {
      await page.goto(server.url);
      await page.getByText('served by c1').waitFor();
    }
    expect(server.streams).toBe(1);
    await Promise.all(pages.map(turn('hidden')));
    await until(() => server.streams === 0, 'the stream to end');
    await Promise.all(pages.slice(0, 1).map(turn('visible')));
    await until(() => server.streams === 1, 'a stream again');
  });

  test('a visible tab opens its own stream if the browser cannot share one', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 390);
    await context.addInitScript('delete globalThis.SharedWorker');
    const page = await context.newPage();
    await page.goto(server.url);
    await page.getByText('served by c1').waitFor();
    expect(server.streams).toBe(1);
    await turn('hidden')(page);
    await until(() => server.streams === 0, 'the stream to end');
  });

  test('coalesces a burst of change notifications into a few requests', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/quorum`);
    await page.locator('tr.leader').waitFor();
    const asked = (): number => server.asked.filter((path) => path === '/api/quorum').length;
    const before = asked();
    for (let ticks = 0; ticks < 50; ticks++) server.tickNow();
    await until(() => asked() > before, 'it to ask again');
    expect(asked() - before).toBeLessThan(5);
  });

  test('marks its data as stale while its controller is down, and resumes afterwards', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/brokers`);
    await page.locator('tbody tr').first().waitFor();
    await server.stop();
    await page.getByText('Controller 1 has not answered for').waitFor();
    expect(await page.locator('main.old tbody tr').count()).toBe(3);
    await takePicture(page, 'gone');
    await server.start();
    await page.getByText('Healthy. 1 more').waitFor();
    expect(await page.locator('main.old').count()).toBe(0);
    // The browser logs each failed request.
    expect(browser.errors.splice(0).filter((error) => !error.includes('net::ERR_'))).toEqual([]);
  });

  test('offers to log in again when the login is rejected, instead of reporting an outage', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(server.url);
    await page.getByText('Healthy. 1 more').waitFor();
    // The server ends the connections of a user whose login it no longer accepts.
    await server.stop();
    server.refusesLogin = true;
    await server.start();
    await page.getByText('Your login is no longer accepted.').waitFor();
    await takePicture(page, 'logged-out');
    // Old data is dimmed after a while.
    expect((await violations(page)).filter((line) => !line.startsWith('color-contrast'))).toEqual([]);
    // The page continues by itself once the login is accepted. Until then, it must have the button.
    await page.getByRole('button', { name: 'Log in again' }).click();
    server.refusesLogin = false;
    await page.getByText('Healthy. 1 more').waitFor();
    expect(browser.errors.splice(0).filter((error) => !/net::ERR_|401/.test(error))).toEqual([]);
  });

  test("the lab's buttons stay in place when the verdict changes, and the lab shows the partitions", async () => {
    const cluster = new MockCluster({ controllers: 3 });
    cluster.hasLab = true;
    const { server, context } = await open(cluster, 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/lab`);
    await page.getByText('Healthy.').first().waitFor();
    await page.locator('.lab .map').waitFor();
    const other = page.getByRole('button', { name: 'kill controller-3' });
    const before = await other.boundingBox();
    await page.getByRole('button', { name: `kill controller-${cluster.leaderId}` }).click();
    await page.locator('.verdict.ill :is(.explanation, .reasons)').first().waitFor();
    expect(await other.boundingBox()).toEqual(before);
  });

  test('previews the creation of a topic before it is confirmed', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 390);
    const page = await context.newPage();
    await page.goto(`${server.url}/topics`);
    await page.getByRole('button', { name: 'Create a topic…' }).click();
    // The first field has the focus.
    await page.keyboard.type('new');
    await page.getByLabel('Settings').fill('cleanup.policy = compact,delete\n\n');
    await page.getByLabel('Partitions').fill('6');
    // The page is drawn again with each response, but must keep the input.
    const responses = server.asked.length;
    await until(() => server.asked.length > responses + 2, 'more answers');
    await page.keyboard.press('Enter');
    await page.getByText('Topic new gets 6 partitions of 3 replicas each.').waitFor();
    await takePicture(page, 'create-topic');
    const configs = [{ name: 'cleanup.policy', value: 'compact,delete' }];
    const wanted = { kind: 'create-topic', name: 'new', partitions: 6, replicationFactor: 3, configs };
    expect(server.changes).toEqual([{ ...wanted, dryRun: true }]);
    expect(await violations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Create it' }).click();
    await page.getByText('Topic new was created with 6 partitions').waitFor();
    expect(server.changes[1]).toEqual({ ...wanted, dryRun: false });
  });

  test('shows what a restored topic will lack, and then the result, although the topic has left the list', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 1_280);
    const page = await context.newPage();
    await page.goto(`${server.url}/topics?view=kept`);
    const button = page.getByRole('button', { name: 'Restore orders.archive' });
    await button.click();
    await page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill('copy');
    await page.keyboard.press('Enter');
    await page.getByText('Partition 2 will be empty').waitFor();
    await takePicture(page, 'restore-topic');
    await page.getByRole('button', { name: 'Restore it' }).click();
    await button.waitFor({ state: 'detached' });
    await page.getByText('Topic orders.archive is restored as copy.').waitFor();
    const acceptedLacks = ['no-log:2'];
    expect(server.changes[1]).toMatchObject({ topic: 'orders.archive', newName: 'copy', acceptedLacks, dryRun: false });
  });

  test('shows a plan, starts the plan that it has shown, and then shows the progress', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 390);
    const page = await context.newPage();
    await page.goto(`${server.url}/topics?view=jobs`);
    await page.getByRole('button', { name: 'Rebalance the partitions' }).click();
    await page.getByLabel('Throttle').fill('2.5');
    await page.keyboard.press('Enter');
    await page.getByText('The plan changes 4 partitions and copies 4 replicas (3.7 GiB).').waitFor();
    await takePicture(page, 'rebalance');
    expect(await violations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Start the job' }).click();
    await page.getByRole('dialog').getByRole('progressbar').waitFor();
    await page.getByRole('dialog').getByText('about 12 min left').waitFor();
    const wanted = { kind: 'rebalance', throttle: 2.5 * 2 ** 20, ignoresRacks: false };
    expect(server.changes).toEqual([
      { ...wanted, dryRun: true },
      { ...wanted, planId: 'shown', dryRun: false },
    ]);
  });

  test('offers no change of move jobs or healing on a shadow', async () => {
    const cluster = new MockCluster({ controllers: 3, brokers: 6, topics: 16 });
    const asOf = cluster.asOf.bind(cluster);
    cluster.asOf = () => ({ ...asOf(), followsKafkaAs: 'shadow' });
    const { server, context } = await open(cluster, 1_280);
    const page = await context.newPage();
    for (const [path, content] of [
      ['/topics?view=jobs', 'td.long'],
      ['/brokers/102?view=partitions', 'progress'],
      ['/topics/shipments.created', '.matrix'],
    ]) {
      await page.goto(`${server.url}${path}`);
      await page.locator(`main ${content}`).first().waitFor();
      await until(async () => (await page.locator('main dialog').count()) === 0, `${path} to have no dialog`);
    }
    expect(server.asked.filter((path) => path.includes('healing'))).toEqual([]);
  });

  test('adds the ACL that the form describes, in an accessible dialog', async () => {
    const { server, context } = await open(new MockCluster({ controllers: 3 }), 390);
    const page = await context.newPage();
    await page.goto(`${server.url}/access?view=acls`);
    await page.getByRole('button', { name: 'Add an ACL…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Principal').fill('User:alice');
    await dialog.getByLabel('Operation').selectOption('WRITE');
    await dialog.getByLabel('Name').fill('orders');
    await dialog.getByLabel('Prefix').check();
    await takePicture(page, 'add-acl');
    expect(await violations(page)).toEqual([]);
    await page.getByRole('button', { name: 'What will happen?' }).click();
    await page.getByText('Nothing would change.').waitFor();
    const resource = { resourceType: 'TOPIC', resourceName: 'orders', patternType: 'PREFIXED' };
    const who = { principal: 'User:alice', host: '*', operation: 'WRITE', permissionType: 'ALLOW' };
    expect(server.changes).toEqual([{ kind: 'add-acl', acl: { ...resource, ...who }, dryRun: true }]);
  });
});
