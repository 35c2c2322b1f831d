/** The class paths of unchanged plug-ins from Maven, and of the plug-ins of these tests. */
import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { KAFKA_VERSION, kafkaClassPath, mavenClassPath, projectOf } from '../../../../src/jvm/kafka-release.ts';

/** Without the libraries that Kafka ships. */
const ARTIFACTS = {
  'opa-authorizer-1.5.1': [
    'org.openpolicyagent.kafka:opa-authorizer:1.5.1',
    'com.fasterxml.jackson.module:jackson-module-scala_2.13:2.21.1',
    'com.thoughtworks.paranamer:paranamer:2.8.3',
    'com.google.guava:guava:30.1-jre',
    'com.google.guava:failureaccess:1.0.1',
  ],
  'keycloak-authorizer-0.18.1': [
    'io.strimzi:kafka-oauth-keycloak-authorizer:0.18.1',
    'io.strimzi:kafka-oauth-server:0.18.1',
    'io.strimzi:kafka-oauth-common:0.18.1',
  ],
  'strimzi-logins-0.18.1': [
    'io.strimzi:kafka-oauth-client:0.18.1',
    'io.strimzi:kafka-oauth-server-plain:0.18.1',
    'com.nimbusds:nimbus-jose-jwt:10.0.2',
    'com.jayway.jsonpath:json-path:2.9.0',
    'net.minidev:json-smart:2.5.2',
    'net.minidev:accessors-smart:2.5.2',
  ],
} as const;

export function fetchPlugin(name: keyof typeof ARTIFACTS): Promise<string> {
  const alone = '<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>';
  const dependencies = ARTIFACTS[name].map((artifact) => {
    const [group, id, version] = artifact.split(':');
    return `<dependency><groupId>${group}</groupId><artifactId>${id}</artifactId><version>${version}</version>${alone}</dependency>`;
  });
  return mavenClassPath(name, projectOf(dependencies));
}

/** Compiles `TestPlugins.java` into a folder of `dir`. Returns the class path, with `others`. */
export async function compilePlugins(dir: string, ...others: readonly string[]): Promise<string> {
  const classes = join(dir, 'classes');
  mkdirSync(classes);
  const flags = ['-J-XX:TieredStopAtLevel=1', '-proc:none', '-cp', await kafkaClassPath(KAFKA_VERSION), '-d', classes];
  await promisify(execFile)('javac', [...flags, resolve('test/kafka/real/authorization/TestPlugins.java')]);
  return [classes, ...others].join(delimiter);
}
