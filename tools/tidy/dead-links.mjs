// Finds dead links between pages, including those to headings, and dead references to docs/ in comments and messages of
// the code.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';

/** @type {Map<string, readonly string[]>} */
const headings = new Map();

/**
 * @param {readonly string[]} pages Markdown.
 * @param {readonly string[]} sources
 * @returns {string[]} One line for each dead link.
 */
export function deadLinks(pages, sources) {
  return [...pages.flatMap(deadInPage), ...sources.flatMap(deadInSource)];
}

/** @param {string} page */
function deadInPage(page) {
  const lines = readFileSync(page, 'utf8').split('\n');
  return lines.flatMap((line, index) =>
    [...line.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)].flatMap(([, file = '', anchor]) => {
      const target = file === '' ? page : normalize(join(dirname(page), file));
      const isThere =
        existsSync(target) && (anchor === undefined || headingsOf(target).some((each) => anchorOf(each) === anchor));
      return isThere ? [] : [`${page}:${index + 1}: dead link: ${file}${anchor === undefined ? '' : `#${anchor}`}`];
    }),
  );
}

/**
 * Such as docs/disaster.md, or with the beginning of a heading: docs/disaster.md, "A majority was emptied". @param
 * {string} source
 */
function deadInSource(source) {
  const lines = readFileSync(source, 'utf8');
  if (!lines.includes('docs/')) return [];
  const text = lines.replace(/\s*\n\s*(\*|\/\/|#)?\s*/g, ' ');
  return [...text.matchAll(/\b(docs\/[\w.-]+\.md)((?:(?:,| and) \\?"[^"\\]+\\?")*)/g)].flatMap(
    ([, page = '', quoted = '']) => {
      if (!existsSync(page)) return [`${source}:1: there is no ${page}`];
      const named = [...quoted.matchAll(/"([^"\\]+)/g)]
        .map(([, heading = '']) => heading)
        .filter((each) => !/^(,| and) /.test(each));
      const missing = named.filter((heading) => !headingsOf(page).some((each) => each.startsWith(heading)));
      return missing.map((heading) => `${source}:1: ${page} has no heading "${heading}"`);
    },
  );
}

/** @param {string} page */
function headingsOf(page) {
  const known =
    headings.get(page) ?? [...readFileSync(page, 'utf8').matchAll(/^#+ (.+)$/gm)].map(([, text = '']) => text);
  headings.set(page, known);
  return known;
}

/** Those of all headings but the page's title. @param {string} text Markdown. @returns {string[]} */
export function anchorsIn(text) {
  return [...text.matchAll(/^##+ (.+)$/gm)].map(([, heading = '']) => anchorOf(heading));
}

/** The anchor that GitHub creates for a heading. @param {string} heading */
function anchorOf(heading) {
  return heading
    .toLowerCase()
    .replace(/[^\p{Letter}\p{Number} _-]/gu, '')
    .replaceAll(' ', '-');
}
