// Fetches the releases of Kafka that the tests run, so that no test spends its timeout on a download. Fails if Java is
// missing, or if Maven is needed and missing.
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../dist/jvm/kafka-release.js';

for (const version of [KAFKA_VERSION, '3.9.2']) {
  const problem = kafkaProblem(version);
  if (problem !== null) {
    console.error(`error: the tests with real brokers cannot run: ${problem}`);
    process.exit(1);
  }
  await kafkaClassPath(version, () => console.log(`Fetching Kafka ${version}`));
}
