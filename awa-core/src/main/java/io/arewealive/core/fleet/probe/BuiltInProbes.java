package io.arewealive.core.fleet.probe;

import io.arewealive.core.settings.ProbeCatalogue;
import io.arewealive.heartbeat.ProbeProvider;
import java.util.List;

/** Lists the probes of this package. */
public final class BuiltInProbes implements ProbeCatalogue {

    /** Called by {@link java.util.ServiceLoader}. */
    public BuiltInProbes() {}

    @Override
    public List<ProbeProvider> providers() {
        return List.of(
                new CertificateProbe.Provider(),
                new CommandProbe.Provider(),
                new FileProbe.Contains(),
                new FileProbe.Exists(),
                new HttpProbe.Provider(),
                new JdbcProbe.Provider(),
                new ProcessProbe.Provider(),
                new ProcessProbe.Running(),
                new CapacityProbe.Disk(),
                new CapacityProbe.Inodes(),
                new CapacityProbe.Memory(),
                new LoadProbe.Clock(),
                new LoadProbe.Jvm(),
                new LoadProbe.Load(),
                new TcpProbe.Memcached(),
                new TcpProbe.Plain(),
                new TcpProbe.Redis(),
                new TcpProbe.Ssh());
    }
}
