package io.arewealive.benchmarks.failure;

import java.io.IOException;

/** Keeps the CPU busy with threads that never wait. Exits when stdin is closed. */
public final class CpuLoadGenerator {

    private static volatile long result;

    private CpuLoadGenerator() {}

    /** Argument: the number of threads. */
    public static void main(String... args) throws IOException {
        for (int i = 0; i < Integer.parseInt(args[0]); i++) {
            var thread = new Thread(CpuLoadGenerator::spin, "spin-" + i);
            thread.setDaemon(true);
            thread.start();
        }
        System.out.println("READY");
        System.out.flush();
        while (System.in.read() >= 0) {
            // input is ignored
        }
        System.out.println(result);
    }

    private static void spin() {
        long value = 0;
        while (true) {
            value = value * 31 + 7;
            if ((value & 0xffffff) == 7) {
                result = value;
            }
        }
    }
}
