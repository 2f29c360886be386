"""Connects a caller's future with an operation that begins later."""

from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from typing import Any


def uncancellable() -> Future[Any]:
    future: Future[Any] = Future()
    future.set_running_or_notify_cancel()
    return future


def succeeded[R](result: R) -> Future[R]:
    future: Future[R] = Future()
    future.set_result(result)
    return future


def failed(error: BaseException) -> Future[Any]:
    future: Future[Any] = Future()
    future.set_exception(error)
    return future


def started[R](begin: Callable[[], Future[R]]) -> Future[R]:
    """Returns a failed future if the operation cannot begin."""
    try:
        return begin()
    except BaseException as error:  # noqa: BLE001 - The future carries it to the caller.
        return failed(error)


def copy_outcome[R](result: Future[R], ended: Future[R]) -> None:
    error = ended.exception()
    if error is None:
        result.set_result(ended.result())
    else:
        result.set_exception(error)


def start_for[R](result: Future[R], begin: Callable[[], Future[R]]) -> None:
    started(begin).add_done_callback(partial(copy_outcome, result))


def flattened[R](beginning: Future[Future[R]]) -> Future[R]:
    result = uncancellable()
    beginning.add_done_callback(lambda begun: start_for(result, begun.result))
    return result
