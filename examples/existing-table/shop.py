"""Reads, changes and searches the table customers with Hazelcast's own client. Its optional argument is a member's address."""

import sys

import hazelcast
from hazelcast import predicate
from hazelcast.config import IntType
from hazelcast.core import HazelcastJsonValue
from hazelcast.errors import HazelcastError
from hazelcast.proxy.map import BlockingMap


def main() -> None:
    client = hazelcast.HazelcastClient(
        cluster_name="throughline",
        cluster_members=sys.argv[1:] or ["127.0.0.1:5701"],
        cluster_connect_timeout=30,
        default_int_type=IntType.LONG,  # The key is a bigint, and the client's default is 32 bits.
    )
    try:
        run(client.get_map("customers").blocking())
    finally:
        client.shutdown()


def run(customers: BlockingMap) -> None:
    show("get:    ", customers.get(18))

    # The other columns keep their values.
    customers.set(18, HazelcastJsonValue({"newsletter": True}))
    show("changed:", customers.get(18))

    # The column email is unique, and another customer has this address.
    try:
        customers.set(18, HazelcastJsonValue({"email": "customer17@example.com"}))
    except HazelcastError as failure:
        if "DATABASE_REFUSED" not in str(failure):
            raise
        print("refused:", str(failure).splitlines()[0])  # The member's stack trace follows that line.

    # PostgreSQL finds the row with the index of the column email.
    for found in customers.values(predicate.equal("email", "customer4711@example.com")):
        show("found:  ", found)


def show(label: str, customer: HazelcastJsonValue | None) -> None:
    print(label, "no such customer" if customer is None else customer.loads())


if __name__ == "__main__":
    main()
