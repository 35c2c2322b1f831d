"""Producers on librdkafka for the twin runs: clients.py BROKERS. clients.ts describes the commands."""
import json
import os
import sys
import threading
import time
import traceback

from confluent_kafka import KafkaException, Producer

TRANSACTION_TIMEOUT_SECONDS = 60


def now_ms():
    return round(time.time() * 1000)


class Writer:
    """The producers of one topic. They number their messages, and keep the result of each."""

    def __init__(self, topic, mode, partitions, producers, size, interval_ms, *settings):
        self.topic, self.partitions, self.interval_ms = topic, int(partitions), int(interval_ms)
        self.value = b"a" * int(size)
        self.settings = {"bootstrap.servers": sys.argv[1], **dict(one.split("=", 1) for one in settings)}
        self.changed = threading.Condition()
        self.pending, self.results, self.next = {}, [], 0
        write = {"paced": self.write_paced, "transactions": self.write_transactions}[mode]
        for index in range(int(producers)):
            threading.Thread(target=write, args=(index,), daemon=True).start()

    def write_paced(self, _index):
        producer, due_ms = Producer(self.settings), now_ms()
        while True:
            for partition in range(self.partitions):
                number = self.begin(due_ms)
                self.send(producer, partition, number, lambda error, _, number=number: self.complete(number, error))
            due_ms += self.interval_ms
            while (left_ms := due_ms - now_ms()) > 0:
                producer.poll(left_ms / 1000)

    def write_transactions(self, index):
        """After an error, a new producer takes over the id, as after a restart of the application."""
        producer = None
        while True:
            start_ms, failure = now_ms(), None
            numbers = [self.begin(start_ms) for _ in range(self.partitions)]
            try:
                if producer is None:
                    producer = Producer({**self.settings, "transactional.id": f"{self.topic}-{index}"})
                    producer.init_transactions(TRANSACTION_TIMEOUT_SECONDS)
                producer.begin_transaction()
                for partition, number in enumerate(numbers):
                    self.send(producer, partition, number, None)
                producer.commit_transaction(TRANSACTION_TIMEOUT_SECONDS)
            except KafkaException as error:
                producer, failure = None, error
            for number in numbers:
                self.complete(number, failure)
            time.sleep(max(0, start_ms + self.interval_ms - now_ms()) / 1000)

    def send(self, producer, partition, number, on_delivery):
        producer.produce(self.topic, self.value, number.to_bytes(4, "big"), partition, on_delivery=on_delivery)

    def begin(self, due_ms):
        with self.changed:
            self.pending[self.next] = due_ms
            self.next += 1
            return self.next - 1

    def complete(self, number, error):
        if error is not None:
            print(f"{self.topic}: message {number} failed: {error}", file=sys.stderr)
        with self.changed:
            self.results.append([number, self.pending.pop(number), now_ms(), error is None])
            self.changed.notify()

    def take(self):
        with self.changed:
            end = self.next
            self.changed.wait_for(lambda: next(iter(self.pending), end) >= end)
            taken, self.results = self.results, []
            return taken


def end_process(failure):
    traceback.print_exception(failure.exc_type, failure.exc_value, failure.exc_traceback)
    os._exit(1)


threading.excepthook = end_process
writers = {}
for line in sys.stdin:
    command, topic, *rest = line.split()
    if command == "start":
        writers[topic] = Writer(topic, *rest)
    print(json.dumps({"start": dict, "take": writers[topic].take}[command]()), flush=True)
os._exit(0)
