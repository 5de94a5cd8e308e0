package io.arewealive.core.security;

import io.arewealive.core.security.InitException.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs {@code awa init} from this JAR file alone: {@code java -jar awa-core.jar [--dir D] [--from D]}. This entry point
 * is for services that embed AWA and do not have the launcher.
 */
public final class InitMain {

    private InitMain() {}

    /** Creates the files, prints a report, and exits with the exit code of {@code awa init}. */
    public static void main(String[] arguments) {
        try {
            List<String> report = run(arguments);
            report.forEach(System.out::println);
            if (System.out.checkError()) {
                // Writing to stdout has failed, so print the report to stderr. The user cannot get the report by
                // repeating the command: --renew would advance the key rotation, and --name would be refused.
                report.forEach(System.err::println);
                throw new InitException(
                        Reason.REFUSED,
                        "stdout could not be written completely, so the output is shown above; the command itself"
                                + " has succeeded, do not repeat it because of this error");
            }
        } catch (InitException e) {
            System.err.println("awa init: " + e.getMessage());
            System.exit(e.exitCode());
        }
    }

    private static List<String> run(String... arguments) {
        if (!Arrays.asList(arguments).contains("--help")) {
            InitRequest request = InitRequest.parse(arguments);
            boolean isNew = request.from().isEmpty() && !Init.hasCluster(request.directory());
            List<String> report = new ArrayList<>(Init.run(request));
            if (isNew) {
                report.add("copy cluster.* to the other hosts over a secure connection (scp -p)");
            }
            return report;
        }
        List<String> help = new ArrayList<>(InitRequest.USAGE);
        help.add(0, "Creates node.properties for this node and, once for the cluster, cluster.*");
        return help;
    }
}
