"""One broker of a replicated key-value store."""

import argparse
import asyncio
import contextlib
import os
import signal
import sys
from pathlib import Path

from quorate.v1 import broker_pb2 as pb
from quorate.v1.admin_pb2 import DescribeClusterRequest, DescribeClusterResponse

from quorum import Controllers, FatalError
from replica import REQUEST_TIMEOUT, Node, Replica
from table import Table
from wire import Json, RequestError, listen


class Broker:
    def __init__(self, flags: argparse.Namespace) -> None:
        self.flags = flags
        self.node = Node(flags.id, -1, flags.replica_lag_ms / 1000, Controllers(flags.bootstrap))
        self.replicas: dict[tuple[bytes, int], tuple[Replica, asyncio.Task[None]]] = {}
        self.end_offset = 0  # of the metadata in use; 0 until that has this registration
        self.stopping = asyncio.Event()

    async def run(self) -> None:
        self.flags.dir.mkdir(parents=True, exist_ok=True)
        self.listener = await listen(self.flags.listener, self.handle, REQUEST_TIMEOUT)
        interval = await self.register()
        for number in signal.SIGTERM, signal.SIGINT:
            asyncio.get_running_loop().add_signal_handler(number, self.stopping.set)
        self.report(f"registered, epoch {self.node.broker_epoch}")
        async with asyncio.TaskGroup() as self.tasks:
            following = self.tasks.create_task(self.follow())
            await self.send_heartbeats(interval)
            self.listener.close()  # The controllers would connect again while the process ends.
            for task in [following, *(task for _, task in self.replicas.values())]:
                task.cancel()
        self.report("stopped")

    async def register(self) -> float:
        """Returns the interval of heartbeats, in seconds."""
        call = self.node.controllers.call
        cluster = await call("AdminService/DescribeCluster", DescribeClusterRequest(), DescribeClusterResponse)
        # Data from another cluster must not be served: its controllers reject the id in this file.
        id_file = Table(self.flags.dir / "cluster.json")
        id_file.update({"id": cluster.cluster_id} | id_file.values)
        host, port = (self.flags.advertised or self.flags.listener).rsplit(":", 1)
        request = pb.RegisterBrokerRequest(
            cluster_id=id_file.values["id"], broker_id=self.node.broker_id, incarnation_id=os.urandom(16)
        )
        request.listeners.add(name="STORE", host=host, port=int(port))
        response = await call("BrokerService/RegisterBroker", request, pb.RegisterBrokerResponse)
        self.node.broker_epoch = response.broker_epoch
        return (response.heartbeat_interval_ms or 2000) / 1000

    async def send_heartbeats(self, interval: float) -> None:
        """Returns when a controlled shutdown is complete."""
        node, is_fenced = self.node, True
        while True:
            request = pb.BrokerHeartbeatRequest(broker_id=node.broker_id, broker_epoch=node.broker_epoch)
            request.metadata_end_offset, request.want_fence = self.end_offset, self.end_offset == 0
            request.want_shut_down = self.stopping.is_set()
            response = await node.controllers.call("BrokerService/BrokerHeartbeat", request, pb.BrokerHeartbeatResponse)
            if response.should_shut_down:
                return
            if response.is_fenced != is_fenced:
                is_fenced = response.is_fenced
                self.report("fenced" if is_fenced else "unfenced")
            await asyncio.sleep(0.1)
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(0 if is_fenced else interval - 0.1):
                    await self.stopping.wait()

    async def follow(self) -> None:
        node, metadata = self.node, self.node.metadata
        async for _ in node.controllers.follow(metadata):
            own = metadata.brokers.get(node.broker_id)
            if metadata.position is None or own is None or own.broker_epoch != node.broker_epoch:
                continue  # It still describes an earlier start of this broker.
            hosted = {key: state for key, state in metadata.partitions.items() if node.broker_id in state.replicas}
            for key in self.replicas.keys() - hosted.keys():
                replica, task = self.replicas.pop(key)
                task.cancel()
                replica.state.leader = -1
                if replica.table.path.exists():
                    replica.table.path.replace(replica.table.path.with_suffix(".removed"))
            for key, state in hosted.items():
                if key not in self.replicas:
                    replica = Replica(node, Table(self.flags.dir / f"{key[0].hex()}-{key[1]}.json"))
                    self.replicas[key] = replica, self.tasks.create_task(replica.keep_isr())
                replica, _task = self.replicas[key]
                if replica.is_elected_by(state):
                    self.report(f"leads {metadata.topics[key[0]]}-{key[1]}, leader epoch {state.leader_epoch}")
                replica.update(state)
            self.end_offset = metadata.position.offset

    async def handle(self, request: Json) -> Json:
        replica, _ = self.replicas.get((bytes.fromhex(request["topic_id"]), request["partition"]), (None, None))
        if replica is None:
            raise RequestError("refused", "UNKNOWN_TOPIC_OR_PARTITION")
        match request:
            case {"op": "get", "key": str(key)}:
                return {"value": await replica.serve(key, {})}
            case {"op": "put", "key": str(key), "value": str(value)}:
                return {"value": await replica.serve(key, {key: value})}
            case {"op": "copy", "version": [epoch, number], "base": base, "values": values}:
                replica.accept((epoch, number), base and tuple(base), values)
                return {"broker_epoch": self.node.broker_epoch}
        raise RequestError("refused", "INVALID_REQUEST")

    def report(self, text: str) -> None:
        print(f"broker {self.node.broker_id}: {text}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--id", type=int, required=True)
    parser.add_argument("--dir", type=Path, required=True, help="directory for its data")
    parser.add_argument("--listener", required=True, help="host:port for clients and other brokers")
    parser.add_argument("--advertised", help="host:port to register, if others reach the listener through a proxy")
    parser.add_argument("--bootstrap", default="127.0.0.1:19091,127.0.0.1:19092,127.0.0.1:19093", help="controllers")
    parser.add_argument("--replica-lag-ms", type=int, default=10_000, help="a follower this late leaves the ISR")
    try:
        asyncio.run(Broker(parser.parse_args()).run())
    except* (FatalError, OSError) as errors:
        sys.exit(f"error: {errors.exceptions[0]}")


if __name__ == "__main__":
    main()
