"""Only a call that has no answer costs the thread of timeouts any work."""

from concurrent.futures import Future
from contextlib import closing
from queue import SimpleQueue
from unittest.mock import Mock

from patience import PATIENCE
from throughline.cache_try import CacheTry
from throughline.timeouts import Timeouts


def test_an_answered_call_leaves_the_queue_and_the_others_are_given_up():
    caller, answers = Mock(), [Future() for _ in range(3)]
    with closing(Timeouts(3600)) as timeouts:
        for answer in answers:
            CacheTry(caller).start(lambda answer=answer: answer, timeouts)
        answers[1].set_result("value")
        assert len(timeouts._due) == 2
    caller.answered.assert_called_once_with("value")
    assert caller.given_up.call_count == 2


def test_the_thread_calls_back_after_a_cancellation_and_after_it_was_idle():
    called = SimpleQueue()
    with closing(Timeouts(0.01)) as timeouts:
        for number in range(20):
            timeouts.start(list)
            timeouts.cancel(list)
            timeouts.start(lambda number=number: called.put(number))
            assert called.get(timeout=PATIENCE) == number
