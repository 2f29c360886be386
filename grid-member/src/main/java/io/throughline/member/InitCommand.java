package io.throughline.member;

import ch.qos.logback.classic.Level;
import io.throughline.admin.GridUsers;
import io.throughline.admin.ShardServers;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.internal.SubscriberNeeds;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.member.config.MemberSettings;
import io.throughline.member.init.AnyMap;
import io.throughline.member.init.ConfigFolder;
import io.throughline.member.init.DropIn;
import io.throughline.member.init.GridRoles;
import io.throughline.member.init.GridSetup;
import io.throughline.member.init.KeptFiles;
import io.throughline.member.init.LoginSnippets;
import io.throughline.member.init.MapChoice;
import io.throughline.member.init.OptionValues;
import io.throughline.member.init.PostgresUrl;
import io.throughline.member.init.Questions;
import io.throughline.member.init.SecureFolder;
import io.throughline.member.log.LogFormat;
import io.throughline.member.log.MemberLog;
import io.throughline.member.pages.HealthUrl;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code java -jar grid-member.jar init}: from PostgreSQL servers that exist to a folder that members start with. */
@Command(
        name = "init",
        description =
                "Writes the configuration of a new grid, and prepares and checks its existing" + " PostgreSQL servers.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The members can start.",
            "2:The command line is invalid, or an option is missing and there is no terminal for a prompt.",
            "69:A server cannot be reached, or needs a correction first.",
            "78:A file is invalid, or contradicts the command line."
        },
        footer = {
            "",
            "init prompts for missing options. It keeps existing files, so you can run it",
            "again after each correction. Without --apply it changes nothing on the servers.",
            "It prints their SQL to standard output, and everything else to standard error.",
            "",
            "A new grid is secure unless you give --open. It verifies servers beyond loopback,",
            "unless the URL's sslmode asks for less.",
            "",
            "The grid's schemas go into the database of the URL. A database that exists keeps",
            "its owner, its rights and its tables; one that is missing is created. With",
            "--database the grid lives in that one, and the URL's is only used to log in.",
            "The URL may begin with jdbc:, and may have the parameters sslmode,",
            "sslrootcert, channel_binding and connect_timeout. Its user is the",
            "administrator, whose password is never stored. The password is taken from",
            "--password-file, the URL or PGPASSWORD, in this order, or from a prompt.",
            "",
            "Examples:",
            "For an existing application that embeds its Hazelcast member:",
            "  grid-member init --drop-in --durability provider --apply \\",
            "      --postgres 'postgresql://admin@db.example.com/shop?sslrootcert=system'",
            "",
            "A managed PostgreSQL, with a member on each of three machines:",
            "  grid-member init --config grid --durability provider --apply \\",
            "      --postgres 'postgresql://admin@db.example.com/shop?sslrootcert=system' \\",
            "      --members 10.0.0.1:5701,10.0.0.2:5701,10.0.0.3:5701",
            "",
            "A primary and two standbys of your own:",
            "  grid-member init --config grid --apply --password-file postgres.password \\",
            "      --shard 'postgresql://a,b,c?sslmode=verify-full&sslrootcert=ca.pem' \\",
            "      --members 10.0.0.1:5701,10.0.0.2:5701,10.0.0.3:5701"
        })
final class InitCommand implements Callable<Integer> {

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "${env:THROUGHLINE_CONFIG:-config}",
            description = "The folder for hazelcast.yaml, throughline.yaml and secrets/.")
    private Path config = Path.of("config");

    @Option(
            names = {"--shard", "--postgres"},
            paramLabel = "URL|HOST:PORT,...",
            showDefaultValue = Visibility.NEVER,
            description = "A shard's primary and standbys, in any order, as a postgresql:// URL or a list of"
                    + " hosts. Repeat the option for each shard.")
    private List<String> shards = List.of();

    // A URL without its option is taken too: the complaint about an unknown argument would print its password.
    @Parameters(paramLabel = "URL", hidden = true)
    private List<String> bareUrls = List.of();

    @Option(
            names = "--durability",
            paramLabel = "KIND",
            description = "Who keeps a second copy of the data: standbys (PostgreSQL's own, the default), provider"
                    + " (a managed service) or single (nobody).")
    private @Nullable String durability;

    @Option(
            names = "--members",
            paramLabel = "ADDRESS:PORT,...",
            description =
                    "The addresses or host names on which the members will listen. With --drop-in, leave it out if your application embeds its member.")
    private @Nullable String members;

    @Option(
            names = "--database",
            paramLabel = "NAME",
            description = "The grid's database on every shard. Default: the URL's, or else throughline.")
    private @Nullable String database;

    @Option(names = "--any-map", description = AnyMap.HELP)
    private boolean anyMap;

    @Option(names = "--drop-in", description = DropIn.HELP)
    private boolean dropIn;

    @Option(
            names = "--table",
            paramLabel = "NAME",
            showDefaultValue = Visibility.NEVER,
            description = "Put a map in front of this table of yours on the first shard, such as customers or"
                    + " sales.orders. Repeat the option for further tables.")
    private List<String> tables = List.of();

    @Option(
            names = "--secure",
            description = "Require TLS and a login, also if the folder has an open grid. This is the default for a new"
                    + " grid. It makes an administrator, and the certificates unless the folder tls has your own.")
    private boolean secure;

    @Option(
            names = "--open",
            description = "Require neither TLS nor a login, so anyone who reaches a member can read and write"
                    + " everything. You need the option only once.")
    private boolean open;

    @Option(names = "--authority-key", paramLabel = "FILE", description = SecureFolder.KEY_HELP)
    private @Nullable Path authorityKey;

    @Option(
            names = "--overwrite",
            description = "Replace both configuration files. The passwords and the block security are kept.")
    private boolean overwrite;

    @Option(
            names = "--apply",
            description = "Create the roles, database and tables, and change the settings on the servers.")
    private boolean apply;

    @Option(
            names = "--user",
            paramLabel = "ROLE",
            description = "With --apply: the administrator, who needs CREATEROLE and CREATEDB. Only a superuser can"
                    + " set up standbys. Default: the URL's user, or else postgres.")
    private @Nullable String user;

    @Option(names = "--password-file", paramLabel = "FILE", description = "A file with the administrator's password.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--subscribers-ready",
            description = "Create tables and columns even if a publication takes them in, because you have run the"
                    + " printed SQL on its subscribers.")
    private boolean subscribersReady;

    @Override
    public Integer call() {
        // Standard output is for SQL.
        MemberLog.configure(LogFormat.PLAIN, "init", Map.of(Logger.ROOT_LOGGER_NAME, apply ? Level.INFO : Level.OFF));
        try {
            if (anyMap && dropIn) {
                throw new MemberStartException(ExitCode.USAGE, MapChoice.NOT_BOTH);
            }
            if (secure && open) {
                throw new MemberStartException(
                        ExitCode.USAGE, "--secure and --open contradict each other. Leave out one");
            }
            ConfigFolder folder = new ConfigFolder(config);
            boolean existed = Files.exists(folder.throughlineYaml());
            // Secure members cannot join open ones, so a grid that may be running is secured only on request.
            secure |= !existed && !open;
            if (authorityKey != null && !secure) {
                throw new MemberStartException(ExitCode.USAGE, "--authority-key needs --secure");
            }
            Durability chosen = durability == null ? null : read("--durability", durability, OptionValues::durability);
            List<PostgresUrl> urls = urls(overwrite || !Files.exists(folder.throughlineYaml()));
            boolean newPasswords = !Files.exists(config.resolve("secrets"));
            GridConfig grid = configure(folder, urls, chosen, existed);
            List<String> addresses = memberList();
            if (!prepare(grid, urls, newPasswords)) {
                return ExitCode.START_REFUSED.status();
            }
            if (grid.security() != null) {
                showLogin(addresses);
            } else {
                tell(
                        secureFolder().statesSecurity()
                                ? "The grid is open, so anyone who reaches a member can read and write everything (docs/operations/security.md)."
                                : "The grid has no block security, so its members start only on loopback. Add --secure, or --open for a grid that anyone may read and write.");
            }
            return ready(grid, addresses);
        } catch (MemberStartException e) {
            return ended(e.exitCode(), e);
        } catch (GridConfigException | IllegalArgumentException | IOException | UncheckedIOException e) {
            return ended(ExitCode.CONFIG, e);
        } catch (StartRefusedException | SQLException e) {
            return ended(ExitCode.START_REFUSED, e);
        }
    }

    private static int ended(ExitCode code, Exception why) {
        MemberCommand.complain(why instanceof IOException ? why.toString() : why.getMessage());
        return code.status();
    }

    private GridConfig configure(
            ConfigFolder folder, List<PostgresUrl> urls, @Nullable Durability chosen, boolean existed)
            throws IOException {
        try {
            writeFiles(folder, urls, chosen);
            List<String> addresses = memberList();
            agree(folder, urls, chosen, addresses);
            if (secure) {
                secureFiles(addresses, existed);
            } else if (open) {
                secureFolder().stateOpen();
            }
            return new KeptFiles(folder).config();
        } catch (IOException | RuntimeException e) {
            // The next run would keep an unfinished file, and take it for that of a grid without security.
            if (!existed && Files.deleteIfExists(folder.throughlineYaml())) {
                tell("removed " + folder.throughlineYaml() + ", because it could not be finished");
            }
            throw e;
        }
    }

    private void writeFiles(ConfigFolder folder, List<PostgresUrl> urls, @Nullable Durability chosen)
            throws IOException {
        boolean hazelcast = overwrite || !Files.exists(folder.hazelcastYaml());
        boolean throughline = overwrite || !Files.exists(folder.throughlineYaml());
        if (!hazelcast && !throughline) {
            return;
        }
        List<HostAndPort> listed = listedMembers();
        if (throughline) {
            GridRoles roles = folder.statedRoles();
            new GridSetup(config, urls).writeConfig(database, chosen, listed.size());
            folder.stateRoles(roles);
            if (dropIn) {
                if (overwrite) {
                    Files.deleteIfExists(folder.hazelcastYaml());
                }
                folder.state(MapChoice.DROP_IN, true);
            }
            for (String table : tables) {
                folder.addTable(table);
            }
            tell("wrote " + folder.throughlineYaml());
        }
        if (hazelcast) {
            String yaml = HazelcastYaml.forMembers(
                    listed.stream().map(HostAndPort::toString).toList());
            folder.writeHazelcastYaml(
                    DropIn.isSetIn(Files.readString(folder.throughlineYaml()))
                            ? HazelcastYaml.withoutMaps(yaml)
                            : yaml);
            tell("wrote " + folder.hazelcastYaml());
        }
    }

    private SecureFolder secureFolder() {
        return SecureFolder.at(config, authorityKey);
    }

    private void secureFiles(List<String> addresses, boolean existed) {
        SecureFolder folder = secureFolder();
        Mode mode = folder.mode();
        if (mode != null && mode != Mode.REQUIRE) {
            throw new GridConfigException(folder.throughlineYaml() + " has the mode " + mode.key()
                    + ", and running members would follow a change at once. Finish with './grid secure --require --config "
                    + config + "'");
        }
        folder.provideCertificates(addresses).forEach(InitCommand::tell);
        folder.providePassword();
        folder.setMode(Mode.REQUIRE);
        if (mode == null && existed) {
            tell(
                    "Added the block security. Members that are running stay unprotected, and secure members cannot join them: stop them all first. To avoid that outage, remove the block and run './grid secure --config "
                            + config + "'.");
        }
    }

    /** A member's copy of the folder may lack the administrator's password, and must not replace it. */
    private boolean setsUpUsers(GridConfig grid) {
        return grid.security() != null
                && Files.exists(secureFolder().administrator().passwordFile());
    }

    private void showLogin(List<String> addresses) {
        LoginSnippets login = LoginSnippets.of(secureFolder());
        tell("");
        login.clients(
                        HazelcastYaml.parse(new ConfigFolder(config).hazelcastYaml())
                                .getClusterName(),
                        addresses)
                .forEach(InitCommand::tell);
        tell("");
        login.advice().forEach(InitCommand::tell);
    }

    private List<HostAndPort> listedMembers() {
        if (members != null) {
            return read("--members", members, OptionValues::members);
        }
        // An application that embeds its member has a join of its own, and expects one instance to serve alone.
        return dropIn
                ? OptionValues.members("127.0.0.1:5701")
                : Questions.ask("--members", "Every member's address:port, separated by commas", OptionValues::members);
    }

    /** @param needed whether to ask if the command line names no shard */
    private List<PostgresUrl> urls(boolean needed) {
        List<PostgresUrl> read = new ArrayList<>();
        shards.forEach(shard -> read.add(read("--shard", shard, OptionValues::shard)));
        bareUrls.forEach(url -> read.add(read("an argument without an option", url, PostgresUrl::parse)));
        if (read.isEmpty() && needed) {
            read.add(Questions.ask(
                    "--shard",
                    "The URL of shard-1, or host:port of its primary and standbys, separated by commas",
                    OptionValues::shard));
            for (List<PostgresUrl> next = another(read); !next.isEmpty(); next = another(read)) {
                read.addAll(next);
            }
        }
        List<HostAndPort> all =
                read.stream().flatMap(url -> url.hosts().stream()).toList();
        all.stream()
                .filter(host -> all.indexOf(host) != all.lastIndexOf(host))
                .findFirst()
                .ifPresent(host -> {
                    throw new MemberStartException(ExitCode.USAGE, "--shard: " + host + " is named twice");
                });
        return read;
    }

    private List<PostgresUrl> another(List<PostgresUrl> before) {
        return Questions.ask(
                "--shard",
                "Those of shard-" + (before.size() + 1) + ", or nothing",
                text -> text.isEmpty() ? List.of() : List.of(OptionValues.shard(text)));
    }

    private static <T> T read(String option, String text, Function<String, T> reader) {
        try {
            return reader.apply(text);
        } catch (IllegalArgumentException e) {
            throw new MemberStartException(ExitCode.USAGE, option + ": " + e.getMessage(), e);
        }
    }

    private List<String> memberList() {
        return HazelcastYaml.load(new MemberSettings(config, "init", null, null, List.of(), "127.0.0.1", 0, null))
                .getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .getMembers();
    }

    /** Makes sure that no option contradicts a file that was kept. */
    private void agree(ConfigFolder folder, List<PostgresUrl> urls, @Nullable Durability chosen, List<String> addresses)
            throws IOException {
        KeptFiles kept = new KeptFiles(folder);
        kept.refuseOtherServers(urls, database);
        kept.refuseMissingTables(tables);
        if (members != null) {
            kept.refuseOtherMembers(read("--members", members, OptionValues::members), addresses);
        }
        if (chosen != null) {
            // The key may be added to a file that is kept, because it answers what an earlier run has asked.
            if (folder.stateDurability(chosen)) {
                tell("added durability: " + chosen.key() + " to " + folder.throughlineYaml());
            }
            kept.refuseOtherDurability(chosen);
        }
        if (folder.state(MapChoice.of(anyMap, dropIn), false)) {
            tell("set undeclared-maps: store" + (dropIn ? " and semantics: plain" : "") + " in "
                    + folder.throughlineYaml());
        }
    }

    /** @return whether members can start */
    private boolean prepare(GridConfig grid, List<PostgresUrl> typed, boolean newPasswords)
            throws IOException, SQLException {
        List<PostgresUrl> urls = typed.isEmpty()
                ? grid.shards().stream()
                        .map(shard -> PostgresUrl.of(shard.hosts()))
                        .toList()
                : typed;
        List<String> faults =
                apply ? apply(new GridSetup(config, withLogins(urls)), grid, newPasswords) : ShardServers.faults(grid);
        if (faults.isEmpty() && setsUpUsers(grid) && !secureFolder().hasAdministrator()) {
            faults = List.of("The shards lack the users' groups or the administrator "
                    + secureFolder().administrator().user() + ".");
        }
        if (faults.isEmpty()) {
            ShardServers.warnings(new KeptFiles(new ConfigFolder(config)).config())
                    .forEach(warning -> tell("Warning: " + warning));
            return true;
        }
        if (!apply && grid.migration() != null) {
            tell("For an administrator, in psql on the primary of each shard (or by --apply):");
            System.out.println(new GridSetup(config, urls).script());
            if (setsUpUsers(grid)) {
                System.out.println(GridUsers.script(grid, secureFolder().providePassword()));
            }
        }
        tell("To be corrected before a member starts; then run this again:");
        faults.forEach(fault -> tell("- " + fault));
        return false;
    }

    /** @return the faults that remain */
    private List<String> apply(GridSetup setup, GridConfig grid, boolean newPasswords)
            throws IOException, SQLException {
        GridRoles roles = setup.chooseRoles();
        // A folder with a copy of another grid's passwords is meant to share that grid's roles.
        if (!roles.equals(GridRoles.DEFAULT)
                && (newPasswords || ShardServers.rejectsPassword(grid))
                && new ConfigFolder(config).stateRoles(roles)) {
            tell("This grid has roles of its own: " + roles.member() + " and " + roles.owner() + ".");
        }
        List<String> plan = new ArrayList<>(setup.plan());
        if (setsUpUsers(grid)) {
            plan.addAll(GridUsers.describeSetUp(new KeptFiles(new ConfigFolder(config)).config()));
        }
        List<SubscriberNeeds> subscribers = subscribersReady ? List.of() : setup.subscribers();
        for (SubscriberNeeds needs : subscribers) {
            System.out.println(needs.script());
            tell(needs.warning());
        }
        if (subscribers.stream().anyMatch(SubscriberNeeds::subscribed)) {
            plan.forEach(change -> tell("Planned: " + change));
            return List.of(
                    "Nothing was changed on the servers. Run the printed SQL on each subscriber, and add --subscribers-ready.");
        }
        tell(plan.isEmpty() ? "There is nothing to change on the servers." : "Making these changes:");
        plan.forEach(change -> tell("- " + change));
        GridSetup.Problems problems = setup.apply(subscribersReady || !subscribers.isEmpty());
        if (!problems.notPermitted().isEmpty()) {
            tell("Left for a superuser, or for the provider's console:");
            problems.notPermitted().forEach(change -> tell("- " + change));
        }
        if (problems.faults().isEmpty()
                && setsUpUsers(grid)
                && (secure || !secureFolder().hasAdministrator())) {
            setup.setUpUsers().forEach(InitCommand::tell);
        }
        return problems.faults();
    }

    private List<PostgresUrl> withLogins(List<PostgresUrl> urls) {
        Map<String, Secret> asked = new HashMap<>();
        List<PostgresUrl> logins = new ArrayList<>();
        for (PostgresUrl url : urls) {
            if (user != null && url.user() != null && !user.equals(url.user())) {
                throw new MemberStartException(
                        ExitCode.USAGE, "--user says " + user + ", and the URL says " + url.user() + ". Leave out one");
            }
            PostgresUrl login = user == null ? url : url.withUser(user);
            logins.add(
                    passwordFile == null && login.password() != null
                            ? login
                            : login.withPassword(asked.computeIfAbsent(login.administrator(), this::password)));
        }
        return logins;
    }

    private Secret password(String role) {
        if (passwordFile != null) {
            return PasswordFile.read(passwordFile);
        }
        String variable = System.getenv().getOrDefault("PGPASSWORD", "");
        return new Secret(
                variable.isEmpty()
                        ? Questions.password("--password-file", "Password of " + role + " on the servers")
                        : variable);
    }

    private int ready(GridConfig grid, List<String> addresses) {
        tell("The durability is " + grid.durability().key() + ": a write is acknowledged when "
                + grid.durability().promise() + ".");
        if (dropIn && members == null && grid.members() == 1) {
            tell("The servers are ready. Give each instance of your application a copy of " + config
                    + ", and make one change:");
            tell(
                    "  Java:         call Throughline.newHazelcastInstance in place of Hazelcast's, with THROUGHLINE_CONFIG="
                            + config);
            tell("  Spring Boot:  set throughline.mode=member and throughline.file=" + grid.file());
            tell(
                    "docs/guides/embedded.md names the dependency. For members that run by themselves, add --members and --overwrite.");
            return 0;
        }
        if (grid.members() == 2) {
            tell(
                    "With members: 2, neither member serves while the other is away. Use three, or see docs/guides/embedded.md#how-many-instances.");
        }
        tell("The servers are ready. If the grid has no members yet, copy " + config
                + " to every member's machine, and start there:");
        Map<String, Integer> onHost = new HashMap<>();
        for (int number = 1; number <= addresses.size(); number++) {
            String listens = addresses.get(number - 1).replaceFirst("^\\[?(.+?)]?:(\\d+)$", "$1 --port $2");
            int before = onHost.merge(listens.replaceFirst(" .*", ""), 1, Integer::sum) - 1;
            tell("  grid-member --config " + config + " --name member-" + number + " --address " + listens
                    + (before == 0 ? "" : " --health-port " + (HealthUrl.USUAL_PORT + before)));
        }
        return 0;
    }

    private static void tell(String line) {
        System.err.println(line);
    }
}
