/** Takes the manual's pictures of the console. */
import { join } from 'node:path';
import { type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { TIMEOUT_MS } from '../e2e/until.ts';
import { findChromium } from '../server/console/browser.ts';
import { REWRITES } from './examples.ts';

const WIDTH = 1280;

/** A browser's tab, until the test ends. */
export async function openTab(options: BrowserContextOptions): Promise<Page> {
  const browser = await chromium.launch({ executablePath: must(findChromium(), 'the pictures need Chromium') });
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ ...options, reducedMotion: 'reduce' });
  page.setDefaultTimeout(TIMEOUT_MS);
  return page;
}

/** Waits until the page shows the text, so that a run fails where the picture would lack its subject. */
export async function savePicture(page: Page, name: string, text: string | RegExp, height: number): Promise<void> {
  await page.setViewportSize({ width: WIDTH, height });
  await page.getByText(text).filter({ visible: true }).first().waitFor();
  if (REWRITES) await page.screenshot({ path: join('docs', name) });
}
