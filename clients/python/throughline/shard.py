"""One shard as a client sees it: what is sent there is sent again while a primary is replaced."""

import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from copy import copy
from dataclasses import dataclass, replace
from typing import Any, NamedTuple, Protocol

import psycopg
from psycopg_pool import ConnectionPool, PoolClosed, PoolTimeout

from throughline import statements, write_statements
from throughline.attempt import Attempt, SentAttempt
from throughline.clock import NO_SPREAD, ClockSpread, ShardClock
from throughline.commit_guard import CommitGuard, Obstacle
from throughline.connection import ShardConnection
from throughline.copies import Copies, DirectWrite, Verdict, forgotten_from, may_have_had_entry, verdict
from throughline.cutoff import HeldFailures, cutoff_of, was_missed
from throughline.expected_row import respelled
from throughline.failures import FailureKind, Patience, RowLocked, is_not_served, is_wait_for_switch
from throughline.idle_column import FoundColumn, by_key
from throughline.lane import LaneClosed, LaneFull, Lanes, RowMoved, connections_for_writes
from throughline.lock_holders import lock_holders
from throughline.operation import Operation, Verb
from throughline.own_rights import Denial, OwnRights
from throughline.pipeline import Rows
from throughline.read_only import ReadOnlyWatch
from throughline.reads import Read, WaitingReads, wait_for_company
from throughline.routes import Placement, read_routes, refuse_if_restored, refuse_if_unserved
from throughline.rows import Column, Key
from throughline.schema_version import require_current_schema
from throughline.sending import Sending
from throughline.server import Server
from throughline.settings import Durability, MapSettings, Settings
from throughline.shares import Shares
from throughline.standbys import Standbys
from throughline.statements import Reply
from throughline.timings import Commits
from throughline.write_statements import DirectCopy

# How long one look for a connection takes: a pool that can't open one says so only then.
_CONNECT_PATIENCE = 0.5

# So many rows cost the primary no more than to say how far it is, and their readers one round trip less.
_FEW = 4


@dataclass(frozen=True)
class DirectOutcome:
    """What became of a direct write that did not fail.

    Attributes:
        applied: False where the condition did not hold, or where the write was called off.
        column: the row's value that stood in the way of the condition; else None.
    """

    applied: bool
    column: Column | None = None


class SentCopy(NamedTuple):
    """A copy that is on its way, with what is needed to judge its reply."""

    copy: DirectCopy
    copies: Copies
    sending: Sending
    spread: ClockSpread


class OtherShards(Protocol):
    """What a shard needs of the client's other shards to follow a row that has moved. ClientShards provides it."""

    enabled: threading.Event
    lanes: dict[str, Lanes]

    @property
    def by_name(self) -> dict[str, DirectShard]: ...

    def of(self, map: MapSettings, partition: int) -> DirectShard: ...

    def refresh(self) -> None: ...

    def last_move_of(self, shard: str) -> int: ...

    def spread_around(self, clock: ShardClock, first_sent: int) -> ClockSpread: ...


class DirectShard:
    """Its operations block, for fallback.direct-timeout at most and then one socket-timeout. Thread-safe."""

    def __init__(self, settings: Settings, shard: str, grid: OtherShards | None = None, clock: ShardClock | None = None):
        """Takes the client's other shards, and a clock that stands in for this one's until it is connected."""
        self.name = shard
        self.hosts = settings.shards[shard]
        self.is_retired = False
        self.batch_limit = settings.write_batch_limit
        self.commits = Commits()
        self.held_failures = HeldFailures()
        self._grid = grid
        self._settings = settings
        self.max_skew = round(settings.max_clock_skew * 1000)
        # The error of a statement that runs into this limit arrives before its connection is given up.
        self._time_limit_millis = round(settings.socket_timeout * 900)
        # write.on-degraded applies to shards with standbys only: elsewhere the flush is all that keeps a write.
        enforced = settings.refuse_degraded or settings.durability is not Durability.STANDBYS
        self._guard = CommitGuard(settings.durability, enforced)
        self._primary = Server(settings, shard, settings.shards[shard], "read-write", settings.socket_timeout)
        self.clock = self._primary.clock = copy(clock) if clock else ShardClock()
        self.read_only = ReadOnlyWatch(self._primary)
        self._pool = ConnectionPool(
            connection_class=ShardConnection,
            kwargs={"server": self._primary},
            configure=self._look_at,
            min_size=1,
            max_size=settings.connections,
            # The pool would pause for seconds, and longer each time; a failover is over sooner. Who needs a connection
            # asks again, and the pool tries again then.
            reconnect_timeout=0,
            name=shard,
            open=True,
        )
        writers = connections_for_writes(settings)
        self._writers = Shares(writers)
        # Slow rows must leave a connection to the batches.
        self._writers_aside = Shares(max(1, writers - 1))
        # When one was lost last: connections from before may lead to the same lost primary, and be silent for as long.
        self._answer_lost = 0.0
        self.standbys = Standbys(settings, shard)
        self._waiting: dict[str, WaitingReads] = {}
        self.rights = OwnRights(settings, shard) if settings.own_login else None

    def read_rights(self) -> None:
        """If the shard does not answer, the last rights stay in force."""
        connection = self._connection(seconds=self._settings.connect_timeout)
        if connection is None:
            return
        try:
            if self.rights:
                self.rights.read(connection)
        except psycopg.Error as failure:
            self.after(connection, failure, FailureKind.of(failure))
        finally:
            self._pool.putconn(connection)

    def read_routes(self, last: Placement | None) -> Placement | None:
        """Returns None if the shard has no routes or does not answer."""
        connection = self._connection(seconds=self._settings.connect_timeout)
        if connection is None:
            return None
        try:
            found = read_routes(connection, last)
            self._refuse_if_restored(connection, found.version if found else 0)
            if found and not connection.checked:
                self._renew(connection)
            return found
        except psycopg.Error:
            self._renew(connection)
            return None
        finally:
            self._pool.putconn(connection)

    def replace_ended_session(self) -> None:
        """An idle client learns of "shards enable" from the connection that replaces an ended one."""
        pool = self._pool.get_stats()
        if pool["pool_size"] and not pool["pool_available"] and not self._pool.closed:
            return  # Whoever uses the connections will notice, and the pool must not grow for this.
        connection = self._connection()
        if connection is not None:
            if connection.has_ended():
                self._renew(connection)
            self._pool.putconn(connection)

    def _refuse_if_restored(self, connection: ShardConnection, seen_version: int) -> None:
        if self._grid and (last_move := self._grid.last_move_of(self.name)) > seen_version:
            refuse_if_restored(connection, self.name, last_move)

    def _owner(self, map: MapSettings, operation: Operation) -> DirectShard:
        return self._grid.of(map, operation.partition) if self._grid else self

    def refresh_if_not_served(self, map: MapSettings, failure: psycopg.Error) -> bool:
        """Tells whether the failure says that a partition is not here. Users' own tables never move."""
        if not self._grid or map.shape or not is_not_served(failure):
            return False
        self._grid.refresh()
        return True

    def now(self) -> int:
        """Milliseconds since 1970 on the shard's clock, as far as this client knows it."""
        return self._primary.clock.now()

    def attempt(self, id: int, seconds: float) -> SentAttempt:
        """A try of this operation through the cache that gives up after this long."""
        now = self.now()
        return SentAttempt(Attempt(now + round(seconds * 1000), id), now)

    def last_arrival_of(self, attempt: SentAttempt) -> float:
        """Only a wrong clock gives an attempt a deadline beyond both timeouts. Either may be the longer one."""
        longest = max(self._settings.cache_timeout, self._settings.direct_timeout)
        return self.clock.moment_after(min(attempt.attempt.deadline, self.now() + round(longest * 1000)))

    def patience(self, operation: Operation) -> Patience:
        return Patience(operation, self._settings.direct_timeout)

    def write(
        self, write: DirectWrite, attempt: SentAttempt | None, sending: Sending, patience: Patience
    ) -> DirectOutcome:
        """Writes, or finds that the row has taken this operation already.

        Takes what was sent through the cache before, and may still arrive; None where nothing was. Raises RefusedError
        if nothing was written and nothing will be, UnknownOutcomeError if it may have been written. Raises RowMoved if
        the row has changed its shard: the same call, made again, then goes on there.
        """
        copies, patience.handed_over = patience.handed_over or Copies(attempt).on(self.clock), None
        while True:
            owner = self._owner(write.map, write.operation)
            if self._grid and owner.name != patience.operation.shard:
                patience.move_to(owner.name)
                patience.handed_over = copies
                raise RowMoved(self._grid.lanes[owner.name].writes)
            outcome = owner._write_here(write, copies, sending, patience)
            if outcome is not None:
                return outcome

    def _write_here(self, write: DirectWrite, copies: Copies, sending: Sending, patience: Patience) -> DirectOutcome | None:
        """Returns None if the row is on another shard by now."""
        backoff = Backoff()
        while not patience.is_over():
            if self._owner(write.map, write.operation) is not self:
                return None
            with self.connection_for_writes([patience]) as connection:
                if connection is None:
                    if self.rights and (denial := self.rights.refused_login):
                        raise patience.denied(denial, copies.may_arrive)
                    continue
                outcome = None
                if self._takes_writes(connection, write, copies, patience):
                    if not sending.begin():
                        return DirectOutcome(False)
                    outcome = self._send(connection, write, copies, sending, patience)
            if outcome is not None:
                return outcome
            backoff.pause()
        raise patience.timed_out(copies.may_arrive)

    @contextmanager
    def connection_for_writes(self, waiting: Sequence[Patience]) -> Iterator[ShardConnection | None]:
        """Yields None if no connection is to be had just now."""
        with ExitStack() as held:
            for share in [self._writers_aside, self._writers] if waiting[0].set_aside else [self._writers]:
                if not share.acquire(_CONNECT_PATIENCE):
                    yield None
                    return
                held.callback(share.release)
            connection = self._connection(*waiting)
            if connection is not None:
                held.callback(self._pool.putconn, connection)
            yield connection

    def _takes_writes(self, connection: ShardConnection, write: DirectWrite, copies: Copies, patience: Patience) -> bool:
        try:
            if self.rights and (denial := self.rights.before(connection, write.map, write.operation.verb)):
                raise patience.denied(denial, copies.may_arrive)
            seconds = self.read_only.check(connection)
        except psycopg.Error as failure:
            patience.note(failure)
            self.after(connection, failure, FailureKind.of(failure))
            return False
        if seconds is not None:
            patience.meet_read_only(seconds, copies.may_arrive)
        return seconds is None

    def waiting_reads(self, map: MapSettings) -> WaitingReads:
        # setdefault is atomic, so threads that race for a map's first read get the same queue.
        return self._waiting.get(map.name) or self._waiting.setdefault(
            map.name, WaitingReads(self._settings.read_batch_limit)
        )

    def read(self, map: MapSettings, read: Read) -> None:
        """Ends this one, which waits, and others with it; nothing where another's turn did so.

        Raises RowLocked if the table is locked: the next time they wait for it.
        """
        if read.held_up:
            self._read(map, read.held_up, awaits_lock=True)
            return
        waiting = self.waiting_reads(map)
        with waiting.queries:
            reads = waiting.next_with(read)
            stopwatch = Stopwatch()
            try:
                self._read(map, reads, awaits_lock=False)
            except RowLocked:
                read.held_up = reads
                raise
            wait_for_company(len(reads), stopwatch.seconds)

    def _read(self, map: MapSettings, reads: list[Read], awaits_lock: bool) -> None:
        try:
            self._try_to_read(map, reads, awaits_lock)
        except RowLocked:
            raise
        except BaseException as error:
            for read in reads:
                read.fail(error)

    def _try_to_read(self, map: MapSettings, batch: list[Read], awaits_lock: bool) -> None:
        stopwatch = Stopwatch()
        backoff = Backoff()
        reads = [read for read in batch if read.is_in_time() and not self._hand_over(map, read)]
        while reads:
            connection = self._connection(*(read.patience for read in reads))
            if connection is None and self.rights and _refuse(reads, self.rights.refused_login):
                return
            if connection is not None:
                try:
                    if self.rights and _refuse(reads, self.rights.before(connection, map, Verb.LOAD)):
                        return
                    # The primary's connection decides for the standbys too, whose sessions may be older than "shards enable".
                    partitions = [read.patience.operation.partition for read in reads] if connection.checked and not map.shape else []
                    columns = self._columns(connection, map, [read.key for read in reads], partitions)
                    self.read_only.check(connection)
                    marked = bool(columns) and connection.execute(f"SELECT {statements.IS_MARKED}", {"map": map.name}).fetchone() == (True,)
                    for read in reads:
                        column = columns.get(read.key)
                        if marked and column is not None:
                            read.fail(read.patience.left_to_members())
                        else:
                            read.found(column, stopwatch.seconds)
                    return
                except psycopg.Error as failure:
                    kind = FailureKind.of(failure)
                    self.after(connection, failure, kind)
                    for read in reads:
                        read.patience.note(failure)
                    if self.rights and _refuse(reads, self.rights.of_statement(map, Verb.LOAD, failure)):
                        return
                    moved = self.refresh_if_not_served(map, failure)
                    if len(reads) == 1 and not moved and (kind is FailureKind.ROW or reads[0].patience.keeps_failing(failure, kind)):
                        raise reads[0].patience.refused_by_database(failure, may_be_stored=False) from failure
                    # The table, as no read waits for a row.
                    locked = isinstance(failure, psycopg.errors.LockNotAvailable)
                    if locked and not awaits_lock:
                        raise RowLocked from None
                finally:
                    self._pool.putconn(connection)
                if len(reads) > 1 and not locked and not moved:
                    # One row may be at fault, and the others are not to share its lot.
                    for read in reads:
                        self._read(map, [read], awaits_lock)
                    return
                backoff.pause()
            reads = [read for read in reads if read.is_in_time() and not self._hand_over(map, read)]

    def _hand_over(self, map: MapSettings, read: Read) -> bool:
        """Hands the read over if its row is on another shard by now, and tells whether it has."""
        owner = self._owner(map, read.patience.operation)
        if not self._grid or owner is self:
            return False
        lane = self._grid.lanes[owner.name].reads
        moved = replace(read, patience=copy(read.patience), held_up=[])
        moved.patience.move_to(owner.name)
        try:
            owner.waiting_reads(map).add(moved, lambda: lane.run(lambda: owner.read(map, moved)))
        except (LaneFull, LaneClosed):
            # It was let in once, so it is not refused now.
            owner._read(map, [moved], awaits_lock=True)
        return True

    def _columns(
        self, primary: ShardConnection, map: MapSettings, keys: list[Key], partitions: Sequence[int] = ()
    ) -> dict[Key, FoundColumn]:
        columns = (self.standbys.read(primary, map, keys, partitions) if len(keys) > _FEW else None) or {}
        # A standby also lacks or leaves out rows whose write waits for its commit.
        others = [key for key in keys if key not in columns]
        if others:
            parameters = {**statements.read_parameters(map, others), "partitions": list(partitions)}
            columns.update(by_key(primary.execute(statements.read(map, bool(partitions)), parameters)))
        return columns

    def compact_schema(self, id: int, patience: Patience) -> tuple[str, list[str], list[str]] | None:
        """Returns the type name, field names and field kinds, or None if the shard has no such schema. Raises RefusedError."""
        backoff = Backoff()
        while not patience.is_over():
            if self.is_retired:
                return None
            connection = self._connection(patience)
            if connection is None:
                continue
            try:
                return connection.execute(statements.COMPACT_SCHEMA, {"id": id}).fetchone()
            except psycopg.Error as failure:
                patience.note(failure)
                kind = FailureKind.of(failure)
                self.after(connection, failure, kind)
                if kind is FailureKind.ROW:
                    raise patience.refused_by_database(failure, may_be_stored=False) from failure
            finally:
                self._pool.putconn(connection)
            backoff.pause()
        raise patience.timed_out(may_be_stored=False)

    def retire(self) -> None:
        """Closes a shard that has left the grid. The operations that still wait for it go on elsewhere."""
        self.is_retired = True
        self.close()

    def close(self) -> None:
        self.standbys.close()
        self._pool.close()

    def _connection(self, *waiting: Patience, seconds: float = _CONNECT_PATIENCE) -> ShardConnection | None:
        try:
            connection = self._pool.getconn(seconds)
        except PoolClosed:
            if self.is_retired:
                return None
            raise
        except PoolTimeout as failure:
            for patience in waiting:
                patience.note(self._primary.failure or failure)
            if self.rights:
                self.rights.not_connected(self._primary.failure or failure)
            return None
        # A primary that was silent during a failover may answer again on its old connections, without the later writes.
        if connection.opened > self._answer_lost and not self._primary.has_replaced(connection.timeline):
            return connection
        connection.close()
        self._pool.putconn(connection)
        return None

    def _send(
        self, connection: ShardConnection, write: DirectWrite, copies: Copies, sending: Sending, patience: Patience
    ) -> DirectOutcome | None:
        """None where it has to be sent again."""
        seal = copies.may_arrive
        asked = time.monotonic()
        deadline = copies.on(self.clock).next_deadline(self.now())
        spread = self.spread(write.map, copies)
        sent = SentCopy(DirectCopy(write, deadline, seal, forgotten_from(copies.first_sent - spread.behind)), copies, sending, spread)
        try:
            (reply,) = self.write_copies(
                connection, [sent], self._time_limit_millis, statements.LOCK_LIMIT_MILLIS, only_seal=patience.refusal is not None
            )
        except psycopg.Error as failure:
            patience.note(failure)
            kind = FailureKind.of_write(failure, connection.info.transaction_status)
            self.after(connection, failure, kind)
            if was_missed(failure):
                return None
            if kind is FailureKind.ROW:
                if self.rights and (denial := self.rights.of_statement(write.map, write.operation.verb, failure)):
                    raise patience.denied(denial, seal) from failure
                if write.map.shape and isinstance(failure, psycopg.errors.UniqueViolation) and not patience.duplicate:
                    # MERGE fails so if another session inserts the same key at that moment. The next try finds that row.
                    patience.duplicate = failure
                    return None
                if seal and patience.refusal is None:
                    # The error has undone the seal too. A seal by itself makes the outcome certain.
                    patience.refusal = failure
                    return None
                raise patience.refused_by_database(patience.refusal or failure, seal) from failure
            if kind is FailureKind.MAYBE_STORED:
                copies.lost()
            elif is_wait_for_switch(failure) or self.refresh_if_not_served(write.map, failure):
                return None
            elif isinstance(failure, psycopg.errors.LockNotAvailable):
                self._locked(connection, write, copies, patience)
            elif isinstance(failure, psycopg.errors.QueryCanceled) and (time.monotonic() - asked) * 1000 >= self._time_limit_millis:
                raise patience.too_slow(failure, seal) from failure
            elif patience.keeps_failing(failure, kind):
                raise patience.refused_by_database(failure, seal) from failure
            return None
        self._primary.clock.correct(reply.now, asked, time.monotonic())
        (found,) = self.verdicts(connection, [sent], [reply])
        outcome = self.settled(sent, reply, found, patience)
        if outcome and not outcome.applied and (again := respelled(write, reply.column)):
            return self._send(connection, again, copies, sending, patience)
        return outcome

    def spread(self, map: MapSettings, copies: Copies) -> ClockSpread:
        return self._grid.spread_around(self.clock, copies.first_sent) if self._grid and copies.may_arrive and not map.shape else NO_SPREAD

    def _locked(self, connection: ShardConnection, write: DirectWrite, copies: Copies, patience: Patience) -> None:
        """Returns while the row may still be waited for: to the end where a commit holds it that waits for the standbys, as this
        write would too."""
        if patience.others_wait and not copies.any_lost:
            patience.others_wait = False
            raise RowLocked
        if patience.is_locked_for_too_long:
            try:
                holders = lock_holders(connection, write.map, write.operation.key, patience.locked_for)
            except psycopg.Error as failure:
                patience.note(failure)
                connection.close()
                return
            if not holders.sessions and not patience.met_lock_without_holder:
                patience.met_lock_without_holder = True  # whoever had it may have let go of it just now
                return
            if not holders.is_commit:
                raise patience.locked(holders, copies.may_arrive)
            patience.note(psycopg.errors.LockNotAvailable(holders.story))

    def after(self, connection: ShardConnection, failure: psycopg.Error, kind: FailureKind) -> None:
        # A cutoff is also missed if the shard's clock has jumped. The next connection reads that clock again.
        if kind is FailureKind.MAYBE_STORED or was_missed(failure):
            self._renew(connection)
        else:
            connection.leave_if_read_only(failure)
            connection.roll_back()

    def _renew(self, connection: ShardConnection) -> None:
        """Gives up this connection, and all others that are open now."""
        connection.close()
        self._answer_lost = time.monotonic()

    def _look_at(self, connection: ShardConnection) -> None:
        """Asking on each new connection saves the first write these round trips."""
        try:
            self._refuse_if_restored(connection, 0)
            require_current_schema(connection, self.name)
            # The partitions of a single fixed shard cannot be anywhere else.
            if connection.checked or len(self._settings.shards) > 1:
                refuse_if_unserved(connection, self.name)
            self._guard = self._guard.for_role_of(connection)
        except psycopg.Error as failure:
            self._primary.failure = failure
            connection.close()
            raise
        if self._grid and connection.checked and not self._grid.enabled.is_set():
            self._grid.refresh()

    def write_copies(
        self, connection: ShardConnection, sent: Sequence[SentCopy], time_limit: int, lock_limit: int, only_seal: bool = False
    ) -> list[Reply]:
        """Sends one transaction, and returns a reply for each copy. The limits are in milliseconds. Raises psycopg.Error.

        If it only seals, the replies are those of a map that is left to the members.
        """
        copies = [each.copy for each in sent]
        first = copies[0].write
        connection.warned = False
        # A remove has no value that an interceptor could change.
        condition = "true" if only_seal else "false" if first.value is None else statements.IS_MARKED
        begin = write_statements.begin(copies, self._guard, condition, connection.checked and not first.map.shape, time_limit, lock_limit)
        writes = write_statements.rows(copies, self.max_skew)
        cutoff = cutoff_of(self.now(), self._settings.socket_timeout, sum(len(copy.write.value or "") for copy in copies))
        last_arrival = self.clock.moment_after(cutoff)
        try:
            results = connection.in_one_round_trip([*begin, *writes, *write_statements.commit(first.map, self._guard, cutoff)])
        except psycopg.Error as failure:
            if FailureKind.of_write(failure, connection.info.transaction_status) is FailureKind.MAYBE_STORED:
                for each in sent:
                    each.sending.may_arrive_until(last_arrival)
            raise
        obstacle, intercepted, marked, _ = _row(results[len(begin) - 2])
        rows = results[len(begin) + len(writes) - 1].fetchall()
        in_force, only_standbys = _row(results[-1])
        stored = sum(taken for taken, *_ in rows)
        self.commits.add(stored)
        # Without a seal, a write that its row has not taken has changed nothing.
        changed = stored > 0 or any(copy.seal for copy in copies)
        # A cancelled wait for the standbys is reported as a success with a warning.
        durable = changed and Obstacle[obstacle] is Obstacle.NONE and in_force and not connection.warned
        if durable and not only_standbys:
            durable = self._guard.reaches_a_standby(connection, self._settings.socket_timeout)
        return [
            Reply(taken, not_before, column, tuple(attempts or ()), now, Obstacle[obstacle], intercepted, durable, marked)
            for taken, not_before, column, attempts, now in rows
        ]

    def time_limit_of_batch(self, rows: int, size: int) -> int:
        """Returns milliseconds, as members allow them (TimeLimits.java). A batch that needs longer is split, so it holds up no others."""
        return min(self._time_limit_millis, round(max(250, self._settings.socket_timeout * 50) + rows / 4 + size / 10_000))

    def verdicts(self, connection: ShardConnection, sent: Sequence[SentCopy], replies: Sequence[Reply]) -> list[Verdict]:
        """If a row may have forgotten an attempt, the receipts decide. They know nothing of a direct copy whose answer was lost."""
        found: dict[int, Verdict] = {}
        doubtful: list[SentCopy] = []
        for each, reply in zip(sent, replies):
            write, deadline = each.copy.write, each.copy.deadline
            found[write.id] = verdict(write, reply, deadline, each.copies.first_sent, self.max_skew, self._guard.enforced, each.spread)
            if reply.not_before >= deadline - 1 and (reply.durable or not self._guard.enforced):
                each.sending.was_sealed()
                if found[write.id].rests_on_forgetting(reply) and not each.copies.any_lost:
                    doubtful.append(each)
        if doubtful and (taken := self._taken(connection, doubtful)) is not None:
            for id in (each.copy.write.id for each in doubtful):
                found[id] = Verdict.WRITTEN if id in taken else Verdict.NEVER_TAKEN
        return [found[each.copy.write.id] for each in sent]

    def _taken(self, connection: ShardConnection, doubtful: Sequence[SentCopy]) -> set[int] | None:
        """Returns the ids of the attempts that were accepted, or None if a shard cannot tell."""
        ids = [each.copy.write.id for each in doubtful]
        sent_at = forgotten_from(min(each.copies.first_sent for each in doubtful))
        answers = [self._receipts(connection, ids, sent_at)]
        # Receipts stay behind when a row moves.
        for name in {each.copy.write.operation.shard for each in doubtful} - {self.name}:
            former = self._grid.by_name.get(name) if self._grid else None
            if not former or not (to_former := former._connection(seconds=self._settings.connect_timeout)):
                return None
            try:
                answers.append(former._receipts(to_former, ids, sent_at + former.clock.ahead_of(self.clock)))
            finally:
                former._pool.putconn(to_former)
        return None if None in answers else {id for answer in answers for id in answer or ()}

    def _receipts(self, connection: ShardConnection, ids: list[int], sent_at: int) -> list[int] | None:
        try:
            row = connection.execute(statements.TAKEN_ATTEMPTS, {"ids": ids, "sent_at": sent_at}).fetchone()
        except psycopg.Error as failure:
            self.after(connection, failure, FailureKind.of(failure))
            return None
        return row[0] if row else None

    def settled(self, sent: SentCopy, reply: Reply, found: Verdict, patience: Patience) -> DirectOutcome | None:
        copies, deadline = sent.copies, sent.copy.deadline
        if found is Verdict.WRITTEN:
            if self._guard.enforced and not reply.durable:
                raise patience.on_one_machine()
            sent.sending.had_entry = may_have_had_entry(sent.copy.write, reply, deadline)
            return DirectOutcome(True)
        if found is Verdict.CONDITION_FAILED:
            return DirectOutcome(False, reply.column)
        if found is Verdict.FORGOTTEN:
            raise patience.forgotten()
        if found is Verdict.AHEAD and not copies.begin_anew():
            raise patience.ahead(deadline - reply.now, copies.may_arrive)
        if found is Verdict.NOT_REPLICATED:
            raise patience.not_replicated(reply.obstacle, copies.may_arrive)
        if found is Verdict.LEFT_TO_MEMBERS:
            if patience.refusal:
                raise patience.refused_by_database(patience.refusal, self._guard.enforced and not reply.durable) from patience.refusal
            raise patience.left_to_members()
        if found is Verdict.ALTERED:
            raise patience.altered()
        if found is Verdict.OVERTAKEN:
            copies.after(reply.not_before)
        if found is Verdict.NEVER_TAKEN:
            copies.none_was_taken()
        return None


def _refuse(reads: list[Read], denial: Denial | None) -> bool:
    """Returns whether there was a denial to end them with."""
    if denial:
        for read in reads:
            read.fail(read.patience.denied(denial, may_be_stored=False))
    return denial is not None


def _row(cursor: Rows) -> Any:
    row = cursor.fetchone()
    if row is None:
        raise psycopg.InternalError("the statement brought no row")
    return row


class Stopwatch:
    def __init__(self) -> None:
        self._begun = time.monotonic()

    @property
    def seconds(self) -> float:
        return time.monotonic() - self._begun


class Backoff:
    """The pause before something is sent again: 20 ms, doubling, at most half a second. A failover takes seconds."""

    def __init__(self) -> None:
        self._next = 0.02

    def pause(self) -> None:
        time.sleep(self.next())

    def next(self) -> float:
        """Returns the seconds of the pause, for a caller that does not sleep."""
        seconds, self._next = self._next, min(2 * self._next, 0.5)
        return seconds
