// A producer and a consumer group on KafkaJS. client-programs.ts describes the arguments and the output.
import kafkajs from 'kafkajs';

const [brokers = '', topic = '', partitions, intervalMs] = process.argv.slice(2);
const kafka = new kafkajs.Kafka({ brokers: brokers.split(','), logLevel: kafkajs.logLevel.ERROR });

const producer = kafka.producer();
await producer.connect();
setInterval(() => {
  const value = `${Date.now()}`;
  // One send for all partitions would fail as a whole.
  for (let partition = 0; partition < Number(partitions); partition++)
    producer.send({ topic, messages: [{ partition, value }] }).then(
      () => console.log(`acknowledged ${partition} ${value}`),
      (error) => console.error(`${partition} ${error}`),
    );
}, Number(intervalMs));

const consumer = kafka.consumer({ groupId: topic });
await consumer.connect();
await consumer.subscribe({ topics: [topic], fromBeginning: true });
await consumer.run({
  eachMessage: async ({ partition, message }) => console.log(`read ${partition} ${message.value}`),
});
