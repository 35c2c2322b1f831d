"""The writers of TransactionLoad.java on librdkafka: transaction-load.py BROKERS HISTORY_FILE

clients.ts describes the commands, and writers.ts the writers.
"""
import itertools
import json
import os
import sys
import threading
import time
import traceback

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

PARTITIONS = 3
TIMEOUT_MS = 3000
GIVE_UP_SECONDS = 60
# Java's numbers of messages and transactions stay below this one.
FIRST_ID = 1_000_000_000
SETTINGS = {
    "bootstrap.servers": sys.argv[1],
    "request.timeout.ms": TIMEOUT_MS,
    "socket.timeout.ms": TIMEOUT_MS,
    "socket.connection.setup.timeout.ms": TIMEOUT_MS,
    "reconnect.backoff.max.ms": 1000,
}

history = open(sys.argv[2], "w", encoding="utf-8")
history_lock = threading.Lock()
message_ids, transaction_ids = itertools.count(FIRST_ID), itertools.count(FIRST_ID)
finishing = threading.Event()
writers = []


def now_ms():
    return int(time.time() * 1000)


def note(kind, **fields):
    with history_lock:
        print(json.dumps({"kind": kind, "atMs": now_ms(), **fields}), file=history)


def sleep_until(wall_ms):
    finishing.wait(max(0, wall_ms - now_ms()) / 1000)


def metadata_of(group):
    """Only a consumer can supply it. This one has no brokers, and would log a notice about that."""
    consumer = Consumer({"group.id": group, "log_level": 4})
    try:
        return consumer.consumer_group_metadata()
    finally:
        consumer.close()


class Writer(threading.Thread):
    def __init__(self, name, topics, tick_ms, rest_ms):
        super().__init__(name=name, daemon=True)
        self.partitions = list(itertools.product(topics.split(","), range(PARTITIONS)))
        self.tick_ms, self.rest_ms = int(tick_ms), int(rest_ms)
        self.rounds = 0
        self.working = threading.Event()
        # The transactions whose markers may still be on their way.
        self.incomplete = []

    def run(self):
        while not finishing.is_set():
            transactional_id = self.name if self.rest_ms == 0 else f"{self.name}-{self.rounds}"
            self.try_with_producer(transactional_id, self.write)
            rest_end_ms = now_ms() + self.rest_ms
            # The start of a producer aborts the open transaction of its id, and waits for the markers.
            while not self.try_with_producer(transactional_id, lambda *_: self.note_completed()):
                time.sleep(0.1)
            sleep_until(rest_end_ms)

    def try_with_producer(self, transactional_id, work):
        producer = Producer({**SETTINGS, "client.id": self.name, "transactional.id": transactional_id})
        try:
            producer.init_transactions(GIVE_UP_SECONDS)
            work(producer, transactional_id)
            return True
        except KafkaException as error:
            self.note_error(error.args[0])
            return False

    def write(self, producer, transactional_id):
        while self.transact(producer, transactional_id) and self.rest_ms == 0 and not finishing.is_set():
            pass

    def transact(self, producer, transactional_id):
        """Returns whether the producer may go on."""
        transaction = next(transaction_ids)
        group, commits, start_ms = f"group-{transaction}", self.rounds % 2 == 0, now_ms()
        self.rounds += 1
        note("begin", client=self.name, transaction=transaction, transactionalId=transactional_id, group=group)
        try:
            producer.begin_transaction()
            for topic, partition in self.partitions:
                self.send(producer, topic, partition, transaction)
            producer.flush()
            offsets = [TopicPartition("busy", 0, transaction)]
            producer.send_offsets_to_transaction(offsets, metadata_of(group), GIVE_UP_SECONDS)
            self.note_completed()
        finally:
            self.incomplete.append(transaction)
        self.working.set()
        written_ms = now_ms()
        sleep_until((written_ms // self.tick_ms + 1) * self.tick_ms)
        end_ms = now_ms()
        note("commit" if commits else "abort", transaction=transaction)
        if commits:
            producer.commit_transaction(GIVE_UP_SECONDS)
            note("committed", transaction=transaction)
        else:
            producer.abort_transaction(GIVE_UP_SECONDS)
        # librdkafka has the old protocol, in which a request that timed out can end the next transaction (KAFKA-17754).
        return max(written_ms - start_ms, now_ms() - end_ms) < TIMEOUT_MS

    def send(self, producer, topic, partition, transaction):
        number = next(message_ids)
        note("send", client=self.name, id=number, partition=f"{topic}-{partition}", transaction=transaction, copyOf=None)

        def on_delivery(error, message):
            if error is None:
                note("ack", id=number, offset=message.offset())
            else:
                self.note_error(error)

        producer.produce(topic, str(number), partition=partition, on_delivery=on_delivery)

    def note_completed(self):
        for transaction in self.incomplete:
            note("completed", transaction=transaction)
        self.incomplete.clear()

    def note_error(self, error):
        print(f"{time.strftime('%FT%TZ', time.gmtime())} {self.name}: {error}", file=sys.stderr)
        note("error", client=self.name, error=error.name())


def execute(command, *words):
    if command == "write":
        writers.append(Writer(*words))
        writers[-1].start()
    elif command == "await":
        for writer in writers:
            writer.working.wait()
    elif command == "finish":
        finishing.set()
        for writer in writers:
            writer.join()
        history.close()
    else:
        raise ValueError(f"unknown command {command}")


def end_process(failure):
    traceback.print_exception(failure.exc_type, failure.exc_value, failure.exc_traceback)
    os._exit(1)


threading.excepthook = end_process
for line in sys.stdin:
    execute(*line.split())
    print("{}", flush=True)
os._exit(0)
