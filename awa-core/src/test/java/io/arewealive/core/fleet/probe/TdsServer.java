package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/** Speaks enough of SQL Server's protocol for the real driver to log in, and answers each statement on the table {@code orders} with an error. */
final class TdsServer implements AutoCloseable {

    /** When the server reports its error. */
    enum Failure {
        AT_LOGIN,
        AT_QUERY,
        /** Like {@link #AT_QUERY}, and then it closes the connection. */
        FATAL
    }

    private static final int PRELOGIN = 0x12;
    private static final int LOGIN = 0x10;
    private static final int HEADER = 8;

    /** Version 16, without encryption. */
    private static final String GREETING = "00000b0006" + "0100110001" + "ff" + "100000000000" + "02";

    private static final String COLLATION = "e30800" + "07" + "050904d00034" + "00";
    private static final String LOGIN_ACK = "ad0a00" + "01" + "74000004" + "00" + "10000000";
    private static final String DONE = "fd" + "0000" + "0000" + "0000000000000000";
    private static final String DONE_WITH_ERROR = "fd" + "0200" + "0000" + "0000000000000000";

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Failure failure;
    private final int number;

    /** @param number the error number of SQL Server */
    TdsServer(Failure failure, int number) throws IOException {
        this.failure = failure;
        this.number = number;
        var thread = new Thread(this::serve, "tds-server");
        thread.setDaemon(true);
        thread.start();
    }

    static String url(String host, int port) {
        return "jdbc:sqlserver://" + host + ":" + port + ";encrypt=false;connectRetryCount=0;loginTimeout=";
    }

    int port() {
        return listener.getLocalPort();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                converse(client);
            } catch (IOException e) {
                // The client or the test has closed its socket.
            }
        }
    }

    private void converse(Socket client) throws IOException {
        var in = new DataInputStream(client.getInputStream());
        while (true) {
            int type = in.readUnsignedShort() >> Byte.SIZE;
            int length = in.readUnsignedShort();
            in.skipNBytes(Integer.BYTES);
            String text = new String(in.readNBytes(length - HEADER), UTF_16LE);
            if (type == PRELOGIN) {
                send(client, GREETING);
            } else if (type == LOGIN) {
                send(client, failure == Failure.AT_LOGIN ? error() : COLLATION + LOGIN_ACK + DONE);
            } else if (!text.contains("orders")) {
                send(client, DONE);
            } else {
                send(client, error());
                if (failure == Failure.FATAL) {
                    return;
                }
            }
        }
    }

    private String error() {
        byte[] message = ("error " + number).getBytes(UTF_16LE);
        var token = ByteBuffer.allocate(17 + message.length).order(ByteOrder.LITTLE_ENDIAN);
        token.put((byte) 0xaa).putShort((short) (token.capacity() - 3)).putInt(number);
        token.put((byte) 1).put((byte) 16); // state and severity
        token.putShort((short) (message.length / 2)).put(message); // followed by empty names and line 0
        return HexFormat.of().formatHex(token.array()) + DONE_WITH_ERROR;
    }

    private static void send(Socket client, String hex) throws IOException {
        byte[] tokens = HexFormat.of().parseHex(hex);
        var packet = ByteBuffer.allocate(HEADER + tokens.length);
        packet.putShort((short) 0x0401)
                .putShort((short) packet.capacity())
                .putInt(0x0100)
                .put(tokens);
        client.getOutputStream().write(packet.array());
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
