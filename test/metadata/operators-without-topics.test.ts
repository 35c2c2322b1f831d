import { expect, test } from 'vitest';
import { operatorsWithoutTopics } from '../../src/metadata/security/operators-without-topics.ts';
import { allow, deny } from '../controller/access/clients.ts';

const ALTER = allow('ALTER', null);

test.each([
  ['Alter on the cluster', [ALTER], ['User:alice']],
  ['All on the cluster, from one host', [allow('ALL', null, { host: '10.0.0.1' })], ['User:alice']],
  ['only a denial on a topic besides', [ALTER, deny('DESCRIBE', 'orders')], ['User:alice']],
  ['only Describe on the cluster, like Prometheus', [allow('DESCRIBE', null)], []],
  ['Read on a topic besides', [ALTER, allow('READ', 'orders')], []],
  ['an ACL for all users on the topics', [ALTER, allow('DESCRIBE', '*', { principal: 'User:*' })], []],
  ['the ACL of a super user', [allow('ALTER', null, { principal: 'User:root' })], []],
])('finds the operators who see no topic with %s', (_, acls, found) => {
  expect(operatorsWithoutTopics(acls, ['User:root'])).toEqual(found);
});
