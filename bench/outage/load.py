"""The load of the outage benchmark with librdkafka: load.py BROKERS TOPIC. load-process.ts describes the commands."""
import json
import os
import sys
import threading
import time

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition

PARTITIONS, ROUND_SECONDS = 12, 0.02
SETTLE_MESSAGES = 25


class Load:
    def __init__(self, brokers, topic):
        self.brokers, self.topic = brokers, topic
        self.changed = threading.Condition()
        self.pending, self.acknowledged = set(), set()
        self.sent = self.failed = self.longest_ms = self.resumed_at_ms = 0

    def start(self):
        threading.Thread(target=self.produce, daemon=True).start()
        return {}

    def produce(self):
        producer = Producer({"bootstrap.servers": self.brokers})
        while True:
            with self.changed:
                # One message in each round: librdkafka sends a request for each partition, which costs the brokers more.
                self.pending.add(self.sent)
                producer.produce(self.topic, str(self.sent), partition=self.sent % PARTITIONS, on_delivery=self.complete)
                self.sent += 1
            end = time.monotonic() + ROUND_SECONDS
            while (left := end - time.monotonic()) > 0:
                producer.poll(max(left, 0.001))

    def complete(self, error, message):
        number, now_ms = int(message.value()), time.time() * 1000
        with self.changed:
            self.pending.remove(number)
            if error is None:
                self.acknowledged.add(number)
            else:
                self.failed += 1
            waited_ms = (message.latency() or 0) * 1000
            if waited_ms > self.longest_ms:
                self.longest_ms, self.resumed_at_ms = waited_ms, now_ms
            self.changed.notify()

    def settle(self):
        with self.changed:
            end = self.sent + SETTLE_MESSAGES
            while min(self.pending, default=self.sent) < end:
                self.changed.wait()
            response = {"longestAckMs": self.longest_ms, "resumedAtMs": self.resumed_at_ms}
            self.longest_ms = 0
            return response

    def verify(self):
        with self.changed:
            missing = set(self.acknowledged)
        count = len(missing)
        consumer = Consumer({"bootstrap.servers": self.brokers, "group.id": self.topic, "enable.partition.eof": True})
        consumer.assign([TopicPartition(self.topic, partition, OFFSET_BEGINNING) for partition in range(PARTITIONS)])
        unread = set(range(PARTITIONS))
        while unread:
            for message in consumer.consume(10_000, 0.1):
                if message.error() is None:
                    missing.discard(int(message.value()))
                elif message.error().code() == KafkaError._PARTITION_EOF:
                    unread.discard(message.partition())
                else:
                    raise RuntimeError(message.error())
        return {"acknowledged": count, "lost": len(missing), "failed": self.failed}


load = Load(*sys.argv[1:])
for line in sys.stdin:
    command = {"start": load.start, "settle": load.settle, "verify": load.verify}[line.strip()]
    print(json.dumps(command()), flush=True)
os._exit(0)
