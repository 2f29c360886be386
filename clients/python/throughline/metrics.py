"""A client's counts for Prometheus, by the names that a Java client's have there. Needs the package prometheus_client."""

from collections.abc import Iterable

from prometheus_client.core import (
    CounterMetricFamily,
    GaugeMetricFamily,
    Metric,
    SummaryMetricFamily,
)
from prometheus_client.registry import Collector

from throughline.fallbacks import Fallbacks


class ClientMetrics(Collector):
    """Reads them when somebody asks."""

    def __init__(self, fallbacks: Fallbacks):
        self._fallbacks = fallbacks

    def collect(self) -> Iterable[Metric]:
        operations = SummaryMetricFamily(
            "throughline_client_operation_seconds",
            "operations of the resilient map",
            labels=["operation", "served", "outcome"],
        )
        for labels, (count, seconds) in self._fallbacks.timings.all().items():
            operations.add_metric(labels, count, seconds)
        yield operations
        yield GaugeMetricFamily(
            "throughline_client_breakers_open",
            "members known to be slow, for each shard, for reads and writes",
            self._fallbacks.breakers.open,
        )
        yield GaugeMetricFamily(
            "throughline_client_overlay_keys",
            "keys that are read from their shards",
            sum(overlay.keys_in_force for overlay in self._fallbacks.overlays),
        )
        yield CounterMetricFamily(
            "throughline_client_timeouts",
            "calls that their member has not answered in time",
            self._fallbacks.timeouts.passed,
        )
        waiting = GaugeMetricFamily(
            "throughline_client_direct_waiting",
            "direct reads and writes that wait for the shard",
            labels=["shard"],
        )
        batch_rows = SummaryMetricFamily(
            "throughline_client_direct_batch_rows", "direct writes that each commit has stored", labels=["shard"]
        )
        loads = CounterMetricFamily(
            "throughline_client_standby_loads", "keys that standbys have looked up", labels=["shard"]
        )
        refusals = CounterMetricFamily(
            "throughline_client_standby_refusals",
            "queries that a standby left to the primary, as it had not replayed enough",
            labels=["shard"],
        )
        for shard, direct in self._fallbacks.shards.items():
            lanes, standbys = self._fallbacks.lanes[shard], direct.standbys
            waiting.add_metric([shard], lanes.reads.waiting + lanes.writes.waiting + lanes.aside.waiting)
            batch_rows.add_metric([shard], *direct.commits.total)
            loads.add_metric([shard], standbys.keys_read)
            refusals.add_metric([shard], standbys.refusals)
        yield from (waiting, batch_rows, loads, refusals)
