"""get_all_direct reads the rows, whatever the members have in memory."""

from conftest import fresh_key
from memory import within_ttl
from throughline import Reading, ServedBy


def test_many_keys_come_in_their_order_and_an_absent_one_is_none(open_resilient, kv):
    entries = {fresh_key(): str(number) for number in range(300)}
    kv.put_all(entries)
    keys = [fresh_key(), *entries]

    found = open_resilient().map("kv").get_all_direct([*keys, keys[1]])

    assert list(found.items()) == [(key, Reading(entries.get(key), ServedBy.SHARD)) for key in keys]


def test_a_later_get_does_not_go_back_to_the_value_in_memory(open_resilient, kv, key):
    kv.set(key, "in the row")
    resilient = open_resilient().map("kv")

    def read_each_way() -> tuple[str, str, str]:
        kv.put_transient(key, "in memory")
        return resilient.get_all_direct([key])[key].value, resilient.get(key).value, kv.get(key)

    assert within_ttl(read_each_way) == ("in the row", "in the row", "in memory")
