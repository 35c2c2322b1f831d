/** The nightly tests: they cover all kinds of requests to controllers. They take three to four minutes. */
export const SHORT_LIST: readonly string[] = [
  'org.apache.kafka.server.BootstrapControllersIntegrationTest',
  'org.apache.kafka.server.quota.ClientQuotasRequestTest',
  'kafka.api.PlaintextAdminIntegrationTest#test(Create|Null|Invalid|Incremental|DescribeCluster|DescribeConfigs).*',
];
