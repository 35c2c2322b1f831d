/** Why some of Kafka's tests fail on Quorate's controllers. docs/kafka.md has the differences that users may notice. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Result } from './run-tests.ts';

/** Tests that cannot run in this way, by a pattern for their name or error message. */
const OF_THE_TESTS: readonly (readonly [RegExp, string])[] = [
  [
    /OUTSIDE: the test reaches into|((Controller|Shared)Server|Map\$Entry)\.\w+\(\)" is null|cast to class org\.apache\.kafka\.controller\./,
    "the test asks for an object inside the controller's process",
  ],
  [
    /#test\w*ynchronousAuthorizer/,
    "the test shares static fields with the controller's plug-in, which runs in another JVM",
  ],
  [
    /#testReconfigureControllerAuthorizer/,
    "the test reads a field of the controller's authorizer, which runs in another JVM",
  ],
  [/#testSnapshotCount/, "the test looks for files in the controller's directory"],
  [
    /EndToEndClusterIdTest#|#test(MonitorableServerPlugins|MetricsReporterUpdate|KRaftControllerMetrics|JMXFilter)/,
    "the test asks for metrics inside the controller's process",
  ],
  [
    /#testAlterStreamsGroup|#testEnableRemoteLogWhenSystemRemoteStorageIsDisabled/,
    'only the words of a message differ',
  ],
  [/unexpected threads during @AfterAll/, 'a failed test of this class has left its threads behind'],
  [/[Ee]xpected message .*(to contain|to end with)|Unexpected message: /s, 'only the words of a message differ'],
  [/Unsupported level \d+ of feature metadata\.version/, 'the test begins with a metadata.version below 17 (3.7-IV2)'],
];

/**
 * Tests of something that differs in Quorate: a pattern for their names, and the first cell of the row in
 * docs/kafka.md.
 */
const OF_QUORATE: readonly (readonly [RegExp, string])[] = [
  [
    /#testPutControllersInBootstrapBrokersConfig|#testAclCliWithMisusingBootstrapControllerToServer/,
    'clients at a controller',
  ],
  [
    /#testCreateTopics(ReturnsConfigs|ResponseMetadataAndConfig)|#test(UpdateTopicConfigWithInherited|CreateRemoteTopicWithInvalid)\w*Retention/,
    'defaults of topics',
  ],
  [
    /#test(DescribeKRaftVersion|OldBootstrapMetadataFile|CreateAndDestroyNonReconfigurableCluster|DescribeQuorumStatusSuccessful|DowngradeWithReleaseVersion)/,
    'kraft.version',
  ],
  [
    /#testApiVersionsRequest(IncludesUnreleasedApis|MetadataClusterCheckPass|ThroughControllerListener)?$/,
    'kraft.version',
  ],
  [/#testApiVersionsRequestValidationV0ThroughControllerListener/, 'requests between controllers'],
  [/#testApiVersionsCommandOutputUsingController/, 'requests between controllers'],
  [/#testNewVoterAutoRemovesAndAdds/, 'a new disk'],
  [/#testUpdateCordonedDirsViaController/, 'cordoned directories'],
  [/#test(Create|Expire)TokenWithOverflowTimestamp/, 'delegation tokens'],
  [/#testUnregisterController/, 'unregistering a controller'],
  [/#testAlterStreamsAssignorNameGroupConfig/, 'assignors of Kafka Streams'],
  [/#testReconfigureControllerClientQuotas/, 'quota callbacks'],
  // These fail if the controller opens or closes a connection after the test has counted them.
  [/#testDynamic(ListenerConnection(CreationRate)?|IpConnectionRate)Quota/, 'connections to brokers'],
];

/** The reason for a failure; null: not known. */
export function reasonOf({ test, message = '' }: Result): string | null {
  const [, why = null] =
    OF_THE_TESTS.find(([said]) => said.test(`${test}\n${message}`)) ??
    OF_QUORATE.find(([tests]) => tests.test(test)) ??
    [];
  return why;
}

/** Throws if a difference is missing in docs/kafka.md. */
export function checkReasons(): void {
  const page = readFileSync(join('docs', 'kafka.md'), 'utf8');
  const missing = OF_QUORATE.filter(([, row]) => !page.includes(`\n| ${row} |`)).map(([, row]) => `'${row}'`);
  if (missing.length > 0) throw new Error(`docs/kafka.md has no row ${missing.join(', ')}`);
}
