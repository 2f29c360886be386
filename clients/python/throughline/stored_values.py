"""Converts a column that was read from a shard into the application's value, without the help of a member."""

from collections.abc import Callable, Collection
from typing import Any

from hazelcast.serialization.compact import SchemaNotFoundError

from throughline.conversions import Conversions
from throughline.errors import RefusedError
from throughline.failures import Patience
from throughline.operation import Operation
from throughline.rows import Column, InvalidRow
from throughline.running import Running
from throughline.serialization import Serialization
from throughline.shard import DirectShard

_WAYS_OUT = {
    "ROW_DAMAGED": "Put the key again, remove it, or restore its row from a backup.",
    "SCHEMA_MISSING": "Restore throughline.compact_schema from a backup, or write a value of the same class to register it again.",
    "VALUE_TYPE": "Give this client the class or the serializer that the value was written with.",
}


def unreadable(operation: Operation, fault: InvalidRow) -> RefusedError:
    refusal = operation.refused(fault.code, fault.fault, _WAYS_OUT[fault.code])
    refusal.__cause__ = fault.__cause__
    return refusal


class StoredValues:
    """Thread-safe."""

    def __init__(self, conversions: Conversions, serialization: Serialization, shards: Callable[[], Collection[DirectShard]]):
        self._conversions = conversions
        self._serialization = serialization
        self._shards = shards

    def convert(self, running: Running[Any], column: Column | None, then: Callable[[Any], None]) -> None:
        """Passes the value on, or fails the operation. It reads a Compact schema that the client lacks from the shards."""
        try:
            value = self._conversions.from_column(column)
        except InvalidRow as fault:
            running.fail(unreadable(running.route.operation, fault))
        except SchemaNotFoundError as unknown:
            schema_id = unknown.schema_id
            running.on_lane(False, lambda patience: self._learn(running, schema_id, patience, column, then))
        else:
            then(value)

    def _learn(
        self, running: Running[Any], schema_id: int, patience: Patience, column: Column | None, then: Callable[[Any], None]
    ) -> None:
        # A registration is confirmed as soon as one shard has the schema, so the row's own shard may still lack it.
        for shard in sorted(self._shards(), key=lambda shard: shard is not running.route.shard):
            row = shard.compact_schema(schema_id, patience)
            # A row whose content has another id is damaged.
            if row is not None and self._serialization.learn(*row) == schema_id:
                self.convert(running, column, then)
                return
        fault = f"the value needs the Compact schema {schema_id}, which no shard has"
        raise unreadable(running.route.operation, InvalidRow("SCHEMA_MISSING", fault))
