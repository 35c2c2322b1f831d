"""Everything that speaks to Quorate: finds the active controller, and follows the metadata."""

import asyncio
from collections.abc import AsyncIterator
from typing import TypeVar

import grpc
from google.protobuf.message import Message
from quorate.v1.broker_pb2 import FollowRequest, FollowResponse
from quorate.v1.common_pb2 import Error, LogPosition
from quorate.v1.records_pb2 import PartitionRecord, Record, RegisterBrokerRecord

Response = TypeVar("Response", bound=Message)

CALL_TIMEOUT, SILENCE_TIMEOUT, RETRY_PAUSE = 1.0, 2.0, 0.05
CHANNEL_OPTIONS = [("grpc.initial_reconnect_backoff_ms", 100), ("grpc.max_reconnect_backoff_ms", 500)]
FINAL = {"FAILED_PRECONDITION", "INVALID_ARGUMENT", "PERMISSION_DENIED", "UNAUTHENTICATED", "UNIMPLEMENTED"}
FOLLOW = "/quorate.v1.BrokerService/Follow"
TOPIC, BROKER = 2, 4  # in a ConfigRecord


class FatalError(Exception):
    """The process must end. It may be started again."""


class Controllers:
    def __init__(self, bootstrap: str) -> None:
        self._bootstrap = bootstrap.split(",")
        self._address = self._bootstrap[0]
        self._channels: dict[str, grpc.aio.Channel] = {}

    async def call(self, method: str, request: Message, response: type[Response]) -> Response:
        """Repeats the call until the active controller responds."""
        while True:
            address = self._address
            stub: grpc.aio.UnaryUnaryMultiCallable[bytes, bytes] = self._channel().unary_unary(f"/quorate.v1.{method}")
            try:
                return response.FromString(await stub(request.SerializeToString(), timeout=CALL_TIMEOUT))
            except grpc.aio.AioRpcError as failed:
                encoded = failed.trailing_metadata().get("quorate-error-bin")
                error = Error.FromString(encoded) if isinstance(encoded, bytes) else Error()
                if failed.code().name in FINAL and error.name != "NOT_CONTROLLER":
                    raise FatalError(failed.details()) from failed
                hints = [f"{each.host}:{each.port}" for each in error.leader.endpoints if each.name == "QUORATE"]
                await self._leave(address, *hints)

    async def follow(self, metadata: Metadata) -> AsyncIterator[None]:
        """Keeps the metadata current, and yields whenever it is up to date."""
        while True:
            address = self._address
            request = FollowRequest(position=metadata.position, unfolded=True)
            stub: grpc.aio.UnaryStreamMultiCallable[bytes, bytes] = self._channel().unary_stream(FOLLOW)
            stream = stub(request.SerializeToString())
            try:
                while True:
                    async with asyncio.timeout(SILENCE_TIMEOUT):
                        frame = await stream.read()
                    if not isinstance(frame, bytes):
                        break
                    if metadata.take(FollowResponse.FromString(frame)):
                        yield
            except grpc.aio.AioRpcError as failed:
                if failed.code().name in FINAL | {"OUT_OF_RANGE"}:
                    raise FatalError(failed.details()) from failed
            except TimeoutError:
                stream.cancel()
            await self._leave(address)

    def _channel(self) -> grpc.aio.Channel:
        if self._address not in self._channels:
            self._channels[self._address] = grpc.aio.insecure_channel(self._address, CHANNEL_OPTIONS)
        return self._channels[self._address]

    async def _leave(self, failed: str, hint: str | None = None) -> None:
        if self._address == failed:
            index = self._bootstrap.index(failed) if failed in self._bootstrap else -1
            self._address = hint or self._bootstrap[(index + 1) % len(self._bootstrap)]
        await asyncio.sleep(RETRY_PAUSE)


class Metadata:
    """The records' own messages serve as the state."""

    def __init__(self) -> None:
        self.brokers: dict[int, RegisterBrokerRecord] = {}
        self.topics: dict[bytes, str] = {}
        self.partitions: dict[tuple[bytes, int], PartitionRecord] = {}
        self.configs: dict[tuple[int, str, str], str] = {}
        self.position: LogPosition | None = None
        self._transaction: list[Record] = []
        self._snapshot: tuple[LogPosition, list[Record]] = (LogPosition(), [])

    def minimum(self, topic_id: bytes) -> int:
        """How many replicas must be in sync: the topic's value, or else the cluster's."""
        own = self.configs.get((TOPIC, self.topics.get(topic_id, ""), "min.insync.replicas"))
        return int(own or self.configs.get((BROKER, "", "min.insync.replicas")) or 1)

    def take(self, frame: FollowResponse) -> bool:
        """Applies a frame. Returns whether the controller had nothing newer."""
        match frame.WhichOneof("event"):
            case "snapshot_begin":
                self._snapshot = (frame.snapshot_begin.position, [])
            case "snapshot_records":
                self._snapshot[1].extend(frame.snapshot_records.records)
            case "snapshot_end":
                self.brokers, self.topics, self.partitions, self.configs, self._transaction = {}, {}, {}, {}, []
                self.position = self._snapshot[0]
                for record in self._snapshot[1]:
                    self._apply(record)
            case "records":
                for placed in frame.records.records:
                    self.position = LogPosition(offset=placed.offset + 1, epoch=placed.epoch)
                    self._take_record(placed.record)
                return all(last.offset + 1 >= frame.records.stable_end_offset for last in frame.records.records[-1:])
        return False

    def _take_record(self, record: Record) -> None:
        self._transaction.append(record)
        if record.HasField("abort_transaction"):
            self._transaction = []
        elif record.HasField("end_transaction") or not self._transaction[0].HasField("begin_transaction"):
            for each in self._transaction:
                self._apply(each)
            self._transaction = []

    def _apply(self, record: Record) -> None:
        match record.WhichOneof("kind"):
            case "register_broker":
                self.brokers[record.register_broker.broker_id] = record.register_broker
            case "unregister_broker":
                del self.brokers[record.unregister_broker.broker_id]
            case "broker_registration_change":
                update = record.broker_registration_change
                broker = self.brokers[update.broker_id]
                broker.fenced = update.fenced if update.HasField("fenced") else broker.fenced
                broker.in_controlled_shutdown |= update.in_controlled_shutdown
            case "topic":
                self.topics[record.topic.topic_id] = record.topic.name
            case "remove_topic":
                name = self.topics.pop(record.remove_topic.topic_id)
                self.partitions = {key: each for key, each in self.partitions.items() if key[0] in self.topics}
                self.configs = {key: each for key, each in self.configs.items() if key[:2] != (TOPIC, name)}
            case "config":
                config = record.config
                self.configs[config.resource_type, config.resource_name, config.name] = config.value  # "": deleted
            case "partition":
                self.partitions[record.partition.topic_id, record.partition.partition] = record.partition
            case "partition_change":
                change = record.partition_change
                partition = self.partitions[change.topic_id, change.partition]
                partition.partition_epoch += 1
                if change.HasField("leader"):
                    partition.leader, partition.leader_epoch = change.leader, partition.leader_epoch + 1
                if change.HasField("isr"):
                    partition.isr[:] = change.isr.ids
                if change.HasField("replicas"):
                    partition.replicas[:] = change.replicas.ids
            case None:
                raise FatalError("the metadata has a record of an unknown kind; run setup.sh of a newer release")
