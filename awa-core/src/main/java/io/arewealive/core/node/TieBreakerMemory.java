package io.arewealive.core.node;

import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.runtime.TieBreakerCaller;
import io.arewealive.core.storage.log.DataDirectory;
import java.io.IOException;
import java.util.Optional;

/** Stores the latest tie-breaker record in the data directory: its number and its text. */
record TieBreakerMemory(DataDirectory data) implements TieBreakerCaller.RecordStore {

    @Override
    public Optional<TieBreakerRecord> highest() throws IOException {
        return data.stateFiles().tieBreakerRecord().map(line -> {
            int space = Math.max(0, line.indexOf(' '));
            return TieBreakerRecord.of(Long.parseLong(line.substring(0, space)), line.substring(space));
        });
    }

    @Override
    public void keep(TieBreakerRecord record) throws IOException {
        data.stateFiles().storeTieBreakerRecord(record.number() + " " + record.text());
    }
}
