package io.arewealive.core.senders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.security.ClientTls;
import io.arewealive.core.security.InitException;
import io.arewealive.internal.show.FailureText;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** The connection settings of a webhook: its URL, credentials, trusted certificates and proxy. */
public final class WebhookAccess {

    private final URI url;
    private final List<String> secrets = new ArrayList<>();
    private Optional<String> authorization = Optional.empty();
    private Optional<SSLSocketFactory> tls = Optional.empty();
    private Optional<Proxy> proxy = Optional.empty();

    /**
     * Reads only the setting {@code url}, which may contain a login.
     *
     * @throws IllegalArgumentException if it is missing or invalid
     */
    WebhookAccess(PartSettings settings) {
        url = URI.create(settings.require("url"));
        if (!url.getScheme().matches("https?")) {
            throw new IllegalArgumentException("its url must begin with http:// or https://");
        }
        // Treat the longer parts of the path and the query as secrets, because services put their tokens there.
        String path = url.getRawPath() + "/" + url.getPath() + "?" + Objects.toString(url.getRawQuery(), "") + "&"
                + Objects.toString(url.getQuery(), "");
        Stream.of(path.split("[/?&=]", -1)).filter(part -> part.length() >= 6).forEach(secrets::add);
        int at = url.getRawAuthority().lastIndexOf('@');
        if (at >= 0) {
            String[] login = URLDecoder.decode(
                            url.getRawAuthority().substring(0, at).replace("+", "%2B"), UTF_8)
                    .split(":", 2);
            logIn(login[0], login.length > 1 ? login[1] : "");
        }
    }

    /**
     * Reads all settings.
     *
     * @param ignored receives the name of each optional setting that cannot take effect, and the reason
     */
    public WebhookAccess(PartSettings settings, InstantSource clock, BiConsumer<String, String> ignored) {
        this(settings);
        readLogin(settings, ignored);
        settings.find("trust").ifPresent(pem -> trust(pem, clock, ignored));
        settings.find("proxy").ifPresent(text -> useProxy(text, ignored));
    }

    private void readLogin(PartSettings settings, BiConsumer<String, String> ignored) {
        Optional<String> user = settings.find("user");
        Optional<String> password = settings.find("password");
        if (user.isPresent() != password.isPresent()) {
            ignored.accept(user.isPresent() ? "user" : "password", "user and password must be set together");
        } else if (user.isPresent() && authorization.isPresent()) {
            ignored.accept("user", "the url already contains credentials");
        } else if (user.isPresent()) {
            logIn(user.get(), password.orElseThrow());
        }
        String header = settings.find("authorization").orElse(null);
        if (header == null) {
            return;
        }
        if (authorization.isPresent()) {
            ignored.accept("authorization", "a user and a password are set, too");
        } else if (!header.matches("[ -~]+")) {
            ignored.accept("authorization", "it must be one line of ASCII text");
        } else {
            authorize(header);
        }
    }

    private void logIn(String user, String password) {
        secrets.add(password);
        authorize("Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    private void authorize(String header) {
        secrets.add(header.substring(header.indexOf(' ') + 1));
        authorization = Optional.of(header);
    }

    private void trust(String pem, InstantSource clock, BiConsumer<String, String> ignored) {
        if (!url.getScheme().equals("https")) {
            ignored.accept("trust", "the url does not begin with https://");
            return;
        }
        try {
            tls = Optional.of(ClientTls.alsoTrusting(Path.of(pem), clock).getSocketFactory());
        } catch (InitException e) {
            ignored.accept("trust", FailureText.firstLine(e));
        }
    }

    private void useProxy(String text, BiConsumer<String, String> ignored) {
        Matcher address = Pattern.compile("(?i)(?:http://)?([\\w.-]+|\\[[0-9a-f:.]+]):(\\d{1,5})/?")
                .matcher(text);
        if (address.matches() && Integer.parseInt(address.group(2)) <= 65_535) {
            proxy = Optional.of(new Proxy(
                    Proxy.Type.HTTP,
                    InetSocketAddress.createUnresolved(address.group(1), Integer.parseInt(address.group(2)))));
        } else {
            ignored.accept("proxy", "it must be HOST:PORT or http://HOST:PORT, without credentials");
        }
    }

    HttpURLConnection open() throws IOException {
        var connection = (HttpURLConnection)
                (proxy.isPresent()
                        ? url.toURL().openConnection(proxy.get())
                        : url.toURL().openConnection());
        authorization.ifPresent(value -> connection.setRequestProperty("Authorization", value));
        if (connection instanceof HttpsURLConnection secure) {
            tls.ifPresent(secure::setSSLSocketFactory);
        }
        return connection;
    }

    String host() {
        return UrlHost.of(url).map(UrlHost::name).orElse("the server");
    }

    /** Hides the secrets that a server may repeat in its response. */
    String masked(String response) {
        String text = response;
        for (String secret : secrets) {
            text = secret.isEmpty() ? text : text.replace(secret, "******");
        }
        return text;
    }
}
