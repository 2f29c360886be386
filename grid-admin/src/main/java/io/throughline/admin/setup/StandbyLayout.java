package io.throughline.admin.setup;

import static io.throughline.admin.setup.ServerPreparation.literal;

import io.throughline.admin.setup.ReplicationState.Slot;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.shard.Quorum;
import io.throughline.mapstore.shard.Receivers.Receiver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides what the servers of one shard need so that only their standbys acknowledge commits, before and after any promotion.
 *
 * <ul>
 *   <li>Every host of the shard has a name that no other receiver of WAL has. A name or a slot that an operator chose is kept.
 *   <li>Every server has the same {@code synchronous_standby_names}, with the names of all hosts. A server never follows itself, so its
 *       own name does no harm, and the list stays right when a standby is promoted or a server is cloned.
 *   <li>Every server has a slot for each other host, because slots are not replicated and a standby can't stream without its slot. A
 *       slot that has never been used keeps no WAL, so those on the standbys cost nothing until a promotion.
 * </ul>
 *
 * <p>It does no input or output.
 */
final class StandbyLayout {

    /** In both spellings of a connection string. The last one counts. */
    private static final Pattern APPLICATION_NAME =
            Pattern.compile("(?:^|[\\s?&])application_name\\s*=\\s*(?:'([^']*)'|([^\\s&]*))");

    private final List<HostAndPort> hosts;
    private final List<ReplicationState> servers;
    private final Map<HostAndPort, String> names = new LinkedHashMap<>();
    private final Map<HostAndPort, String> slots = new LinkedHashMap<>();

    /** The names of the connected receivers that are not physical standbys. */
    private final Set<String> foreignNames;

    /** @param servers those of the hosts that answer, as a superuser sees them */
    StandbyLayout(List<HostAndPort> hosts, List<ReplicationState> servers) {
        this.hosts = hosts;
        this.servers = servers;
        this.foreignNames = servers.stream()
                .flatMap(server -> server.receivers().stream())
                .filter(receiver -> !receiver.standby())
                .map(receiver -> lowerCase(receiver.name()))
                .collect(Collectors.toSet());
        for (HostAndPort host : hosts) {
            names.put(host, StandbyNames.of(host));
            slots.put(host, StandbyNames.of(host));
        }
        for (ReplicationState server : servers) {
            String name = currentName(server);
            if (!StandbyNames.isDefault(name)
                    && !foreignNames.contains(name)
                    && isOwn(server, StandbyLayout::currentName)) {
                names.put(server.host(), name);
            }
            if (!server.slot().isEmpty() && isOwn(server, ReplicationState::slot)) {
                slots.put(server.host(), server.slot());
            }
        }
    }

    /** What it calls itself when it connects, as in PostgreSQL's walreceiver.c. Empty for a server that has never been a standby. */
    private static String currentName(ReplicationState server) {
        String conninfo = server.conninfo().value();
        if (conninfo.isEmpty()) {
            return "";
        }
        return lowerCase(APPLICATION_NAME
                .matcher(conninfo)
                .results()
                .map(name -> name.group(1) == null ? name.group(2) : name.group(1))
                .reduce((earlier, later) -> later)
                .filter(name -> !name.isEmpty())
                .orElse(server.clusterName().isEmpty() ? "walreceiver" : server.clusterName()));
    }

    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** A clone starts with the settings of the server that it was copied from. */
    private boolean isOwn(ReplicationState server, Function<ReplicationState, String> name) {
        String own = name.apply(server);
        return servers.stream().filter(other -> name.apply(other).equals(own)).count() == 1
                && hosts.stream()
                        .noneMatch(host -> !host.equals(server.host())
                                && StandbyNames.of(host).equals(own));
    }

    List<ServerChange> changes(ReplicationState server) {
        List<ServerChange> changes = new ArrayList<>();
        hosts.stream().filter(host -> !host.equals(server.host())).forEach(host -> keepSlot(server, host, changes));
        long streaming = servers.stream()
                .filter(other -> other.streams() && isStandbyOfTheShard(other))
                .count();
        if (isStandbyOfTheShard(server)) {
            String name = nameOf(server);
            // While nobody streams, the primary's list stays as it is, and a standby must not drop out of it.
            boolean needsOldName =
                    streaming == 0 && Quorum.names(primary().quorum()).contains(currentName(server));
            if (!name.equals(currentName(server)) && !needsOldName) {
                changes.add(set(
                        "primary_conninfo", named(server.conninfo().value(), name), "Name this standby " + name + "."));
            }
            String slot = Objects.requireNonNull(slots.get(server.host()));
            if (!slot.equals(server.slot())) {
                changes.add(set("primary_slot_name", slot, "Have this standby use the slot " + slot + "."));
            }
        }
        // Before a standby streams, a list would make every commit on the server wait, those of other databases too.
        if (streaming > 0 && needsQuorum(server)) {
            String replaced = server.quorum().isBlank() ? primary().quorum() : server.quorum();
            int count = Math.max(1, Quorum.size(replaced));
            long available = server.primary() ? streaming : hosts.size() - 1;
            if (count > available) {
                throw new StartRefusedException(server.host() + ": synchronous_standby_names = '" + replaced
                        + "' waits for " + count + " receivers, and the shard has only " + available
                        + " standby(s) to take their place. Every commit would hang, so nothing was changed on this"
                        + " shard. Start the missing standbys and name them among its hosts, or lower that number");
            }
            String quorum = Quorum.anyOf(names.values(), count);
            changes.add(set(
                    "synchronous_standby_names",
                    quorum,
                    "Set synchronous_standby_names to " + quorum
                            + (server.quorum().isBlank() ? "" : " instead of " + server.quorum()) + "."));
        }
        return changes;
    }

    private ReplicationState primary() {
        return servers.stream().filter(ReplicationState::primary).findFirst().orElseThrow();
    }

    private String nameOf(ReplicationState server) {
        return Objects.requireNonNull(names.get(server.host()));
    }

    /** One that streams from a server outside of the shard would not find its slot there. */
    private boolean isStandbyOfTheShard(ReplicationState server) {
        return !server.primary()
                && !server.conninfo().value().isEmpty()
                && (!server.streams()
                        || servers.stream()
                                .flatMap(other -> other.physicalStandbys().stream())
                                .map(Receiver::name)
                                .anyMatch(currentName(server)::equalsIgnoreCase));
    }

    private void keepSlot(ReplicationState server, HostAndPort other, List<ServerChange> changes) {
        String slot = Objects.requireNonNull(slots.get(other));
        String create = "SELECT pg_create_physical_replication_slot(" + literal(slot) + ")";
        if (!server.slots().containsKey(slot)) {
            changes.add(change(create, "Create the slot " + slot + " for " + other + "."));
        } else if (server.slots().get(slot) == Slot.LOST
                || servers.stream().anyMatch(owner -> owner.host().equals(other) && server.keepsInVain(slot, owner))) {
            changes.add(change(
                    "SELECT pg_drop_replication_slot(" + literal(slot) + "); " + create,
                    "Create the slot " + slot + " for " + other + " anew, because it is lost or out of date."));
        }
    }

    /** An operator's own list is kept if it names a standby of the shard and nothing that is known to be wrong. */
    private boolean needsQuorum(ReplicationState server) {
        List<String> listed = Quorum.names(server.quorum());
        if (listed.stream().anyMatch(StandbyNames::isGenerated)) {
            // A server that doesn't answer may have a name of its own in the list.
            return servers.size() == hosts.size()
                    ? !Set.copyOf(listed).equals(Set.copyOf(names.values()))
                    : !servers.stream().map(this::nameOf).allMatch(listed::contains);
        }
        return listed.stream().anyMatch(name -> name.equals("*") || foreignNames.contains(name) || isGivenUp(name))
                || servers.stream()
                        .filter(other -> !other.host().equals(server.host()))
                        .map(this::nameOf)
                        .noneMatch(listed::contains);
    }

    private boolean isGivenUp(String name) {
        return !names.containsValue(name)
                && servers.stream().anyMatch(server -> currentName(server).equals(name));
    }

    /** libpq takes the last of several values, so the rest of the string need not be understood. */
    private static String named(String conninfo, String name) {
        String separator = !conninfo.matches("(?s)postgres(ql)?://.*") ? " " : conninfo.contains("?") ? "&" : "?";
        return conninfo + separator + "application_name=" + name;
    }

    private static ServerChange set(String setting, String value, String sentence) {
        return change("ALTER SYSTEM SET " + setting + " = " + literal(value), sentence);
    }

    private static ServerChange change(String statement, String sentence) {
        return new ServerChange(statement, sentence, true, true);
    }
}
