"""A stock client gets the cluster view from several members, so it does not depend on the one that it has connected to first."""

import subprocess
import time

import pytest
from conftest import fresh_key_where
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from hazelcast.listener import ClusterViewListenerService
from patience import PATIENCE

pytestmark = pytest.mark.gate


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def follow_restart(grid, member):
    """Tells whether the grid is whole again. Later tests then get the new process and its metrics."""
    try:
        now = GridUnderTest.of(grid.directory)
    except (subprocess.CalledProcessError, KeyError, TypeError):
        time.sleep(2)  # Each look starts a JVM.
        return False
    if now.member_pids[member] == grid.member_pids[member]:
        return False
    grid.member_pids.update(now.member_pids)
    grid.metrics_urls[:] = now.metrics_urls
    return True


def test_a_client_learns_that_its_first_member_was_replaced_while_that_one_is_frozen(grid, kv, monkeypatch):
    """The client's heartbeat never times out, and these members have no watchdog, so only the other members can tell the client."""
    asked = set()
    register = ClusterViewListenerService._try_register

    def note(service, connection):
        register(service, connection)
        asked.add((service, service._listener_added_connection))

    monkeypatch.setattr(ClusterViewListenerService, "_try_register", note)
    first = grid.members[-1]
    kv.set("first write", "assigns the partitions")
    client = HazelcastClient(cluster_name="throughline", cluster_members=[first], heartbeat_timeout=3600)
    try:
        members = client.cluster_service.get_members
        (frozen,) = (member.uuid for member in members() if f"{member.address.host}:{member.address.port}" == first)

        def owner(key):
            return client.partition_service.get_partition_owner(client.partition_service.get_partition_id(key))

        key = fresh_key_where(lambda key: owner(key) == frozen)
        its_kv = client.get_map("kv").blocking()
        its_kv.set(key, "before")
        wait_until(lambda: sum(1 for service, connection in list(asked) if connection and service._client is client) > 1)

        with grid.stalled(first):
            wait_until(lambda: owner(key) not in (frozen, None))
            assert its_kv.get(key) == "before"
        wait_until(lambda: len(members()) == len(grid.members))
        wait_until(lambda: follow_restart(grid, first))
    finally:
        client.shutdown()
