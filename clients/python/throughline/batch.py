"""One try to write the waiting puts, or the waiting removes, of a map with one commit (docs/internals/write-path.md).

Each row keeps its own deadline, id and verdict, so it is judged as if it had been sent alone. The one new rule is for several writes of
a key, of which only the one that was made last is sent. The others' calls had begun by then and have not returned, so they count as
written just before it, whenever it took effect. Its deadline is later than all of theirs, so their attempts cannot follow it.
"""

import time
from enum import Enum, auto

import psycopg

from throughline.connection import ShardConnection
from throughline.copies import Verdict, forgotten_from
from throughline.cutoff import was_missed
from throughline.errors import ThroughlineError
from throughline.failures import FailureKind, is_of_read_only_server, is_wait_for_switch
from throughline.own_rights import Denial
from throughline.pending_write import BatchRow, PendingWrite, next_batch
from throughline.settings import MapSettings
from throughline.shard import DirectShard, SentCopy
from throughline.statements import LOCK_LIMIT_MILLIS, Reply
from throughline.value_watchers import ValueWatchers
from throughline.write_statements import DirectCopy

# A failover loses one answer. If the next is lost too, a row may be the cause.
_MOST_LOST_ANSWERS = 2

# These tries take about a second. A partition that is still out of service then must not hold up the others.
_MOST_MOVES = 6

# The whole batch has waited for the lock already, and it may have many parts.
_LOCK_LIMIT_OF_PARTS_MILLIS = 10


class Fate(Enum):
    WRITTEN = auto()
    CALLED_OFF = auto()
    """The cache has answered, and nothing was sent."""
    SUSPECT = auto()
    """Its batch has failed, and any of the rows may be the cause."""


type Fates = dict[PendingWrite, Fate | BaseException]


class Batch:
    """For one thread.

    Attributes:
        fates: a write that has none here has to wait for the next batch.
        rows: how many were sent.
        round_trip: in seconds.
        must_back_off: whether the shard cannot take any batch just now.
    """

    def __init__(self, shard: DirectShard, map: MapSettings, watchers: ValueWatchers):
        self._shard = shard
        self._map = map
        self._watchers = watchers
        self.fates: Fates = {}
        self.rows = 0
        self.round_trip = 0.0
        self.must_back_off = False

    def send(self, writes: list[PendingWrite]) -> None:
        """Takes the writes in the order of their arrival, and sends as many as fit."""
        shard = self._shard
        with shard.connection_for_writes([write.patience for write in writes]) as connection:
            if connection is None:
                if shard.rights and (denial := shard.rights.refused_login):
                    self._deny(writes, denial)
                return
            try:
                rows = self._rows(connection, self._allowed(connection, writes))
            except psycopg.Error as failure:
                shard.after(connection, failure, FailureKind.of(failure))
                self._back_off(writes, failure)
                return
            if rows:
                self._send(connection, rows)

    def _allowed(self, connection: ShardConnection, writes: list[PendingWrite]) -> list[PendingWrite]:
        rights = self._shard.rights
        if rights and (denial := rights.before(connection, self._map, writes[0].write.operation.verb)):
            self._deny(writes, denial)
            return []
        seconds = self._shard.read_only.check(connection)
        if seconds is None:
            return writes
        self.must_back_off = True
        for write in writes:
            try:
                write.patience.meet_read_only(seconds, write.copies.may_arrive)
            except ThroughlineError as error:
                self.fates[write] = error
        return []

    def _deny(self, writes: list[PendingWrite], denial: Denial) -> None:
        self.fates.update({write: write.patience.denied(denial, write.copies.may_arrive) for write in writes})

    def _rows(self, connection: ShardConnection, writes: list[PendingWrite]) -> list[BatchRow]:
        rows = next_batch(writes, self._shard.batch_limit, may_skip=True)
        if any(row.skipped for row in rows) and not self._watchers.allow_skipping(connection):
            rows = next_batch(writes, self._shard.batch_limit, may_skip=False)
        chosen = [write for row in rows for write in row.writes]
        called_off = {write for write in chosen if not write.sending.begin()}
        if not called_off:
            return rows
        self.fates.update(dict.fromkeys(called_off, Fate.CALLED_OFF))
        return next_batch((write for write in chosen if write not in called_off), self._shard.batch_limit, may_skip=True)

    def _send(self, connection: ShardConnection, rows: list[BatchRow]) -> None:
        shard = self._shard
        now = shard.now()
        sent: list[SentCopy] = []
        for row in rows:
            copies = row.sent.copies.on(shard.clock)
            row.skipped = [write for write in row.skipped if copies.outlast(write.copies, now + shard.max_skew)]
            deadline = copies.next_deadline(now)
            spread = shard.spread(self._map, copies)
            seal = any(write.copies.may_arrive for write in row.writes)
            copy = DirectCopy(row.sent.write, deadline, seal, forgotten_from(copies.first_sent - spread.behind))
            sent.append(SentCopy(copy, copies, row.sent.sending, spread))
        time_limit = shard.time_limit_of_batch(len(rows), sum(row.sent.size for row in rows))
        lock_limit = _LOCK_LIMIT_OF_PARTS_MILLIS if rows[0].sent.patience.set_aside else LOCK_LIMIT_MILLIS
        self.rows = len(rows)
        asked = time.monotonic()
        try:
            replies = shard.write_copies(connection, sent, time_limit, lock_limit)
        except psycopg.Error as failure:
            self._failed(connection, rows, failure)
            return
        finally:
            self.round_trip = time.monotonic() - asked
        shard.clock.correct(replies[-1].now, asked, asked + self.round_trip)
        for row, each, reply, found in zip(rows, sent, replies, shard.verdicts(connection, sent, replies)):
            self._judge(row, each, reply, found)

    def _judge(self, row: BatchRow, copy: SentCopy, reply: Reply, found: Verdict) -> None:
        sent, deadline = row.sent, copy.copy.deadline
        try:
            if self._shard.settled(copy, reply, found, sent.patience):
                # An interceptor must see every value. It may have seen the one that was sent, if a member has stored that.
                covers_skipped = reply.not_before >= deadline - 1 and not reply.left_to_members
                # The first of the writes has met the old row, and each other one has met what a write of the same kind leaves.
                had_entry = sent.sending.had_entry
                for write in sorted(row.writes, key=lambda each: each.write.number) if covers_skipped else [sent]:
                    write.sending.had_entry, had_entry = had_entry, write.write.value is not None
                    self.fates[write] = Fate.WRITTEN
        except ThroughlineError as error:
            self.fates[sent] = error

    def _failed(self, connection: ShardConnection, rows: list[BatchRow], failure: psycopg.Error) -> None:
        kind = FailureKind.of_write(failure, connection.info.transaction_status)
        self._shard.after(connection, failure, kind)
        writes = [write for row in rows for write in row.writes]
        if kind is FailureKind.MAYBE_STORED:
            for row in rows:
                row.sent.copies.lost()
            self._set_back(writes, failure, _MOST_LOST_ANSWERS)
        elif was_missed(failure):
            self._set_back(writes, failure, _MOST_LOST_ANSWERS)
        elif self._shard.refresh_if_not_served(self._map, failure):
            self._set_back(writes, failure, _MOST_MOVES)
        elif is_wait_for_switch(failure) or is_of_read_only_server(failure):
            self._back_off(writes, failure)
        else:
            for write in writes:
                write.patience.note(failure)
                self.fates[write] = Fate.SUSPECT

    def _set_back(self, writes: list[PendingWrite], failure: psycopg.Error, most: int) -> None:
        self._back_off(writes, failure)
        for write in writes:
            write.setbacks += 1
            if write.setbacks >= most:
                self.fates[write] = Fate.SUSPECT

    def _back_off(self, writes: list[PendingWrite], failure: psycopg.Error) -> None:
        self.must_back_off = True
        for write in writes:
            write.patience.note(failure)
