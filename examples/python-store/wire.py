"""The store's own protocol, for clients and between brokers: a line of JSON, and one in response."""

import asyncio
import json
from collections import defaultdict
from collections.abc import Awaitable, Callable
from typing import Any, Literal

Json = dict[str, Any]
Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]

# A whole partition must fit into one line.
MAX_LINE_BYTES = 16 << 20


class RequestError(Exception):
    """A failed request. If it was refused, it has changed nothing and never will."""

    def __init__(self, outcome: Literal["refused", "unknown"], code: str) -> None:
        super().__init__(f"{code} (outcome: {outcome})")
        self.outcome, self.code = outcome, code


async def response_to(work: Awaitable[Json], seconds: float) -> Json:
    try:
        async with asyncio.timeout(seconds):
            return {"outcome": "acked", **await work}
    except RequestError as error:
        return {"outcome": error.outcome, "code": error.code}
    except TimeoutError:
        return {"outcome": "unknown", "code": "REQUEST_TIMED_OUT"}


async def listen(address: str, handle: Callable[[Json], Awaitable[Json]], seconds: float) -> asyncio.Server:
    """Leaves idle connections open: the controllers hold one to notice a crash."""

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            async for line in reader:
                writer.write(json.dumps(await response_to(handle(json.loads(line)), seconds)).encode() + b"\n")
                await writer.drain()
        except ConnectionError, asyncio.CancelledError:
            pass  # The other side has gone, or this process ends.
        finally:
            writer.close()

    host, port = address.rsplit(":", 1)
    return await asyncio.start_server(serve, host, int(port), limit=MAX_LINE_BYTES)


class Connections:
    """Each carries one request at a time."""

    def __init__(self) -> None:
        self._idle: defaultdict[str, list[Connection]] = defaultdict(list)

    async def call(self, address: str, request: Json) -> Json:
        reader, writer = await self._take(address)
        try:
            writer.write(json.dumps(request).encode() + b"\n")
            response: Json = json.loads(await reader.readuntil())
        except BaseException as error:
            writer.close()  # Its response may still come.
            if isinstance(error, OSError | asyncio.IncompleteReadError):
                raise RequestError("unknown", "CONNECTION_LOST") from error
            raise
        self._idle[address].append((reader, writer))
        if response["outcome"] != "acked":
            raise RequestError(response["outcome"], response["code"])
        return response

    async def _take(self, address: str) -> Connection:
        while self._idle[address]:
            reader, writer = self._idle[address].pop()
            if not reader.at_eof() and not writer.is_closing():
                return reader, writer
            writer.close()
        host, port = address.rsplit(":", 1)
        try:
            return await asyncio.open_connection(host, int(port), limit=MAX_LINE_BYTES)
        except OSError as error:
            raise RequestError("refused", "UNREACHABLE") from error
