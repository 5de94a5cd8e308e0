package io.arewealive.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.commons.support.ReflectionSupport.invokeMethod;

import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageReport;
import io.arewealive.core.packages.records.Resumption;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record loses none of its components when it is stored, or copied with one change. */
class RecordComponentsTest {
    private static final int SEEDS = 20;

    @ParameterizedTest
    @CsvSource(textBlock = """
        fleet.service.DesiredServiceState,             withRole,           role
        fleet.service.DesiredServiceState,             stopped,            stopped
        fleet.service.DesiredServiceState,             withMaintenance,    maintenance
        fleet.service.DesiredServiceState,             acknowledgement,    acknowledgement
        fleet.service.ScheduledCheck,                  withNodes,          nodes
        fleet.service.ServiceRecord,                   withRole,           info
        fleet.action.ActionProgress,                   startedBy,          state since assignment
        fleet.action.ActionProgress,                   again,              state since attempt problem
        fleet.action.ActionProgress,                   ended,              state since problem
        fleet.check.CheckBatch,                        forwardedTo,        forwardNodes
        packages.records.DesiredPackageState, running,            run
        packages.records.DesiredPackageState, movedTo,            move
        packages.records.DesiredPackageState, unbound,            move
        packages.records.DesiredPackageState, banned,             ban
        packages.records.DesiredPackageState, resting,            rest keepsRunning
        packages.records.DesiredPackageState, keptRunning,        rest keepsRunning
        packages.records.DesiredPackageState, renamed,            move ban
        packages.records.PackageReport,       since,              since
        packages.records.PackageReport,       blocked,            state since problem
        packages.records.PackageReport,       over,               state since problem stopFailureDigest stoppedDigest
        packages.records.PackageReport,       after,              before isMissed
        packages.records.Presence,            in,                 state failedFences problem defect
        packages.records.Presence,            withProblem,        problem defect
        packages.records.Presence,            withDefect,         defect
        packages.records.Presence,            afterFailedFence,   failedFences problem defect
        packages.records.Presence,            detached,           host defect
        packages.records.Presence$Run,        with,               slowStop
        packages.records.Presence$Run,        withUnfencedStorage, hasUnfencedStorage
        packages.records.Presence$Run,        unsupervised,       stoppedDigest failureDigest slowStop
        packages.records.Presence$Run,        kept,               isFrozen stoppedDigest failureDigest
        packages.records.Presence$Run,        over,               guard stoppedDigest failureDigest slowStop
        packages.records.HostFacts,           with,               history
        process.ProgramCall,                           withInput,          input
        process.ProgramCall,                           forPackage,         isOfPackage
        process.ProgramCall,                           queued,             isOfPackage isQueued
        process.ProgramCall,                           startingNoPrograms, mayLeaveProcesses startsNoPrograms
        """)
    void copyDiffersOnlyInTheseComponents(String record, String method, String expected)
            throws ReflectiveOperationException {
        Class<?> type = Class.forName("io.arewealive.core." + record);
        Method copier = Stream.of(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(method) && each.getReturnType() == type)
                .findFirst()
                .orElseThrow();
        Set<String> changed = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            var values = new RandomValues(seed);
            Object original = values.of(type);
            Object copy = invokeMethod(copier, original, values.of(copier.getGenericParameterTypes()));
            Stream.of(type.getRecordComponents())
                    .filter(each ->
                            !invokeMethod(each.getAccessor(), original).equals(invokeMethod(each.getAccessor(), copy)))
                    .forEach(each -> changed.add(each.getName()));
        }
        assertEquals(Set.of(expected.split(" ")), changed);
    }

    @Test
    void storedRecordIsReadWhole() {
        assertReadWhole(DesiredServiceState.class, ServiceRecords.DESIRED_STATES);
        assertReadWhole(ScheduledCheck.class, ServiceRecords.CHECKS);
        assertReadWhole(ServiceRecord.class, ServiceRecords.STATES);
        assertReadWhole(RestartRecord.class, ServiceRecords.RESTARTS);
        assertReadWhole(DesiredPackageState.class, PackageRecords.DESIRED_STATES);
        assertReadWhole(PackageReport.class, PackageRecords.REPORTS);
        assertReadWhole(Resumption.class, Resumption.RECORDS);
    }

    private static <T> void assertReadWhole(Class<T> content, RecordType<T> type) {
        for (int seed = 0; seed < SEEDS; seed++) {
            T record = content.cast(new RandomValues(seed).of(content));
            assertEquals(Optional.of(record), type.find("name", type.write(record)));
        }
    }
}
