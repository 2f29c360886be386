"""The TLS of a client that logs in to the members."""

import socket
import ssl
from collections.abc import Sequence
from typing import Any

from hazelcast.core import AddressHelper

from throughline.errors import SettingsError

_DEFAULT_PORT = 5701
_SECONDS = 2


def with_tls(options: dict[str, Any], members: Sequence[str]) -> dict[str, Any]:
    """Returns a HazelcastClient's options with TLS on, unless they switch it off. Raises SettingsError.

    By default, that client sends a password without TLS. With TLS it trusts any certificate of any public authority.
    """
    if not options.get("ssl_enabled", True):
        return options
    authority, checks_host = options.get("ssl_cafile"), bool(options.get("ssl_check_hostname"))
    if not authority and not checks_host:
        raise SettingsError("a login needs ssl_cafile, the certificate of the grid's authority, which is config/tls/ca.pem by default")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = checks_host
    try:
        if authority:
            context.load_verify_locations(authority)
        else:
            context.load_default_certs()
    except OSError as error:
        raise SettingsError(f"ssl_cafile {authority} cannot be used: {error}. Name the certificate of the grid's authority.") from error
    _refuse_untrusted(context, members)
    return {**options, "ssl_enabled": True}


def _refuse_untrusted(context: ssl.SSLContext, members: Sequence[str]) -> None:
    """Hazelcast's client would try a member with a wrong certificate for ever, and by default in silence."""
    faults = []
    for member in members:
        address = AddressHelper.address_from_str(member, _DEFAULT_PORT)  # type: ignore[no-untyped-call]
        try:
            with socket.create_connection((address.host, address.port), _SECONDS) as plain:
                context.wrap_socket(plain, server_hostname=address.host).close()
            return
        except ssl.SSLCertVerificationError as error:
            faults.append(f"{member}: {error.verify_message}")
        except OSError:
            continue  # A member that is down is waited for.
    if faults:
        raise SettingsError(f"no member's certificate is trusted ({'; '.join(faults)}). Check ssl_cafile and the members' addresses.")
