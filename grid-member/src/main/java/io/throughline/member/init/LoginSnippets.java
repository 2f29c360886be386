package io.throughline.member.init;

import io.throughline.mapstore.config.SecurityConfig.Certificates;
import io.throughline.mapstore.config.reader.AdministratorLogin;
import io.throughline.tls.GridTls;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The source code with which a stock client logs in as the first administrator. It reads the password from its file. */
public record LoginSnippets(Certificates tls, AdministratorLogin administrator) {

    public static LoginSnippets of(SecureFolder folder) {
        return new LoginSnippets(folder.certificates().files(), folder.administrator());
    }

    /** Returns the lines that give the variable {@code config} its login. */
    public List<String> javaLogin() {
        return List.of(
                "String password = Files.readString(Path.of(" + quoted(administrator.passwordFile()) + ")).strip();",
                "// GridTls is in the jar io.throughline:grid-tls.",
                "io.throughline.tls.GridTls.login(config, Path.of(" + quoted(tls.authority()) + "), "
                        + quoted(administrator.user()) + ", password"
                        + (tls.memberName().equals(GridTls.DEFAULT_MEMBER_NAME) ? "" : ", " + quoted(tls.memberName()))
                        + ");");
    }

    /** Returns lines of arguments for HazelcastClient, whose defaults are TLS 1.2 and no check of the host. */
    public List<String> pythonArguments() {
        return List.of(
                "ssl_enabled=True, ssl_protocol=\"TLSv1_3\", ssl_check_hostname=True,",
                "ssl_cafile=" + quoted(tls.authority()) + ",",
                "creds_username=" + quoted(administrator.user()) + ",",
                "creds_password=open(" + quoted(administrator.passwordFile()) + ").read().strip(),");
    }

    public List<String> advice() {
        return List.of(
                "The administrator is " + administrator.user() + ", with the password in "
                        + administrator.passwordFile() + ".",
                "Give each application " + tls.authority() + " and a user of its own: './grid users add --help'.");
    }

    /** Returns a whole client in each language. */
    public List<String> clients(String cluster, List<String> members) {
        String addresses = members.stream().map(LoginSnippets::quoted).collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>();
        lines.add("Java     ClientConfig config = new ClientConfig().setClusterName(" + quoted(cluster) + ");");
        lines.add("         config.getNetworkConfig().addAddress(" + addresses + ");");
        javaLogin().forEach(line -> lines.add("         " + line));
        lines.add("         HazelcastInstance client = HazelcastClient.newHazelcastClient(config);");
        lines.add("");
        lines.add("Python   import hazelcast");
        lines.add("         client = hazelcast.HazelcastClient(");
        pythonArguments().forEach(line -> lines.add("             " + line));
        lines.add("             cluster_name=" + quoted(cluster) + ", cluster_members=[" + addresses + "])");
        return lines;
    }

    private static String quoted(Object text) {
        return "\"" + text.toString().replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
