import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/**
 * Wakes and closes selectors as the SNMP agent does when it closes, but uses only the JDK. A crash or a hang of this
 * program is therefore a bug of Wine.
 */
final class SelectorWakeup {

    public static void main(String[] args) throws IOException, InterruptedException {
        System.out.println("started");
        for (int i = 0; i < 500; i++) {
            try (DatagramChannel channel = DatagramChannel.open();
                    Selector selector = Selector.open()) {
                channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                var reader = new Thread(() -> select(selector));
                reader.start();
                reader.join(2);
                selector.wakeup();
                reader.join();
            }
        }
        System.out.println("no crash");
    }

    private static void select(Selector selector) {
        try {
            selector.select();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
