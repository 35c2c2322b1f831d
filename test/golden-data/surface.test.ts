/** A released name stays. To rename a command, a flag, a route or an export, keep the old name as an alias. */
import { expect, test } from 'vitest';
import { formatLists, missingNames, parseLists } from './name-lists.ts';
import { recordedNames, releasesWith } from './releases.ts';
import { anchors, presentSurface, printedAnchors } from './surface.ts';

const present = await presentSurface();

test.each(releasesWith('surface.txt'))('has every command, flag, route, export and file of %s', (release) => {
  // Up to 0.7.0, this file also listed all headings of the manual.
  const recorded = [...recordedNames(release, 'surface.txt')].filter(([subject]) => !subject.startsWith('anchors '));
  expect(missingNames(new Map(recorded), present)).toEqual([]);
});

test.each(releasesWith('anchors.txt'))('has every heading of the manual that %s prints a link to', (release) => {
  expect(missingNames(recordedNames(release, 'anchors.txt'), anchors())).toEqual([]);
});

test('has every heading that this release prints a link to', () => {
  const printed = printedAnchors();
  expect(printed.get('runbooks.md')).toContain('quoratenoleader');
  expect(missingNames(printed, anchors())).toEqual([]);
});

test('finds the names of each part of the surface', () => {
  const examples = parseLists(`quorate brokers decommission: <1…> --throttle= --yes -o=json
routes: /livez /api/move /api/brokers/:
exports: AdminClient ERROR_NUMBERS
type AdminClient: connect createTopics
type DescribeMoveJobsCommand: consistency 'DescribeMoveJobs'
proto quorate.v1.AdminCommand: createTopics=2,CreateTopicsRequest
package files: deploy/systemd/quorate.service
`);
  expect(examples.size).toBe(7);
  expect(missingNames(examples, parseLists(formatLists(present)))).toEqual([]);
});

test('notices a missing subject and a missing name', () => {
  const released = parseLists('quorate gone:\nquorate topics list: --json --gone\n');
  expect(missingNames(released, present)).toEqual(['quorate gone', 'quorate topics list: --gone']);
});
