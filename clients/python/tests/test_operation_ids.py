import subprocess
import sys
from pathlib import Path

FORK = """
import os
from throughline.operation_ids import new_id
from throughline.statements import Kind

child = os.fork()
os.write(1, b"%d\\n" % new_id(Kind.PUT))
if child:
    os.waitpid(child, 0)
"""


def test_a_forked_process_does_not_repeat_the_ids_of_its_parent():
    ids = subprocess.run([sys.executable, "-c", FORK], cwd=Path(__file__).parents[1], capture_output=True, text=True, check=True).stdout.split()
    assert len(set(ids)) == 2
