"""An application that goes on after its main thread has returned. Arguments: throughline.yaml, a member's address, a key."""

import asyncio
import atexit
import sys
import threading

import throughline

settings, member, key = sys.argv[1:]


def work() -> None:
    threading.main_thread().join()
    kv = grid.map("kv")
    kv.put(key, "a")
    print("remove", kv.remove(key).name)
    # The key is in the overlay now, so this get goes to the shard like a fallback.
    print("get", kv.get(key).served_by.name)
    print("put_if_absent", kv.put_if_absent(key, "b").applied)
    print("get_all", asyncio.run(grid.async_map("kv").get_all([key]))[key].value)


# Registered first, so that it runs after every exit handler of the client.
atexit.register(lambda: print("replace", grid.map("kv").replace(key, "b", "c").applied))
grid = throughline.connect(settings, [member])
threading.Thread(target=work).start()
