package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.Packages;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.bean.PackagesBean;
import java.time.Duration;
import java.util.Map;

/** Manages failover packages through the Packages MBean of a server. */
record RemotePackages(Link link, String author) implements Packages {

    @Override
    public CommandId newCommandId() {
        return link.newCommandId();
    }

    @Override
    public Outcome change(CommandId commandId, PackageChange change, Duration timeout) {
        return RemoteCommand.run(
                link,
                author,
                PackagesBean.TYPE,
                Words.of(change.operation()),
                commandId,
                timeout,
                PackagesBean.arguments(change));
    }

    @Override
    public Outcome define(CommandId commandId, String name, Map<String, String> variables, Duration timeout) {
        return RemoteCommand.run(
                link,
                author,
                PackagesBean.TYPE,
                PackagesBean.DEFINE,
                commandId,
                timeout,
                name,
                PackagesBean.text(variables));
    }
}
