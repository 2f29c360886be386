"""Keeps customers as dicts in a Hazelcast map. It is an ordinary Hazelcast program, and runs against any cluster.

    pip install hazelcast-python-client
    python examples/python-dicts/customers.py order 1 Ada tea
    python examples/python-dicts/customers.py show 1
"""

import argparse

import hazelcast


def main() -> None:
    parser = argparse.ArgumentParser(description="Keeps customers and their orders in a Hazelcast map.")
    parser.add_argument("--cluster", default="throughline", help="the cluster's name")
    parser.add_argument("--member", default="127.0.0.1:5701", help="host:port of a member")
    commands = parser.add_subparsers(dest="command", required=True)
    order = commands.add_parser("order", help="add an item to a customer's orders")
    order.add_argument("id", type=int)
    order.add_argument("name")
    order.add_argument("item")
    commands.add_parser("show", help="print a customer").add_argument("id", type=int)
    options = parser.parse_args()

    client = hazelcast.HazelcastClient(
        cluster_name=options.cluster, cluster_members=[options.member], cluster_connect_timeout=30
    )
    try:
        customers = client.get_map("customers").blocking()
        if options.command == "order":
            add_order(customers, options.id, options.name, options.item)
        print(customers.get(options.id))
    finally:
        client.shutdown()


def add_order(customers, id: int, name: str, item: str) -> None:
    customers.lock(id)
    try:
        customer = customers.get(id) or {"name": name, "orders": []}
        customer["orders"].append(item)
        customers.set(id, customer)
    finally:
        customers.unlock(id)


if __name__ == "__main__":
    main()
