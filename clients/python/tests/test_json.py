"""JSON: kept byte for byte, queried by Hazelcast in memory and by SQL on the shard."""

import asyncio

import pytest
from hazelcast.core import HazelcastJsonValue
from hazelcast.predicate import and_, equal, greater, less_or_equal, sql
from hazelcast.proxy.map import BlockingMap
from throughline import RefusedError, ResilientGrid

from conftest import fresh_key
from memory import within_ttl
from shards import Shards

DOCUMENTS = {
    "blanks": ' { "a" :\t1 ,\r\n "b": [ ] } ',
    "order and duplicates of keys": '{"b":1,"a":2,"b":3}',
    "numbers as they were written": "[1.0, 1.00, 1e2, 1E+2, -0, 12345678901234567890.123456789012345678901]",
    "escapes as they were written": r'"\u00e9\/\ud83d\ude00\t"',
    "escapes that jsonb refuses": r'{"nul":"\u0000","lone":"\ud800"}',
    "unicode": '{"ключ":"值 😀"}',
    "scalar string": '""',
    "scalar number": "5",
    "scalar null": "null",
    "empty object": "{}",
    "nested as deeply as may be": "[" * 500 + "]" * 500,
    "1 MiB": '"' + "x" * ((1 << 20) - 2) + '"',
    "a number of 5,000 digits": '{"n":' + "9" * 5000 + "}",
}


@pytest.mark.parametrize("text", DOCUMENTS.values(), ids=DOCUMENTS)
def test_a_document_comes_back_byte_for_byte(documents: BlockingMap, key: str, shards: Shards, text: str):
    document = HazelcastJsonValue(text)
    documents.set(key, document)
    shards.assert_row("documents", key, document)
    assert documents.get(key).to_string() == text
    documents.evict(key)
    assert documents.get(key).to_string() == text


def test_a_dict_is_a_document(documents: BlockingMap, key: str, shards: Shards):
    person = {"name": "Ada", "born": 1815, "tags": ["first"]}
    documents.set(key, HazelcastJsonValue(person))
    documents.evict(key)
    assert documents.get(key).loads() == person
    assert shards.value("documents", key) == HazelcastJsonValue(person).to_string()


def test_predicates_see_the_documents_that_are_in_memory(documents: BlockingMap):
    test = fresh_key()
    people = {
        fresh_key(): {"test": test, "name": name, "born": born, "at": {"city": city}}
        for name, born, city in [("Ada", 1815, "London"), ("Alan", 1912, "London"), ("Grace", 1906, "New York")]
    }
    ada = next(key for key, person in people.items() if person["name"] == "Ada")

    def names(predicate) -> list[str]:
        found = documents.values(and_(equal("test", test), predicate))
        return sorted(document.loads()["name"] for document in found)

    def store_and_query() -> list[list[str]]:
        documents.put_all({key: HazelcastJsonValue(person) for key, person in people.items()})
        in_london = equal("at.city", "London")
        found = [names(each) for each in (greater("born", 1900), less_or_equal("born", 1815), in_london, sql("name LIKE 'A%' AND born > 1900"))]
        # A query asks memory alone: what only the shard has, it doesn't find.
        documents.evict(ada)
        found.append(names(in_london))
        documents.get(ada)
        return [*found, names(in_london)]

    assert within_ttl(store_and_query) == [["Alan", "Grace"], ["Ada"], ["Ada", "Alan"], ["Alan"], ["Alan"], ["Ada", "Alan"]]


def test_the_resilient_map_takes_a_dict_or_a_list(resilient: ResilientGrid, key: str):
    documents = resilient.map("documents")
    assert documents.put_if_absent(key, {"name": "Müller", "tags": [1]})
    assert documents.get(key).value == HazelcastJsonValue({"name": "Müller", "tags": [1]})
    documents.put_all({key: []})
    assert documents.get(key) and documents.get(key).value.loads() == []
    for value, code in (({"a": float("nan")}, "VALUE_JSON_INVALID"), ([object()], "VALUE_TYPE"), ("{}", "VALUE_TYPE")):
        with pytest.raises(RefusedError, match=code):
            documents.put(key, value)


def test_an_expected_dict_equals_any_spelling_of_it(resilient: ResilientGrid, key: str):
    documents = resilient.map("documents")
    documents.put(key, HazelcastJsonValue('{"b":1,"a":"ü"}'))
    assert not documents.replace(key, HazelcastJsonValue({"b": 1, "a": "ü"}), [])
    assert not documents.replace(key, {"a": "ü", "b": True}, [])
    assert documents.replace(key, {"a": "ü", "b": 1}, {"b": 2})
    assert not documents.replace(fresh_key(), {}, [])


def test_a_task_may_change_its_dict_once_the_call_has_begun(resilient: ResilientGrid, key: str):
    async def put_and_change() -> None:
        document = {"n": 1}
        put = asyncio.ensure_future(resilient.async_map("documents").put(key, document))
        await asyncio.sleep(0)
        document["n"] = 2
        await put

    asyncio.run(put_and_change())
    assert resilient.map("documents").get(key).value.loads() == {"n": 1}
