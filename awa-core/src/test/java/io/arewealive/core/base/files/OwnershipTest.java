package io.arewealive.core.base.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OwnershipTest {

    @TempDir
    Path home;

    private Path directory;

    @BeforeEach
    void setUp() throws IOException {
        assumeTrue(Ownership.isRoot(), "only root can create files of other users");
        directory = Files.createDirectories(home.resolve("data/log.2")).getParent();
        Files.writeString(directory.resolve("identity"), "");
        Files.writeString(directory.resolve("log.2/segment-1"), "");
        Files.writeString(home.resolve("secret"), "");
        Files.createSymbolicLink(directory.resolve("log.2/trap"), home.resolve("secret"));
        Files.createSymbolicLink(directory.resolve("up"), home);
    }

    @Test
    void transfersFilesOfRootToOwnerAndFollowsNoLinks() throws IOException {
        setOwner("daemon", directory);
        setOwner("nobody", directory.resolve("log.2/segment-1"));
        Files.writeString(directory.resolve("log.2/segment-2"), "");

        Ownership.transferToOwner(directory);

        assertEquals("daemon", owner("data/identity"));
        assertEquals("daemon", owner("data/log.2"));
        assertEquals("daemon", owner("data/log.2/segment-2"));
        assertEquals("nobody", owner("data/log.2/segment-1"));
        assertEquals("root", owner("secret"));
        assertEquals("root", owner("."));
    }

    @Test
    void transfersOnlySelectedFilesAndNoneIfRootIsTheOwner() throws IOException {
        Ownership.transferToOwner(directory);
        assertEquals("root", owner("data/identity"));

        setOwner("daemon", directory);
        Ownership.transferToOwner(directory, "identity"::equals);

        assertEquals("daemon", owner("data/identity"));
        assertEquals("root", owner("data/log.2"));
    }

    private static void setOwner(String user, Path file) throws IOException {
        UserPrincipal owner =
                file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user);
        Files.setOwner(file, owner);
    }

    private String owner(String file) throws IOException {
        return Files.getOwner(home.resolve(file), LinkOption.NOFOLLOW_LINKS).getName();
    }
}
