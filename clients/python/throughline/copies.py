"""The copies of one operation that were sent, and what the row's answer to one of them means. Pure."""

from dataclasses import dataclass, field
from enum import Enum, auto
from itertools import count

from throughline.attempt import SentAttempt
from throughline.clock import MARGIN_MILLIS, NO_SPREAD, ClockSpread, ShardClock
from throughline.commit_guard import Obstacle
from throughline.operation import Operation
from throughline.row_documents import RowFields
from throughline.rows import Column
from throughline.settings import MapSettings
from throughline.statements import Kind, Reply

# Later than any clock will say, and the largest bigint.
NEVER = (1 << 63) - 1

# Of the numbers that a row remembers its operations by: an id and a time each.
_MOST_NUMBERS = 8


@dataclass(frozen=True)
class DirectWrite:
    """What is to become of a row, straight at the shard.

    Attributes:
        value: None for a REMOVE and nothing else.
        expected: what a REPLACE replaces; None for all else.
        id: of the operation, random, odd where a condition decides: the row takes it once, however often it is sent.
        ttl_millis: the entry's time to live; 0 if it is permanent.
        fields: what the value writes in a user's table.
        number: is greater for a write that was made later.
    """

    kind: Kind
    operation: Operation
    map: MapSettings
    value: Column | None
    expected: Column | None
    id: int
    ttl_millis: int = 0
    fields: RowFields = field(default_factory=RowFields)
    number: int = field(default_factory=count().__next__)


class Copies:
    """Each has a later deadline than the one before. For one thread."""

    def __init__(self, attempt: SentAttempt | None):
        self._latest = attempt.attempt.deadline if attempt else 0
        self._first_sent = attempt.sent_at if attempt else NEVER
        self._follows_the_row = False
        self._began_anew = False
        self.may_arrive = attempt is not None
        self.any_lost = False
        self._none_taken = False
        self._clock: ShardClock | None = None

    def on(self, clock: ShardClock) -> Copies:
        """Counts on this clock from now on. Deadlines stay as they are, because the row compares them as numbers on any shard."""
        if self._clock and self._clock is not clock and self._first_sent != NEVER:
            self._first_sent += clock.ahead_of(self._clock)
        self._clock = clock
        return self

    @property
    def first_sent(self) -> int:
        """When the first was sent of those that may have been taken; NEVER where there is none."""
        return self._first_sent if self.may_arrive and not self._none_taken else NEVER

    def outlast(self, other: Copies, limit: int) -> bool:
        """Makes the next deadline later than those of another operation, unless it would exceed the limit. Returns whether it has."""
        if other._latest >= limit:
            return False
        self._latest = max(self._latest, other._latest)
        return True

    def next_deadline(self, now: int) -> int:
        self._latest = max(now, self._latest + 1)
        self._first_sent = min(self._first_sent, now)
        return self._latest

    def after(self, not_before: int) -> None:
        """The row has taken this deadline, so the next one has to be later."""
        self._latest = max(self._latest, not_before)
        self._follows_the_row = True

    def lost(self) -> None:
        """The answer to the last copy is lost: it may still take effect, or have done so."""
        self.any_lost = True
        self.may_arrive = True
        self._none_taken = False

    def none_was_taken(self) -> None:
        """The row is sealed, and the attempt has no receipt. So the row has no copy that it could have forgotten."""
        self._none_taken, self._first_sent = True, NEVER

    def begin_anew(self) -> bool:
        """After a deadline too far ahead: whether that was a wrong clock's, which has been corrected by now. Once."""
        if self.may_arrive or self._follows_the_row or self._began_anew:
            return False
        self._latest, self._first_sent, self._began_anew = 0, NEVER, True
        return True


class Verdict(Enum):
    WRITTEN = auto()
    """The row has taken it, now or when it was sent before."""
    CONDITION_FAILED = auto()
    OVERTAKEN = auto()
    """The row has taken a later deadline: try with one later still."""
    CHANGED = auto()
    """Its condition holds now and did not a moment ago: try again."""
    AHEAD = auto()
    """The deadline is too far ahead of the shard's clock."""
    FORGOTTEN = auto()
    """An earlier copy may have been taken, and forgotten since."""
    NEVER_TAKEN = auto()
    """The row could not rule that out, but the receipts have: try again."""
    NOT_REPLICATED = auto()
    """The write would not have been durable, so nothing was written."""
    LEFT_TO_MEMBERS = auto()
    """The map has interceptors. No copy has been taken, and the seal keeps the earlier ones out."""
    ALTERED = auto()
    """A trigger or a rule has skipped or changed it."""

    def rests_on_forgetting(self, reply: Reply) -> bool:
        """Tells whether this verdict was given without knowing if the row has taken an earlier copy."""
        return self is Verdict.FORGOTTEN or (self is Verdict.WRITTEN and not reply.taken)


def verdict(
    write: DirectWrite, reply: Reply, deadline: int, first_sent: int, max_skew: int, must_be_guarded: bool, spread: ClockSpread = NO_SPREAD
) -> Verdict:
    """Takes when the first copy was sent that may have been taken; NEVER where there is none."""
    if reply.taken:
        # If an earlier copy was taken, other writes may have followed it, even with the same deadline.
        taken_now = reply.not_before == deadline and write.id in reply.attempts[:1]
        return Verdict.ALTERED if taken_now and _is_altered(write, reply) else Verdict.WRITTEN
    if must_be_guarded and reply.obstacle is not Obstacle.NONE:
        return Verdict.NOT_REPLICATED
    if deadline > reply.now + max_skew:
        return Verdict.AHEAD
    if reply.not_before >= deadline:
        return Verdict.OVERTAKEN
    if _may_be_forgotten(reply.attempts, first_sent - spread.behind):
        # A later put to a user's table may have left this one's columns as they were.
        counts = not write.kind.conditional and write.map.shape is None and _overwritten(reply.attempts, first_sent + spread.ahead)
        return Verdict.WRITTEN if counts else Verdict.FORGOTTEN
    if reply.left_to_members:
        return Verdict.LEFT_TO_MEMBERS
    if not _holds(write, reply.column):
        return Verdict.CONDITION_FAILED
    # In a user's table, an AFTER trigger can undo a write too.
    skipped = reply.intercepted or (write.map.shape is not None and not write.kind.conditional)
    return Verdict.ALTERED if skipped else Verdict.CHANGED


def may_have_had_entry(write: DirectWrite, reply: Reply, deadline: int) -> bool:
    """A row that takes a copy remembers it with an odd time if it had no entry."""
    taken_now = reply.not_before == deadline and write.id in reply.attempts[:1]
    return not taken_now or reply.attempts[1] % 2 == 0


def _is_altered(write: DirectWrite, reply: Reply) -> bool:
    """The row of a user's table is expected to differ from the value."""
    if write.map.shape:
        return write.value is not None and reply.column is None
    return reply.intercepted and reply.column != write.value


def forgotten_from(first_sent: int) -> int:
    """A row whose oldest remembered operation was taken then or later may have forgotten a copy."""
    return first_sent if first_sent == NEVER else first_sent - MARGIN_MILLIS


def _may_be_forgotten(attempts: tuple[int, ...], first_sent: int) -> bool:
    return len(attempts) == _MOST_NUMBERS and attempts[-1] >= forgotten_from(first_sent)


def _overwritten(attempts: tuple[int, ...], first_sent: int) -> bool:
    """Whether an unconditional write, which has an even id, was taken since: then this one, taken or not, counts as written
    just before it."""
    return any(
        id % 2 == 0 and taken_at > first_sent + MARGIN_MILLIS for id, taken_at in zip(attempts[::2], attempts[1::2])
    )


def _holds(write: DirectWrite, column: Column | None) -> bool:
    if write.kind is Kind.PUT_IF_ABSENT:
        return column is None
    if write.kind is Kind.REPLACE:
        return column is not None and column == write.expected
    return True
