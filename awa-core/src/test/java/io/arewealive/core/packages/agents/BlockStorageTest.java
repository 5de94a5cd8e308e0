package io.arewealive.core.packages.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockStorageTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ocf:heartbeat:Filesystem device=/dev/sdb1 fstype=ext4                   | true
            ocf:heartbeat:Filesystem device=/run/san fstype=xfs options=noatime     | true
            ocf:heartbeat:Filesystem device=LABEL=db                                | true
            ocf:heartbeat:Filesystem device=/dev/disk/by-path/ip-san:3260-iscsi     | true
            ocf:heartbeat:Filesystem device=nas.test:/db fstype=nfs4                | false
            ocf:heartbeat:Filesystem device=nas.test:/db                            | false
            ocf:heartbeat:Filesystem device=//nas.test/db fstype=cifs               | false
            ocf:heartbeat:Filesystem device=/srv/a fstype=none options=ro,bind      | false
            ocf:heartbeat:Filesystem device=tmpfs fstype=tmpfs                      | false
            ocf:heartbeat:LVM-activate vgname=db                                    | true
            ocf:heartbeat:iscsi target=db                                           | true
            ocf:heartbeat:iSCSILogicalUnit lun=1                                    | true
            ocf:linbit:drbd drbd_resource=db                                        | true
            ocf:heartbeat:pgsql pgdata=/srv/db                                      | false
            systemd:srv-db.mount                                                    | true
            systemd:drbd-promote@db                                                 | true
            systemd:nginx                                                           | false
            """)
    void recognizesTheLineOfAResource(String line, boolean expected) {
        Resource resource = Resources.parse("db", Map.of("resource_1", line)).get(0);

        assertEquals(expected, resource.mayUseBlockStorage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            srv.mount     | MountWhat=/dev/sdb1;MountType=ext4               | true
            srv.mount     | LoadState=not-found                              | true
            srv.mount     | MountType=nfs;MountWhat=/dev/sdb1;MountType=ext4 | true
            srv.mount     | MountWhat=nas.test:/db;MountType=nfs             | false
            srv.automount | MountWhat=nas.test:/db                           | false
            srv.mount     | MountWhat=/srv/a;MountOptions=rbind,noauto       | false
            """)
    void recognizesWhatAUnitMounts(String unit, String properties, boolean expected) {
        assertEquals(expected, BlockStorage.isUsedByUnit(unit, List.of(properties.split(";", -1))));
    }
}
