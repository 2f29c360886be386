"""The resilient map in Python under torture: does what it reads, a JSON object a line, and tells the outcome.

    python resilient_client.py throughline.yaml ORIGIN VALUES PASSWORD_FILE ADDRESS...

Keys and values are made from their texts as in KeyTexts.java and ValueTexts.java. VALUES is a constant of the latter.
The values of the map "orders" are those of OrderRows.java.
PASSWORD_FILE is named after its user, or is "-" if the grid is not secure.
"""

import functools
import json
import sys
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from hazelcast.config import IntType
from hazelcast.core import HazelcastJsonValue
from hazelcast.serialization.api import CompactSerializer

import throughline

THREADS = 16
LOCK_WAIT_SECONDS = 1
NUMBERS_PER_SCHEMA = 50
SCHEMAS = 64


class Compact:
    def __init__(self, text):
        self.text = text

    def __eq__(self, other):
        return type(self) is type(other) and self.text == other.text

    def __hash__(self):
        return hash(self.text)


class TextSerializer(CompactSerializer):
    """Makes up a class for a Compact type whose only field is a text."""

    def __init__(self, type_name):
        self._type_name = type_name
        self._class = type(type_name, (Compact,), {})

    def read(self, reader):
        return self._class(reader.read_string("text"))

    def write(self, writer, obj):
        writer.write_string("text", obj.text)

    def get_type_name(self):
        return self._type_name

    def get_class(self):
        return self._class


KEY_SERIALIZER = TextSerializer("torture.Key")
VALUE_SERIALIZERS = [TextSerializer(f"torture.Value{number}") for number in range(SCHEMAS)]
KEY_TYPES = {"long": int, "integer": int, "uuid": uuid.UUID, "compact": KEY_SERIALIZER.get_class()}


def key_of(text):
    kind, colon, content = text.partition(":")
    return KEY_TYPES[kind](content) if colon else text


def string_or_compact(text):
    number = int(text.rpartition("-")[2])
    return text if number % 2 == 0 else VALUE_SERIALIZERS[number // NUMBERS_PER_SCHEMA % SCHEMAS].get_class()(text)


VALUES = {
    "TEXT": str,
    "JSON": lambda text: HazelcastJsonValue(json.dumps(text)),
    "BINARY": str.encode,
    "ANY_WITHOUT_JAVA": string_or_compact,
}


def order_put(text):
    return HazelcastJsonValue(f'{{"note": "{text}", "amount": {text.rpartition("-")[2]}.005, "due": "2030-01-31"}}')


def order_row(key, text):
    key_fields = '{},"day":"{}"'.format(*json.loads(key)) if isinstance(key, str) else key
    return HazelcastJsonValue(
        f'{{"id":{key_fields},"note":"{text}","amount":{text.rpartition("-")[2]}.01,"due":"2030-01-31",'
        f'"status":"new","label":"{text.upper()}"}}'
    )


def order_text(key, row):
    text = str(row.loads().get("note"))
    return text if row.to_string() == order_row(key, text).to_string() else row.to_string()


def text_of(key, value):
    if isinstance(value, HazelcastJsonValue):
        return order_text(key, value) if value.to_string().startswith("{") else value.loads()
    if isinstance(value, bytes | bytearray):
        return value.decode("latin-1")
    return value.text if isinstance(value, Compact) else value


class Calls:
    def __init__(self, maps, locks_and_counters, origin, value_of):
        self._counter = functools.cache(locks_and_counters.get_atomic_long)
        self._lock = functools.cache(locks_and_counters.get_lock)
        self._maps = maps
        self._value_of = value_of
        self._origin = origin

    def _now(self):
        # The same clock as Java's System.nanoTime.
        return time.monotonic_ns() - self._origin

    def perform(self, request):
        actions = request["actions"]
        answer = {"id": request["id"], "actions": actions, "direct": True, "error": "", "invoked": self._now()}
        try:
            direct = self._fill_in(request["map"], request["call"], actions)
            answer.update(completed=self._now(), outcome="ok", direct=direct)
        except throughline.RefusedError as refused:
            answer.update(completed=self._now(), outcome="refused", error=f"REFUSED {refused.code}: {refused.story}")
        except Exception as failed:  # whatever else is told may come after the write
            answer.update(completed=self._now(), outcome="unknown", error=f"{type(failed).__name__}: {failed}")
        return answer

    def _fill_in(self, map_name: str, call: str, actions: dict[str, dict]) -> bool:
        """Makes the call, adds what it found to the actions, and returns whether a shard served any key."""
        if call in ("ATOMIC_LONG", "FENCED_LOCK"):
            [(name, action)] = actions.items()
            self._count_or_lock(name, action)
            return False
        by_key = {key_of(text): action for text, action in actions.items()}
        if call in ("GET_ALL", "GET_ALL_DIRECT"):
            get_all = self._maps[map_name].get_all if call == "GET_ALL" else self._maps[map_name].get_all_direct
            readings = get_all(by_key)
            for key, action in by_key.items():
                action["seen"] = text_of(key, readings[key].value)
            return any(is_direct(reading.served_by) for reading in readings.values())
        if call in ("PUT_ALL", "PUT_ALL_DIRECT"):
            value_of = order_put if map_name == "ORDERS" else self._value_of
            put_all = self._maps[map_name].put_all if call == "PUT_ALL" else self._maps[map_name].put_all_direct
            entries = {key: value_of(action["value"]) for key, action in by_key.items()}
            served = put_all(entries)
            for key, action in by_key.items():
                action["servedByMember"] = not is_direct(served[key])
            return any(map(is_direct, served.values()))
        [(key, action)] = by_key.items()
        action.update(self._call(map_name, key, action))
        return action.pop("direct")

    def _count_or_lock(self, name, action):
        deed = action["do"]
        if deed == "tryLock":
            action["fence"] = self._lock(name).try_lock(LOCK_WAIT_SECONDS)
        elif deed == "unlock":
            self._lock(name).unlock()
        elif deed == "increment":
            action["result"] = self._counter(name).increment_and_get()
        else:
            action["seen"] = str(self._counter(name).get())

    def _call(self, map_name, key, action):
        kv = self._maps[map_name]
        value_of = order_put if map_name == "ORDERS" else self._value_of
        deed = action["do"]
        ttl = action.get("ttlMillis", 0) / 1000 or None
        if deed == "get":
            reading = kv.get(key)
            return {"seen": text_of(key, reading.value), "direct": is_direct(reading.served_by)}
        if deed == "put":
            return {"direct": is_direct(kv.put(key, value_of(action["value"]), ttl=ttl))}
        if deed == "remove":
            return {"direct": is_direct(kv.remove(key))}
        if deed == "replace":
            expected = action["expected"]
            if expected is None:
                decision = kv.put_if_absent(key, value_of(action["value"]), ttl=ttl)
            else:
                stored = order_row(key, expected) if map_name == "ORDERS" else value_of(expected)
                decision = kv.replace(key, stored, value_of(action["value"]))
            return {"replaced": decision.applied, "direct": is_direct(decision.served_by)}
        raise ValueError(f"the resilient map can't do {deed}")


def is_direct(served_by):
    return served_by is throughline.ServedBy.SHARD


def login(settings: Path, password_file: Path) -> dict[str, str]:
    return {
        "creds_username": password_file.stem,
        "creds_password": password_file.read_text(),
        "ssl_cafile": str(settings.parent / "tls" / "ca.pem"),
    }


def main():
    settings, origin, values, password_file, *addresses = sys.argv[1:]
    grid = throughline.connect(
        settings,
        addresses,
        cluster_connect_timeout=-1,
        default_int_type=IntType.LONG,
        compact_serializers=[KEY_SERIALIZER, *VALUE_SERIALIZERS],
        **({} if password_file == "-" else login(Path(settings), Path(password_file))),
    )
    maps = {name.upper(): grid.map(name) for name in ("kv", "timed", "orders", "carts", "masked", "plain", "hot", "hot_plain")}
    calls = Calls(maps, throughline.LocksAndCounters(grid.hazelcast), int(origin), VALUES[values])
    one_line_at_a_time = threading.Lock()

    def answer(request):
        line = json.dumps(calls.perform(request))
        with one_line_at_a_time:
            print(line, flush=True)

    print('{"ready": true}', flush=True)
    # A lock belongs to the thread that took it.
    with ThreadPoolExecutor(THREADS) as threads, ThreadPoolExecutor(1) as holder:
        for line in sys.stdin:
            request = json.loads(line)
            (holder if request["call"] == "FENCED_LOCK" else threads).submit(answer, request)
    grid.close()


if __name__ == "__main__":
    main()
