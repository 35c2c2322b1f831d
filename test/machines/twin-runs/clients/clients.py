"""Applications on librdkafka, like those of Application.java: clients.py SETTING=VALUE...

clients.ts describes the commands.
"""
import json
import math
import os
import sys
import threading
import time
import traceback
from dataclasses import dataclass

from confluent_kafka import Consumer, KafkaException, Producer

TRANSACTION_TIMEOUT_SECONDS = 60
PROCESSING_SECONDS = 0.02
MAX_POLL_RECORDS = 500


def now_ms():
    return round(time.time() * 1000)


def settings_with(own):
    return dict(one.split("=", 1) for one in [*sys.argv[1:], *own])


def start_thread(target, *args):
    threading.Thread(target=target, args=args, daemon=True).start()


@dataclass
class Message:
    number: int
    producer: str
    partition: int
    due_ms: int
    done_ms: int = 0
    committed_ms: int = 0
    is_acknowledged: bool = False


class Application:
    """The producers of one load, and the group that reads their messages. It keeps the times of each message."""

    def __init__(self, name, topic, mode, partitions, ids, size, batch, burst, interval_ms, *settings):
        self.name, self.topic, self.partitions = name, topic, int(partitions)
        self.batch, self.burst, self.interval_ms = int(batch), int(burst), int(interval_ms)
        self.value = b"a" * int(size)
        self.settings = settings_with(settings)
        self.changed = threading.Condition()
        self.messages, self.pending, self.next = {}, {}, 0
        self.committed_up_to_ms = {(one, at): 0 for one in ids.split(",") for at in range(self.partitions)}
        for one in ids.split(","):
            start_thread({"paced": self.write_paced, "transactions": self.write_transactions}[mode], one)

    def write_paced(self, producer_id):
        producer, due_ms, count = Producer(self.settings), self.next_tick_ms(), 0
        while True:
            while (left_ms := due_ms - now_ms()) > 0:
                producer.poll(left_ms / 1000)
            for at in range(count, count + self.burst):
                message = self.begin(producer_id, at // self.batch % self.partitions, due_ms)
                self.send(producer, message, lambda error, _, message=message: self.complete(message, error))
            count += self.burst
            due_ms += self.interval_ms

    def write_transactions(self, producer_id):
        """After an error, a new producer takes over the id, as after a restart of the application."""
        producer = None
        while True:
            due_ms, failure = now_ms(), None
            batch = [self.begin(producer_id, at, due_ms) for at in range(self.partitions)]
            try:
                if producer is None:
                    producer = Producer({**self.settings, "transactional.id": producer_id})
                    producer.init_transactions(TRANSACTION_TIMEOUT_SECONDS)
                producer.begin_transaction()
                for message in batch:
                    self.send(producer, message, None)
                producer.commit_transaction(TRANSACTION_TIMEOUT_SECONDS)
            except KafkaException as error:
                producer, failure = None, error
            for message in batch:
                self.complete(message, failure)
            time.sleep(max(0, self.next_tick_ms() - now_ms()) / 1000)

    def consume(self, *settings):
        consumer, keys = Consumer(settings_with(settings)), []
        consumer.subscribe([self.topic])
        while True:
            try:
                keys += self.keys_of(consumer.consume(1, 1))
                if not keys:
                    continue
                time.sleep(PROCESSING_SECONDS)
                keys += self.keys_of(consumer.consume(MAX_POLL_RECORDS, 0))
                for partition in consumer.commit(asynchronous=False):
                    if partition.error is not None:
                        raise KafkaException(partition.error)
                self.note_commit(keys)
                keys = []
            except KafkaException as error:
                self.log(f"the group failed: {error}")

    def keys_of(self, records):
        for record in records:
            if record.error() is None:
                yield record.key().decode()
            else:
                self.log(f"a read failed: {record.error()}")

    def send(self, producer, message, on_delivery):
        key = f"{self.name}:{message.number}"
        producer.produce(self.topic, self.value, key, message.partition, on_delivery=on_delivery)

    def next_tick_ms(self):
        return (now_ms() // self.interval_ms + 1) * self.interval_ms

    def log(self, text):
        print(f"{time.strftime('%FT%TZ', time.gmtime())} {self.name}: {text}", file=sys.stderr)

    def begin(self, producer_id, partition, due_ms):
        with self.changed:
            message = self.messages[self.next] = Message(self.next, producer_id, partition, due_ms)
            self.pending[self.next] = due_ms
            self.next += 1
            return message

    def complete(self, message, error):
        if error is not None:
            self.log(f"message {message.number} failed: {error}")
        with self.changed:
            message.done_ms, message.is_acknowledged = now_ms(), error is None
            del self.pending[message.number]
            self.changed.notify()

    def note_commit(self, keys):
        with self.changed:
            for name, _, number in (key.partition(":") for key in keys):
                message = self.messages.get(int(number)) if name == self.name else None
                if message is not None and message.committed_ms == 0:
                    message.committed_ms, at = now_ms(), (message.producer, message.partition)
                    self.committed_up_to_ms[at] = max(self.committed_up_to_ms[at], message.due_ms)

    def progress_ms(self):
        with self.changed:
            return min([*self.pending.values(), *self.committed_up_to_ms.values()])

    def take(self, until_ms):
        with self.changed:
            self.changed.wait_for(lambda: min(self.pending.values(), default=math.inf) >= until_ms)
            taken = [self.messages.pop(one.number) for one in list(self.messages.values()) if one.due_ms < until_ms]
            return [[m.number, m.due_ms, m.done_ms, m.is_acknowledged, m.partition, m.committed_ms] for m in taken]


def execute(command, name, *rest):
    if command == "start":
        applications[name] = Application(name, *rest)
    elif command == "consume":
        start_thread(applications[name].consume, *rest)
    elif command == "progress":
        return applications[name].progress_ms()
    elif command == "take":
        return applications[name].take(int(rest[0]))
    else:
        raise ValueError(f"unknown command {command}")
    return {}


def end_process(failure):
    traceback.print_exception(failure.exc_type, failure.exc_value, failure.exc_traceback)
    os._exit(1)


threading.excepthook = end_process
applications = {}
for line in sys.stdin:
    print(json.dumps(execute(*line.split())), flush=True)
os._exit(0)
