"""The login of a client of a secure grid, which serves the members and the shards alike."""

import re
from dataclasses import dataclass, field

from hazelcast.client import HazelcastClient

# libpq gives no SQLSTATE for a failed login. With another language in lc_messages, the shard counts as unavailable.
_REFUSED = re.compile(r'authentication failed|not permitted to log in|permission denied for|role "[^"]*" does not exist|no password supplied')
_BY_ADDRESS = re.compile(r"no pg_hba\.conf entry|pg_hba\.conf rejects")
_NEXT_HOST = re.compile(r"; (?=\S+:\d+: )")


@dataclass(frozen=True)
class Login:
    user: str
    password: str = field(repr=False)

    @staticmethod
    def given(user: str | None, password: str | None) -> Login | None:
        return None if user is None else Login(user, password or "")

    @staticmethod
    def of(client: HazelcastClient) -> Login | None:
        return Login.given(client._config.creds_username, client._config.creds_password)


def reaches_members(client: HazelcastClient) -> bool:
    return bool(client._connection_manager.active_connections)


def is_foreign_login(client: HazelcastClient) -> bool:
    """Tells whether members without Throughline's security have taken the client's login, as those of Hazelcast Enterprise do."""
    members = client.cluster_service.get_members()
    return bool(members) and all("throughline.security" not in (member.attributes or {}) for member in members)


def refusal_in(failure: Exception) -> str | None:
    """Returns the answer with which a shard has refused a login. One host's pg_hba.conf says nothing about the next primary's."""
    answers = _NEXT_HOST.split(str(failure))
    if all(_BY_ADDRESS.search(answer) for answer in answers):
        return answers[0]
    return next((answer for answer in answers if _REFUSED.search(answer)), None)
