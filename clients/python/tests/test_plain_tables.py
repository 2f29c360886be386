"""The rows that the resilient map writes for a map with semantics: plain."""

import random

import pytest
import throughline
from conftest import PATIENT, Open
from hazelcast import HazelcastClient
from throughline import Decision, ServedBy

pytestmark = pytest.mark.gate

NOISE = "".join(map(chr, random.Random(1).choices(range(33, 127), k=64 << 10)))


@pytest.mark.parametrize("prefix", ["", NOISE], ids=["short keys", "long keys"])
def test_members_and_fallbacks_share_their_rows(open_resilient: Open, client: HazelcastClient, key: str, prefix: str):
    results = open_resilient(fallback=PATIENT).map(f"results-{key}")
    assert results.put(prefix + "member", "1") is ServedBy.CACHE
    assert results.put(prefix + "removed", "1") is ServedBy.CACHE
    alone = open_resilient()
    results = alone.map(f"results-{key}")
    alone.hazelcast.shutdown()

    assert results.get(prefix + "member").value == "1"
    assert results.replace(prefix + "member", "1", "2").applied
    assert results.put(prefix + "shard", "3", ttl=3600) is ServedBy.SHARD
    assert results.put_if_absent(prefix + "shard", "4") == Decision(False, "3")
    results.remove(prefix + "removed")

    assert dict(client.get_map(f"results-{key}").blocking().entry_set()) == {prefix + "member": "2", prefix + "shard": "3"}


@pytest.mark.parametrize(("name", "said"), [("results-1", "at most 66560"), ("objects", "at most 2048.*semantics: plain")])
def test_a_key_that_is_too_long_is_refused_in_a_short_message(resilient: throughline.ResilientGrid, name: str, said: str):
    with pytest.raises(throughline.RefusedError, match=said) as refusal:
        resilient.map(name).put(2 * NOISE, "v")
    assert len(str(refusal.value)) < 500


@pytest.mark.parametrize(("name", "schema", "semantics"), [("results-*", "results", "cache"), ("objects", "objects", "plain")])
def test_a_file_that_disagrees_with_the_table_is_refused(open_resilient: Open, name: str, schema: str, semantics: str):
    with pytest.raises(throughline.SettingsError, match=f"has semantics: {semantics}, .* same semantics as the members"):
        open_resilient(maps={name: {"key-format": "any", "value-format": "any", "schema": schema, "semantics": semantics}})
