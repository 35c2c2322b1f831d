/**
 * The page of the console, as built by console/vite.config.mjs. Its views have their own addresses, which all return
 * the same file.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { extname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageFile } from '../../base/package-files.ts';
import { type HttpResponse, REST, type Route } from './http-route.ts';
import { nothingAt } from './json-response.ts';

const FOLDER = fileURLToPath(packageFile('dist/console/page'));
const VIEWS = [
  '/quorum',
  '/elections',
  '/audit',
  '/brokers',
  '/brokers/:id',
  '/topics',
  '/topics/:name',
  '/topics/:name/:partition',
  '/access',
  '/groups',
  '/groups/:id',
  '/log',
  '/lab',
  '/migration',
  '/move',
];

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
};
/** Browsers cache files with a hash in their name forever. */
const HASHED = /-[\w-]{8}\.\w+$/;
/** Programs ask for these paths: if one does not exist, the response is an error in JSON, not the page. */
const FOR_PROGRAMS = /^(api|assets)\//;
const FOR_GOOD = { 'Cache-Control': 'public, max-age=31536000, immutable' };

/**
 * One route for each built file, which is read once, and `index.html` for `/` and all views. Other addresses get the
 * same page with status 404. If the files are missing, the page says how to build them.
 */
export function consolePage(): readonly Route[] {
  if (!existsSync(join(FOLDER, 'index.html'))) {
    const body = 'The console is not built here: run `npm run build` in the checkout.\n';
    return [page('/', { status: 503, type: 'text/plain; charset=utf-8', body })];
  }
  const routes = readdirSync(FOLDER, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry): Route => {
      const file = join(entry.parentPath, entry.name);
      const path = `/${relative(FOLDER, file).split(sep).join('/')}`;
      return page(path, {
        type: TYPES[extname(file)] ?? 'application/octet-stream',
        body: readFileSync(file),
        ...(HASHED.test(file) && { headers: FOR_GOOD }),
      });
    });
  const index = { type: TYPES['.html'] as string, body: readFileSync(join(FOLDER, 'index.html')) };
  const elsewhere: Route = {
    method: 'GET',
    path: REST,
    role: null,
    handle: ({ parameters: { '*': path = '' } }) =>
      FOR_PROGRAMS.test(path) ? nothingAt(`/${path}`) : { ...index, status: 404 },
  };
  return [...routes, ...['/', ...VIEWS].map((path) => page(path, index)), elsewhere];
}

/** The page itself contains no data of the cluster; its requests need a role. */
function page(path: string, response: HttpResponse): Route {
  return { method: 'GET', path, role: null, handle: () => response };
}
