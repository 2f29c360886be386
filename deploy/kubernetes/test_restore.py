"""The decisions of the script restore. A script stands in for kubectl, because CloudNativePG needs a container engine."""

import os
import shutil
import subprocess
import time
from pathlib import Path
from typing import Any

import pytest
import yaml

HERE = Path(__file__).resolve().parent
EARLIER_RESTORE = "shard-1.20200201000000"
COMMIT = "2020-01-31 14:04:59.5+00"
KUBECTL = r"""#!/usr/bin/env bash
echo "$*" >> calls
case "$*" in
  *" get deployments "*) echo "registry.invalid:5000/cloudnative-pg$OPERATOR" ;;
  *firstRecoverabilityPoint*)
    for folder in $BACKED_UP; do
      [[ $* != *".${folder/./\\.}.first"* ]] || echo 2020-01-01T00:00:00Z
    done ;;
  *serverRecoveryWindow*) echo "$BACKED_UP" ;;
  *.spec.plugins*) echo "$ARCHIVES_INTO" ;;
  *.spec.replicas*) cat replicas ;;
  *"--replicas 0") echo 0 > replicas ;;
  *" apply -k .") echo 3 > replicas ;;
  *"cluster=$FAILS,"*.status.phase*) echo Failed ;;
  *.status.phase*) echo "$RECOVERY" ;;
  *pg_current_xact_id*) [ -n "$REACHES_END" ] ;;
  *pg_switch_wal*) echo 000000030000000000000007 ;;
  *pg_ls_archive_statusdir*) echo 0 ;;
  *pg_read_file*) echo "$REACHES_END" ;;
  *pg_current_wal_lsn*) echo 0/7000100 ;;
  *--dry-run*) sed -n 's/.*serverName, value: "\(.*\)"}/serverName: \1/p' backups/kustomization.yaml; echo "$ROLES" ;;
  *deployment/admin*) echo "$ADMIN" ;;
  *" logs "*) echo "$LOG" ;;
esac
"""


class LostShards:
    """A copy of the script and its files, in front of shards that do not answer."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        shutil.copy(HERE / "restore", folder)
        shutil.copytree(HERE / "backups", folder / "backups")
        (folder / "kubectl").write_text(KUBECTL)
        (folder / "kubectl").chmod(0o700)
        (folder / "replicas").write_text("3")

    def restore(self, moment: str, *other_shards: str, first: str = "shard-1", answers: int = 3, **cluster: str) -> subprocess.CompletedProcess[str]:
        environment = {
            "PATH": f"{self.folder}:{os.environ['PATH']}",
            "SHARD_IS_LOST": "true",
            "OPERATOR": ":1.29.2",
            "BACKED_UP": "shard-1 shard-2",
            "RECOVERY": "Succeeded",
            "LOG": f'{{"record":{{"message":"last completed transaction was at log time {COMMIT}"}}}}',
        } | cluster
        time.sleep(1 - time.time() % 1 if self.patches("Cluster") else 0)  # A folder's name has the second of its restore.
        command = ["./restore", ".", moment, first, *other_shards]
        return subprocess.run(command, cwd=self.folder, env=environment, input="yes\n" * answers, capture_output=True, text=True, check=False)

    def patches(self, kind: str) -> list[str]:
        patches = yaml.safe_load((self.folder / "backups" / "kustomization.yaml").read_text())["patches"]
        return [patch["patch"] for patch in patches if patch["target"]["kind"] == kind and "patch" in patch]

    def calls(self) -> str:
        return (self.folder / "calls").read_text()

    def patched(self, path: str) -> Any:
        patch = self.patches("Cluster")[-1]
        return next(step["value"] for step in yaml.safe_load(patch) if step["path"] == path)

    def source(self) -> str:
        return self.patched("/spec/externalClusters")[0]["plugin"]["parameters"]["serverName"]

    def members_were_stopped(self) -> bool:
        return "--replicas 0\n" in self.calls()

    def members_were_started(self) -> bool:
        return "apply -k .\n" in self.calls()


@pytest.fixture
def shards(tmp_path: Path) -> LostShards:
    return LostShards(tmp_path)


def test_latest_replays_the_whole_archive_and_prints_each_last_commit(shards: LostShards) -> None:
    run = shards.restore("latest", "shard-2")

    assert run.returncode == 0, run.stderr
    assert "recoveryTarget" not in shards.patched("/spec/bootstrap")["recovery"]
    assert all(f"{shard} has replayed: {COMMIT}." in run.stdout for shard in ("shard-1", "shard-2"))
    assert shards.members_were_started()


def test_the_end_of_a_lost_shards_archive_starts_no_member_until_the_operator_accepts_it(shards: LostShards) -> None:
    run = shards.restore("latest", answers=1, LOG="")

    assert run.returncode == 1
    assert "has replayed: unknown" in run.stdout
    assert not shards.members_were_started()


def test_a_recovery_that_ends_before_the_former_primary_did_starts_no_member(shards: LostShards) -> None:
    assert "the archive of shard-1 has a gap" in shards.restore("latest", REACHES_END="f").stderr
    assert not shards.members_were_started()

    refused = shards.patched("/spec/plugins/0/parameters/serverName")
    assert shards.restore("latest", answers=1, REACHES_END="t", BACKED_UP=f"shard-1 {refused}", ARCHIVES_INTO=refused).returncode == 1
    assert shards.source() == "shard-1"


@pytest.mark.parametrize(("moment", "went_back"), [("latest", "off"), ("2020-01-31T14:05:00Z", "on")])
def test_counters_wait_only_if_writes_were_undone(shards: LostShards, moment: str, went_back: str) -> None:
    assert shards.restore(moment, answers=1, REACHES_END="t").returncode == 0
    assert f"SET throughline.went_back = {went_back}; " in shards.calls()


@pytest.mark.parametrize(("admin", "roles", "folder"), [("admin", "", "kubernetes"), ("", "user_manager", "kubernetes-open")])
def test_a_restore_neither_opens_a_grid_nor_secures_one(shards: LostShards, admin: str, roles: str, folder: str) -> None:
    assert f"Name deploy/{folder}." in shards.restore("latest", ADMIN=admin, ROLES=roles).stderr
    assert not shards.members_were_stopped()


def test_the_preparation_is_that_of_grid_restore() -> None:
    assert (HERE / "backups" / "restored.sql").read_text() == (HERE.parents[1] / "docker" / "pgbackrest" / "restored.sql").read_text()


def test_a_second_run_finishes_the_shards_of_the_first(shards: LostShards) -> None:
    assert shards.restore("2020-01-31T14:05:00Z", "shard-2", FAILS="shard-2").returncode == 1
    folder = shards.patched("/spec/plugins/0/parameters/serverName").replace("shard-2", "shard-1")
    assert yaml.safe_load(shards.patches("StatefulSet")[0]) == [{"op": "replace", "path": "/spec/replicas", "value": 0}]

    assert "Name that shard too" in shards.restore("latest", first="shard-2").stderr
    assert shards.restore("latest", first="shard-2", ARCHIVES_INTO=folder).returncode == 0

    assert shards.patches("StatefulSet") == []
    assert shards.calls().count("create -f -") == 2
    assert f"{folder} has no backup" in shards.restore("latest").stderr


def test_a_folder_that_members_have_used_counts_although_it_is_marked_as_unfinished(shards: LostShards) -> None:
    assert shards.restore("2020-01-31T14:05:00Z", RECOVERY="Failed").returncode == 1
    (shards.folder / "replicas").write_text("3")

    assert "has no backup" in shards.restore("latest").stderr


def test_a_failed_recovery_ends_the_wait_and_can_be_repeated_with_latest(shards: LostShards) -> None:
    failed = shards.restore("2020-01-31T14:05:00Z", RECOVERY="Failed Running")

    assert failed.returncode == 1
    assert 'ask for "latest"' in failed.stderr
    assert shards.patched("/spec/bootstrap")["recovery"]["recoveryTarget"] == {"targetTime": "2020-01-31T14:05:00Z"}
    assert not shards.members_were_started()

    assert shards.restore("latest").returncode == 0
    assert shards.source() == "shard-1"


@pytest.mark.parametrize(
    ("moment", "folder"),
    [("2020-01-31T14:05:00Z", "shard-1"), ("2020-02-02T00:00:00Z", EARLIER_RESTORE), ("latest", EARLIER_RESTORE)],
)
def test_a_moment_comes_from_its_own_folder_although_the_file_lacks_a_restore(shards: LostShards, moment: str, folder: str) -> None:
    assert shards.restore(moment, BACKED_UP=f"shard-1 {EARLIER_RESTORE} eu-shard-1.20200201120000").returncode == 0
    assert shards.source() == folder


def test_latest_does_not_bring_back_the_rows_that_a_restore_has_undone(shards: LostShards) -> None:
    assert shards.restore("2020-01-31T14:05:00Z").returncode == 0

    assert "has no backup" in shards.restore("latest").stderr


def test_latest_does_not_skip_a_folder_that_only_the_cluster_names(shards: LostShards) -> None:
    assert f"{EARLIER_RESTORE} has no backup" in shards.restore("latest", ARCHIVES_INTO=EARLIER_RESTORE).stderr
    assert not shards.members_were_stopped()


@pytest.mark.parametrize("version", ["1.27.9", "1.28.3", "1.29.1"])
def test_an_operator_that_can_drop_commits_is_refused(shards: LostShards, version: str) -> None:
    assert "Upgrade it first" in shards.restore("latest", OPERATOR=f":{version}").stderr
    assert not shards.members_were_stopped()


@pytest.mark.parametrize("version", ["1.28.4", "1.29.10-ubi9", "1.30.0@sha256:12ab"])
def test_a_mended_operator_is_accepted(shards: LostShards, version: str) -> None:
    run = shards.restore("latest", OPERATOR=f":{version}")

    assert (run.returncode, run.stderr) == (0, "")


def test_an_operator_of_unknown_version_causes_a_warning(shards: LostShards) -> None:
    assert "check it yourself" in shards.restore("latest", OPERATOR="@sha256:12ab").stderr
