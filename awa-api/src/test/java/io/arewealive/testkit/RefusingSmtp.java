package io.arewealive.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A mail server that rejects all recipients except the given ones, which GreenMail cannot do. */
public final class RefusingSmtp implements AutoCloseable {

    private final ServerSocket listener;
    private final Map<String, String> replies = new ConcurrentHashMap<>();
    private final List<String> texts = new CopyOnWriteArrayList<>();
    private final List<String> delivered = new CopyOnWriteArrayList<>();
    private final List<String> greetings = new CopyOnWriteArrayList<>();
    private final List<String> blockedWords = new CopyOnWriteArrayList<>();
    private volatile boolean resetsAtQuit;

    public RefusingSmtp(String accepted) throws IOException {
        setReply(accepted, "250 ok");
        this.listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        var thread = new Thread(this::serve, "refusing-smtp");
        thread.setDaemon(true);
        thread.start();
    }

    public String url() {
        return "smtp://127.0.0.1:" + listener.getLocalPort();
    }

    /** The recipients of each accepted mail. */
    public List<String> delivered() {
        return delivered;
    }

    /** Sets the reply for a recipient, with {@code MAIL} for the sender, or with {@code DATA} for the message. */
    public void setReply(String recipient, String reply) {
        replies.put(recipient, reply);
    }

    /** The headers and the body of each accepted mail. */
    public List<String> texts() {
        return texts;
    }

    /** Makes the server reject each message that contains this word, as a content filter does. */
    public void block(String word) {
        blockedWords.add(word);
    }

    /** The host name in each greeting of a client. */
    public List<String> greetings() {
        return greetings;
    }

    /** Makes the server reset the connection instead of replying to {@code QUIT}. */
    public void resetAtQuit() {
        resetsAtQuit = true;
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                handle(client);
            } catch (IOException e) {
                // the client has disconnected, or the test has ended
            }
        }
    }

    private void handle(Socket client) throws IOException {
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
        OutputStream out = client.getOutputStream();
        var recipients = new StringBuilder();
        reply(out, "220 ready");
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith("RCPT")) {
                String recipient = line.replaceAll(".*<|>.*", "");
                String answer = replies.getOrDefault(recipient, "550 5.1.1 no such mailbox here");
                recipients.append(answer.startsWith("250") ? recipient : "");
                reply(out, answer);
            } else if (line.equals("DATA")) {
                reply(out, "354 continue");
                String text = in.lines().takeWhile(each -> !each.equals(".")).collect(Collectors.joining("\r\n"));
                texts.add(text);
                boolean isBlocked = blockedWords.stream().anyMatch(text::contains);
                String answer = isBlocked ? "554 5.7.1 content rejected" : replies.getOrDefault("DATA", "250 taken");
                if (answer.startsWith("250")) {
                    delivered.add(recipients.toString());
                }
                reply(out, answer);
            } else if (line.equals("QUIT")) {
                if (resetsAtQuit) {
                    client.setSoLinger(true, 0);
                } else {
                    reply(out, "221 bye");
                }
                return;
            } else if (line.startsWith("MAIL")) {
                reply(out, replies.getOrDefault("MAIL", "250 ok"));
            } else if (line.startsWith("EHLO ")) {
                greetings.add(line.substring("EHLO ".length()));
                reply(out, "250 ok");
            } else {
                reply(out, "250 ok");
            }
        }
    }

    private static void reply(OutputStream out, String line) throws IOException {
        out.write((line + "\r\n").getBytes(US_ASCII));
        out.flush();
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
