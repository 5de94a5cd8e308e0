package io.arewealive.standalone.doctor;

import io.arewealive.config.Setting;
import io.arewealive.core.security.HostResolver;
import io.arewealive.core.security.OwnAddress;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.node.Node;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reports this machine's addresses, the addresses that the server uses, and where each of those settings comes from.
 */
final class AddressesCheck {

    private static final String SUBJECT = "network";
    private static final String BIND = "awa.bind";
    private static final String HOST = "awa.node.host";

    private AddressesCheck() {}

    static List<Finding> findings(DoctorContext context) {
        List<Finding> found = new ArrayList<>();
        List<String> all = OwnAddress.all();
        found.add(Finding.ok(
                SUBJECT,
                all.isEmpty()
                        ? "this machine has only a loopback address"
                        : "this machine has " + String.join(", ", all)));
        context.config().ifPresent(config -> {
            found.add(bind(config));
            found.add(host(config));
        });
        return found;
    }

    private static Finding bind(AwaConfig config) {
        String bind = config.network().bind();
        String said = "listens on " + bind + " " + origin(config, BIND);
        try {
            InetAddress address = InetAddress.getByName(bind);
            if (!address.isAnyLocalAddress()
                    && !address.isLoopbackAddress()
                    && NetworkInterface.getByInetAddress(address) == null) {
                return Finding.fail(
                        SUBJECT,
                        said + ", which is not an address of this machine",
                        "set " + BIND + " to one of its addresses; if the address has changed, also correct " + HOST
                                + " (now " + config.identity().host() + ")");
            }
            return config.network().isLoopback()
                    ? Finding.ok(SUBJECT, said + ": reachable only from this machine")
                    : Finding.ok(SUBJECT, said);
        } catch (UnknownHostException | SocketException e) {
            return Finding.fail(SUBJECT, said + ", which cannot be resolved (" + e.getMessage() + ")", "set " + BIND);
        }
    }

    private static Finding host(AwaConfig config) {
        String host = config.identity().host();
        String said = "other nodes connect to " + host + " " + origin(config, HOST);
        try {
            var resolver = new HostResolver(config.network().bind());
            List<InetAddress> addresses = resolver.resolve(host);
            String list = addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
            String whole = list.equals(host) ? said : said + ", which is " + list;
            if (addresses.stream().noneMatch(AddressesCheck::isOwn)) {
                return Finding.warn(
                        SUBJECT,
                        whole + ", which is not an address of this machine",
                        "this is expected behind a NAT router; otherwise set " + HOST);
            }
            if (config.network().isLoopback()) {
                return Finding.ok(SUBJECT, whole);
            }
            if (resolver.advertised(host, List.of()).isLoopbackAddress()) {
                return Finding.fail(
                        SUBJECT,
                        whole + ", a loopback address that other machines cannot reach",
                        "set " + BIND + " and " + HOST + " to an address of this machine");
            }
            return HostResolver.isOnlyAlias(host)
                    ? Finding.ok(
                            SUBJECT,
                            said + "; its DNS record was not checked, because the name means loopback on this machine."
                                    + " To check it, run on another server: awa doctor --peer "
                                    + Node.address(
                                            host, config.identity().port().orElse(HostPort.DEFAULT_PORT)))
                    : Finding.ok(SUBJECT, whole);
        } catch (UnknownHostException e) {
            return Finding.fail(
                    SUBJECT,
                    said + ", which cannot be resolved here",
                    "set " + HOST + " to a name that the other nodes can resolve, too");
        }
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    private static String origin(AwaConfig config, String key) {
        return config.settings().stream()
                .filter(setting -> setting.key().equals(key))
                .map(Setting::origin)
                .findFirst()
                .map(origin -> "(" + key + ", " + origin + ")")
                .orElse("(" + key + ")");
    }
}
