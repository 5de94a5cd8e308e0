package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Corosync and Pacemaker with their default timing on {@link SharedDiskHosts}, for comparison. */
record Pacemaker(SharedDiskHosts hosts) {
    /** Pacemaker finds fence agents only by their name. It gets no right to restart the machine. */
    private static final String START = """
            for each in /etc/corosync /var/lib/corosync /var/lib/pacemaker /var/log; do mount -t tmpfs none $each; done
            install -d -o hacluster -g haclient /var/lib/pacemaker/cib /var/lib/pacemaker/cores /var/lib/pacemaker/pengine /var/log/pacemaker
            [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
            mount --bind "$0" /usr/sbin/fence_dummy
            echo "$1" | tr ';' '\\n' >/etc/corosync/corosync.conf
            exec setpriv --bounding-set -sys_boot sh -c 'corosync && exec pacemakerd'
            """;

    private static final String COROSYNC =
            "totem {;version: 2;cluster_name: test;};system {;sched_rr: no;move_to_root_cgroup: no;};"
                    + "resources {;watchdog_device: off;};quorum {;provider: corosync_votequorum;};nodelist {;%s}";

    void start(int host) throws IOException {
        String nodes = forAll(
                each -> "node {;name: n%d;nodeid: %1$d;ring0_addr: %s;};".formatted(each, Namespaces.address(each)));
        hosts.start(host, List.of("sh", "-ec", START, hosts.fenceAgent().toString(), COROSYNC.formatted(nodes)));
    }

    void awaitIdle(int host) {
        await().atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> hosts.run(host, "crm_mon -1 2>&1 || true"), text -> text.contains("Online: [ n1 n2 n3 ]"));
        hosts.run(host, "crm_resource --wait");
    }

    void define() {
        String fence = primitive(
                "class='stonith'",
                "fence_dummy pcmk_host_map=" + forAll(each -> "n" + each + ":" + Namespaces.name(each) + ";"));
        String group = Stream.concat(
                        Stream.of("IPaddr2 nic=eth0 cidr_netmask=32 ip=" + SharedDiskHosts.ADDRESS),
                        hosts.resources().stream())
                .map(line -> primitive("class='ocf' provider='heartbeat'", line))
                .collect(Collectors.joining());
        hosts.run(1, """
                crm_attribute --name stonith-action --update off
                crm_attribute --type rsc_defaults --name resource-stickiness --update 100
                cibadmin --replace --scope resources --xml-text "<resources>%s<group id='db'>%s</group></resources>"
                """.formatted(fence, group));
    }

    private static String primitive(String kind, String line) {
        List<String> words = List.of(line.split(" ", -1));
        String pairs = words.stream()
                .skip(1)
                .map(word -> word.replaceFirst("(\\w+)=(.*)", "<nvpair id='$1' name='$1' value='$2'/>"))
                .collect(Collectors.joining());
        return "<primitive id='%s' type='%1$s' %s><instance_attributes id='%1$s-all'>%s</instance_attributes></primitive>"
                .formatted(words.get(0), kind, pairs);
    }

    private static String forAll(Function<Integer, String> text) {
        return SharedDiskHosts.ALL.stream().map(text).collect(Collectors.joining());
    }
}
