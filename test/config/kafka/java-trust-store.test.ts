import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { referenceToStore } from '../../../src/base/file-reference.ts';
import { javaTrustStore } from '../../../src/config/kafka/jvm/java-trust-store.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';

const dir = realpathSync(scratchForAllTests());

function create(name: string): string {
  const path = join(dir, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, '');
  return path;
}

test("finds the store in Java's order: the property, jssecacerts and cacerts", () => {
  const [java, cacerts, named] = [create('jdk/bin/java'), create('jdk/lib/security/cacerts'), create('company.jks')];
  const JAVA_HOME = join(dir, 'jdk');
  symlinkSync(java, join(dir, 'java'));
  expect(javaTrustStore({ PATH: join(dir, 'nothing') })).toBeNull();
  expect(javaTrustStore({ PATH: dir })).toBe(cacerts);
  const jssecacerts = create('jdk/lib/security/jssecacerts');
  expect(javaTrustStore({ JAVA_HOME })).toBe(jssecacerts);
  expect(javaTrustStore({ JAVA_HOME, KAFKA_OPTS: `-Djavax.net.ssl.trustStore=${named}.missing` })).toBe(cacerts);
  const KAFKA_OPTS = `-Djavax.net.ssl.trustStore=${named} -Djavax.net.ssl.trustStorePassword=secret`;
  expect(javaTrustStore({ JAVA_HOME, KAFKA_OPTS })).toBe(referenceToStore(named, 'secret'));
});
