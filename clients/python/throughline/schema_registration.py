"""Delays an operation until the members know the Compact schemas of its key and value.

Hazelcast's client cannot serialize an object of a Compact class before it has registered the class's schema. Members store a
schema durably before they confirm it, so a row that is written straight to a shard can always be read again.
"""

from collections.abc import Callable
from concurrent.futures import Future
from functools import partial, wraps
from typing import Any, cast

from hazelcast.serialization.compact import SchemaNotReplicatedError

from throughline.errors import RefusedError
from throughline.futures import copy_outcome
from throughline.member_answer import MemberAnswer


def registering_schemas[F: Callable[..., Any]](method: F) -> F:
    """Decorates a method of MapOperations or OrderedCalls that serializes everything before it sends anything. It does not block."""

    @wraps(method)
    def begin(operations: Any, *arguments: Any) -> Any:
        try:
            return method(operations, *arguments)
        except SchemaNotReplicatedError as unknown:
            delayed = _Delayed(operations.settings.name, unknown.schema.type_name, partial(begin, operations, *arguments))
            operations.fallbacks.refuse_if_closed(delayed.refusal)
            operations.serialization.register(unknown, delayed.resume)
            return delayed.result

    return cast(F, begin)


class _Delayed:
    def __init__(self, map_name: str, type_name: str, begin: Callable[[], Future[Any]]):
        self._subject = f"first use of the Compact type '{type_name}' in map '{map_name}'"
        self._begin = begin
        self.result: Future[Any] = Future()
        self.result.set_running_or_notify_cancel()

    def refusal(self, code: str, what: str, way_out: str) -> RefusedError:
        return RefusedError(code, f"{self._subject}: {what}. Nothing was stored. {way_out}")

    def resume(self, registration: Future[None]) -> None:
        try:
            self._check(registration.exception())
            self._begin().add_done_callback(partial(copy_outcome, self.result))
        except BaseException as error:  # noqa: BLE001 - The future carries it to the caller.
            self.result.set_exception(error)

    def _check(self, error: BaseException | None) -> None:
        if isinstance(error, Exception):
            cause = MemberAnswer.of(error).story.partition("\n")[0]
            what = f"the members did not register its schema ({type(error).__name__}: {cause})"
            raise self.refusal("SCHEMA_MISSING", what, "Try again when the members and shards are available.") from error
