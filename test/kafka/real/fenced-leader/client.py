"""A producer and a consumer group on librdkafka. client-programs.ts describes the arguments and the output."""
import sys
import time

from confluent_kafka import Consumer, Producer

brokers, topic, partitions, interval_ms = sys.argv[1:]


def show(what, error, message):
    if error is None:
        print(what, message.partition(), message.value().decode(), flush=True)
    else:
        print(error, file=sys.stderr)


producer = Producer({"bootstrap.servers": brokers})
consumer = Consumer({"bootstrap.servers": brokers, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
while True:
    value = str(round(time.time() * 1000))
    for partition in range(int(partitions)):
        producer.produce(topic, value, partition=partition, on_delivery=lambda *result: show("acknowledged", *result))
    for record in consumer.consume(10_000, int(interval_ms) / 1000):
        show("read", record.error(), record)
    producer.poll(0)
