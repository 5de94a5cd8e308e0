package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import java.util.List;
import java.util.Optional;

/** The binary form of a complete status, for recipients outside the cluster. */
public final class StatusCodec {

    private static final int FORMAT = 4;
    private static final int MAX_SECTIONS = 256;
    private static final int MAX_NAME = 64;

    private StatusCodec() {}

    /** Writes a status. */
    public static Bytes encode(ClusterStatus status) {
        var out = new WireWriter(4 * 1024);
        out.u8(FORMAT);
        RowCodec.write(out, ClusterStatus.COLUMNS, List.of(status));
        RowCodec.write(out, NodeStatus.COLUMNS, status.nodes());
        RowCodec.write(out, Problem.COLUMNS, status.problems());
        out.list(Section.ALL, (w, section) -> write(w.text(section.name()), section, status));
        return out.toBytes();
    }

    private static <T> void write(WireWriter out, Section<T> section, ClusterStatus status) {
        RowCodec.write(out, section.columns(), status.sections().of(section));
    }

    private static Sections readSections(WireReader in) {
        Sections sections = Sections.EMPTY;
        for (int left = in.count(MAX_SECTIONS); left > 0; left--) {
            Optional<Section<?>> section = Section.find(in.text(MAX_NAME));
            if (section.isPresent()) {
                sections = read(in, section.get(), sections);
            } else {
                RowCodec.skip(in); // skip a section that a newer version added
            }
        }
        return sections;
    }

    private static <T> Sections read(WireReader in, Section<T> section, Sections before) {
        return before.with(section, RowCodec.read(in, section.columns()));
    }

    /**
     * Reads a status.
     *
     * @throws WireException if the bytes contain no valid status
     */
    public static ClusterStatus decode(Bytes bytes) {
        var in = new WireReader(bytes);
        int format = in.u8();
        if (format != FORMAT) {
            throw new WireException("unsupported status format " + format + ": this version supports format " + FORMAT);
        }
        List<ClusterStatus> one = RowCodec.read(in, ClusterStatus.COLUMNS);
        List<NodeStatus> nodes = RowCodec.read(in, NodeStatus.COLUMNS);
        List<Problem> problems = RowCodec.read(in, Problem.COLUMNS);
        Sections sections = readSections(in);
        in.expectEnd();
        if (one.size() != 1) {
            throw new WireException("the status contains " + one.size() + " clusters instead of 1");
        }
        return one.get(0).with(nodes, problems).with(sections);
    }
}
