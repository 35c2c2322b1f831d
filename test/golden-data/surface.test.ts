/** A name of the last release stays, unless `removed-names.txt` lists it. */
import { expect, test } from 'vitest';
import { formatLists, missingNames, parseLists } from './name-lists.ts';
import { isUnlisted, NAME_FILES, REMOVED_NAMES, releasedNames } from './releases.ts';
import { anchors, presentSurface, printedAnchors } from './surface.ts';

const present = await presentSurface();

test('has every command, flag, route, export and file of the last release', () => {
  expect(missingNames(releasedNames('surface.txt'), present).filter(isUnlisted)).toEqual([]);
});

test('has every heading of the manual that the last release prints a link to', () => {
  expect(missingNames(releasedNames('anchors.txt'), anchors()).filter(isUnlisted)).toEqual([]);
});

test('lists only names of the last release as removed', () => {
  const subjects = NAME_FILES.flatMap((file) => [...releasedNames(file)]);
  const released = subjects.flatMap(([subject, names]) => [subject, ...names.map((name) => `${subject}: ${name}`)]);
  expect(REMOVED_NAMES.filter((name) => !released.includes(name))).toEqual([]);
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
