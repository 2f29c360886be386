"""How the other hosts of a shard unmask a former primary."""

import threading
import time

import psycopg
import pytest
from grid_under_test import GridUnderTest
from patience import PATIENCE
from throughline.connection import ShardConnection
from throughline.server import Server
from throughline.settings import Host, Settings
from throughline.shard import DirectShard
from throughline.survey import History, Survey

pytestmark = pytest.mark.gate

PRIMARY, SECOND = Host("primary", 5432), Host("second", 5432)


@pytest.mark.parametrize(
    ("has_standby", "other", "undone", "replaced"),
    [
        pytest.param(False, History(1, 3, True, 0), 0, True, id="a failover"),
        pytest.param(True, History(1, 3, True, 0), 0, True, id="a failover of which a sender has not heard"),
        pytest.param(False, History(1, 3, False, 0), 0, True, id="a promotion of the only standby"),
        pytest.param(True, History(1, 3, False, 0), 0, False, id="a standby that was promoted by mistake"),
        pytest.param(False, History(1, 3, False, 0), 3, False, id="a restore in place that this process saw"),
        pytest.param(False, History(9, 3, True, 0), 0, False, id="a host of another cluster"),
        pytest.param(False, History(1, 2, True, 0), 2, True, id="a second promotion to the same timeline"),
        pytest.param(False, History(1, 2, True, 0, standby=True), 0, False, id="a standby on the same timeline"),
        pytest.param(True, History(1, 2, True, 0), 0, False, id="the same primary under another name"),
    ],
)
def test_a_primary_is_a_former_one_only_after_a_failover(has_standby: bool, other: History, undone: int, replaced: bool):
    assert (History(1, 2, has_standby, 0).successor_among({SECOND: other}, undone) == SECOND) is replaced


def test_a_silent_host_is_asked_once_and_its_late_answer_counts():
    speaks, asked = threading.Event(), []

    def read(host: Host) -> History:
        asked.append(host)
        speaks.wait(PATIENCE)
        return History(1, 3, True, 0)

    survey, own = Survey([PRIMARY, SECOND]), History(1, 2, False, 0)
    assert [survey.beside(PRIMARY, own, None, read) for _ in range(3)] == [{}] * 3
    assert asked == [SECOND]
    speaks.set()
    while not survey.beside(PRIMARY, own, None, read):
        time.sleep(0.01)


def test_a_new_client_refuses_a_primary_whose_standbys_are_on_a_later_timeline(grid: GridUnderTest, monkeypatch: pytest.MonkeyPatch):
    settings = Settings.read(grid.settings_file)
    told = ShardConnection._history

    def one_ahead_on_standbys(connection: ShardConnection) -> History:
        history = told(connection)
        assert history is not None and history.replicates
        return history._replace(timeline=history.timeline + 1, follows=history.follows + 1) if history.follows else history

    monkeypatch.setattr(ShardConnection, "_history", one_ahead_on_standbys)
    with pytest.raises(psycopg.OperationalError, match=f"{grid.primary_addresses['shard-1']}: is a former primary"):
        ShardConnection.connect(server=Server(settings, "shard-1", settings.shards["shard-1"], "read-write", 5))


def test_a_pool_leaves_its_connections_once_a_later_timeline_is_known(grid: GridUnderTest):
    shard = DirectShard(Settings.read(grid.settings_file), "shard-1")
    try:
        connection = shard._connection(seconds=PATIENCE)
        shard._pool.putconn(connection)
        shard._primary.check_timeline(("promoted", 5432), lambda: 1000)

        # The pool may have opened further connections for the first caller, and lends the one that has waited longest.
        for _ in range(shard._pool.max_size):
            assert connection.closed or shard._connection() is None
        assert connection.closed
    finally:
        shard.close()
