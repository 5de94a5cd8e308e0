package io.arewealive.benchmarks.monitoring;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;

/**
 * Sends a recorded request repeatedly, each time after the response to the previous one. This measures the agent with little overhead of
 * the client. An agent accepts a recorded SNMPv3 message for 150 seconds.
 */
final class SnmpReplayClient implements AutoCloseable {

    private static final int TIMEOUT = 1_000;
    /** By how many octets a response with a value may differ in length from the request. */
    private static final int LENGTH_TOLERANCE = 8;

    private final DatagramSocket socket;
    private final DatagramPacket request;
    private final DatagramPacket response = new DatagramPacket(new byte[2_048], 2_048);
    private final int requestLength;

    SnmpReplayClient(int port, byte[] message) throws IOException {
        socket = new DatagramSocket();
        socket.connect(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT);
        request = new DatagramPacket(message, message.length);
        requestLength = message.length;
    }

    /**
     * Sends the request and returns whether the response contains a value, which is determined by its length. An error report is shorter or
     * much longer.
     */
    boolean send() {
        try {
            socket.send(request);
            response.setLength(response.getData().length);
            socket.receive(response);
            return response.getLength() > requestLength - LENGTH_TOLERANCE
                    && response.getLength() < requestLength + LENGTH_TOLERANCE;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
