"""Changes a customer with psql, and shows how soon the grid returns the new row. Its optional argument is a member's address."""

import os
import subprocess
import sys
import time

import hazelcast
from hazelcast.config import IntType
from hazelcast.proxy.map import BlockingMap


def main() -> None:
    client = hazelcast.HazelcastClient(
        cluster_name="throughline",
        cluster_members=sys.argv[1:] or ["127.0.0.1:5701"],
        cluster_connect_timeout=30,
        default_int_type=IntType.LONG,
    )
    try:
        run(client.get_map("customers").blocking())
    finally:
        client.shutdown()


def run(customers: BlockingMap) -> None:
    before = name_in(customers)
    print("in memory:", before)

    update = "UPDATE customers SET name = name || '!' WHERE id = 19"
    subprocess.run(["psql", os.environ["SERVER"] + "/shop", "-qc", update], check=True)
    committed = time.monotonic()

    while (now := name_in(customers)) == before:
        time.sleep(0.001)
    print(f"after {(time.monotonic() - committed) * 1000:.0f} ms:", now)


def name_in(customers: BlockingMap) -> str:
    customer = customers.get(19)
    return "no such customer" if customer is None else str(customer.loads()["name"])


if __name__ == "__main__":
    main()
