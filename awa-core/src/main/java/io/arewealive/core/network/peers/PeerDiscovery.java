package io.arewealive.core.network.peers;

import io.arewealive.core.consensus.liveness.Ring;
import io.arewealive.core.security.HostResolver;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.StreamSupport;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.Discovery;
import org.jgroups.protocols.PingData;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.NameCache;
import org.jgroups.util.Responses;
import org.jspecify.annotations.Nullable;

/**
 * Discovers other nodes at the configured addresses and at addresses where nodes have been seen before.
 *
 * <p>In each search, every host name is resolved again, and all its addresses are contacted in random order. No address
 * delays another: host names are resolved on pool threads, and the transport has a queue for each destination. A search
 * completes early when each address has responded or is unreachable.
 *
 * <p>The following rules ensure that the traffic of an idle cluster grows at most linearly with the number of nodes:
 *
 * <ul>
 *   <li>Members of the view are contacted only to detect that they have a different view. Only some searches do so, and
 *       they contact just one random member, preferably one that is already connected.
 *   <li>A starting node asks a few addresses first, and the rest only if none of them responds.
 *   <li>Of the addresses in a response, only the coordinator's address is forwarded to the merge protocol. That
 *       protocol sends a message to each address that it receives, and only coordinators merge.
 * </ul>
 */
public final class PeerDiscovery extends Discovery {

    private static final int SEARCHES_PER_MEMBER_CONTACT = 4;

    /**
     * The maximum number of addresses contacted in one search, so that a hundred nodes that have lost their connections
     * do not overload each other. The remaining addresses are contacted in later searches.
     */
    private static final int MAX_CONTACTS_PER_SEARCH = 16;

    /**
     * The number of members that are asked for an unknown address. The number is small because all members look up the
     * address of a new node at the same time, just after that node has joined.
     */
    private static final int MEMBERS_ASKED_FOR_ADDRESS = 2;

    /**
     * The maximum number of timeout periods that the initial search waits for a first response. A node that receives no
     * response creates its own view, which must then be merged with the cluster's view. On a busy machine, the merge
     * takes longer than waiting for a late response.
     */
    private static final int MAX_QUICK_ATTEMPTS = 10;

    /** The number of addresses that a starting node asks first. */
    private static final int FIRST_CONTACTS = Ring.MAX_SMALL_CLUSTER;

    /**
     * The number of members that contact absent nodes. The oldest members do this, because they have seen the most
     * nodes.
     */
    public static final int CALLERS = 3;

    private final HostResolver resolver;
    private final Executor executor;
    private final AbsentNodes absentNodes;
    private final RandomGenerator random;
    private final ViewMode viewMode;
    private final SilentAddresses silentAddresses = new SilentAddresses();
    private final Set<PeerAddress> resolving = ConcurrentHashMap.newKeySet();
    private volatile Predicate<IpAddress> self = address -> false;
    private volatile BiConsumer<PeerAddress, List<InetAddress>> resolutionListener = (peer, addresses) -> {};
    private volatile Consumer<Address> requestListener = caller -> {};
    private volatile Predicate<PhysicalAddress> isConnected = address -> false;
    private volatile Runnable missingListener = () -> {};
    private volatile List<PeerAddress> peers = List.of();
    private volatile @Nullable Search currentSearch;

    private int attempts;

    public PeerDiscovery(
            HostResolver resolver, Executor executor, RandomGenerator random, LongSupplier nanos, ViewMode viewMode) {
        this.viewMode = viewMode;
        this.absentNodes = new AbsentNodes(nanos);
        this.resolver = resolver;
        this.executor = executor;
        this.random = random;
        // Respond with all known members, so that any member can tell a new node who the coordinator is.
        return_entire_cache = true;
        setId(ClassConfigurator.getProtocolId(TCPPING.class));
    }

    /** Sets the predicate that recognizes this node's own addresses, which are never contacted. */
    public void setOwnAddresses(Predicate<IpAddress> ownAddresses) {
        self = ownAddresses;
    }

    /** Sets the predicate that tells whether this node is connected to an address. */
    public void setConnectedAddresses(Predicate<PhysicalAddress> connected) {
        isConnected = connected;
    }

    /**
     * Sets the listener that receives the name lookup results of each search. The list is empty if the name cannot be
     * resolved.
     */
    public void onResolution(BiConsumer<PeerAddress, List<InetAddress>> listener) {
        resolutionListener = listener;
    }

    /** Sets the listener for nodes that have sent a discovery request to this one. */
    public void onDiscoveryRequest(Consumer<Address> listener) {
        requestListener = listener;
    }

    /**
     * Sets the listener that is called repeatedly while a configured address or a recent member is missing from the
     * view.
     */
    public void onMissingNode(Runnable listener) {
        missingListener = listener;
    }

    /** Replaces the configured addresses. Thread-safe. */
    public void peers(Collection<PeerAddress> addresses) {
        List<PeerAddress> previous = peers;
        peers = List.copyOf(addresses);
        if (!previous.equals(peers)) {
            Set<PeerAddress> kept = Set.copyOf(addresses);
            previous.stream()
                    .filter(peer -> !kept.contains(peer))
                    .forEach(peer -> peer.literal()
                            .ifPresent(address -> absentNodes.unconfigured(new IpAddress(address, peer.port()))));
            missingListener.run();
        }
    }

    /**
     * Sends a discovery request to the {@link AbsentNodes}. In a large cluster, a view member does not count as absent
     * just because there is no connection to it. Does not block.
     */
    public void callAbsentNodes() {
        View current = view;
        if (viewMode.isSuspended() || current == null || current.getMembers().indexOf(local_addr) >= CALLERS) {
            return;
        }
        Set<PhysicalAddress> members = Set.copyOf(rememberMembers());
        boolean isLarge = current.size() > Ring.MAX_SMALL_CLUSTER;
        for (PhysicalAddress address : absentNodes.toCall(isConnected.or(each -> isLarge && members.contains(each)))) {
            missingListener.run();
            sendRequest(address, question(null), false);
        }
    }

    /**
     * Called for a new outbound connection. Sends a discovery request if a member was previously seen at the address,
     * because a new process may now be listening there. The new process ignores messages that are addressed to the
     * previous process, so it needs the discovery request to learn of the cluster. Thread-safe.
     */
    public void connected(PhysicalAddress address) {
        if (absentNodes.wasSeen(address)) {
            sendRequest(address, question(null), false);
        }
    }

    /** Reports that an address cannot be reached. Thread-safe. */
    public void unreachable(PhysicalAddress address) {
        Search search = currentSearch;
        if (search != null) {
            search.done(address);
        }
    }

    /** Stops waiting for responses to the current search. Thread-safe. */
    public void cancelSearch() {
        Search search = currentSearch;
        if (search != null) {
            search.responses.done();
        }
    }

    @Override
    public boolean isDynamic() {
        return false; // Return false so that the coordinator sends the addresses of the other members to a new member.
    }

    @Override
    public void findMembers(@Nullable List<Address> wanted, boolean initial, Responses responses) {
        if (viewMode.isSuspended()) {
            responses.done();
            return;
        }
        Search search = new Search(initial, responses, question(wanted));
        if (initial) {
            currentSearch = search;
        } else if (wanted != null) {
            search.excludeMembers(MEMBERS_ASKED_FOR_ADDRESS);
        } else {
            responses.done(); // the merge protocol receives each response; nothing waits for them
            search.excludeMembers(attempts++ % SEARCHES_PER_MEMBER_CONTACT == 0 ? 1 : 0);
        }
        shuffled(peers).forEach(search::ask);
        shuffled(absentNodes.previousMembers()).forEach(search::ask);
        shuffled(absentNodes.requesters()).forEach(search::ask);
        search.allAsked();
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.FIND_MBRS_ASYNC) {
            return super.down(new Event(Event.FIND_MBRS_ASYNC, coordinators(event.getArg())));
        }
        Object result = super.down(event);
        if (event.getType() == Event.FIND_INITIAL_MBRS && result instanceof Responses found) {
            long millis = event.getArg();
            Search search = currentSearch;
            if (search != null && !found.isDone()) {
                search.askPostponed();
            }
            for (int i = 1; i < MAX_QUICK_ATTEMPTS && found.isEmpty() && !found.isDone(); i++) {
                found.waitFor(millis);
            }
        }
        if (event.getType() == Event.VIEW_CHANGE) {
            currentSearch = null;
            rememberMembers();
        }
        return result;
    }

    /** Records and returns the known addresses of the other members of the view. */
    private List<PhysicalAddress> rememberMembers() {
        View current = view;
        List<PhysicalAddress> addresses = new ArrayList<>();
        for (Address member : current == null ? List.<Address>of() : current.getMembers()) {
            PhysicalAddress address = member.equals(local_addr) ? null : physicalAddress(member);
            if (address != null) {
                silentAddresses.responded(address);

                addresses.add(address);
                NodeAddress.of(member).ifPresent(each -> absentNodes.located(each.node(), address));
            }
        }
        absentNodes.seen(addresses);
        return addresses;
    }

    @Override
    public void discoveryRequestReceived(Address sender, String name, PhysicalAddress address) {
        silentAddresses.responded(address);
        absentNodes.requested(address);
        requestListener.accept(sender);
    }

    @Override
    protected void addResponse(PingData response, boolean overwrite) {
        super.addResponse(response, overwrite);
        silentAddresses.responded(response.getPhysicalAddr());
        Search search = currentSearch;
        // Stop waiting for an address only if a non-member has responded. A member sends several responses, one for
        // each member of its view, in any order. The first of these responses must not complete the search, because the
        // response that describes the coordinator may not have arrived yet.
        if (search != null && response.getPhysicalAddr() != null && !response.isServer()) {
            search.done(response.getPhysicalAddr());
        }
    }

    /**
     * Sends the addresses of all members to the new members, and the addresses of the new members to the others, in one
     * message per member. JGroups would send one message per pair, ten thousand when a hundred nodes meet.
     */
    @Override
    protected void disseminateDiscoveryInformation(
            List<Address> members, @Nullable List<Address> left, @Nullable List<Address> come) {
        if (come == null || come.isEmpty()) {
            return;
        }
        Set<Address> others = new LinkedHashSet<>(members);
        others.remove(local_addr);
        others.removeAll(left == null ? List.of() : left);
        List<PingData> all = places(others);
        come.forEach(target -> sendDiscoveryResponse(all, target));
        others.removeAll(Set.copyOf(come));
        List<PingData> added = places(come);
        others.forEach(target -> sendDiscoveryResponse(added, target));
    }

    private List<PingData> places(Collection<Address> members) {
        List<PingData> places = new ArrayList<>();
        for (Address member : members) {
            PhysicalAddress place = physicalAddress(member);
            if (place != null) {
                places.add(new PingData(member, is_server, NameCache.get(member), place).coord(isCoord(member)));
            }
        }
        return places;
    }

    /** Returns a consumer that forwards only coordinators to the merge protocol, each of them once. */
    private static Consumer<PingData> coordinators(Consumer<PingData> merging) {
        Set<Address> forwarded = ConcurrentHashMap.newKeySet();
        return found -> {
            if (found.isCoord() && forwarded.add(found.getAddress())) {
                merging.accept(found);
            }
        };
    }

    private PingData question(@Nullable List<Address> wanted) {
        PhysicalAddress own = (PhysicalAddress) down(new Event(Event.GET_PHYSICAL_ADDRESS, local_addr));
        PingData question = new PingData(local_addr, false, NameCache.get(local_addr), own).coord(is_coord);
        if (wanted != null && wanted.size() <= max_members_in_discovery_request) {
            question.mbrs(wanted);
        }
        return question;
    }

    private void sendRequest(PhysicalAddress address, PingData question, boolean initial) {
        PingHeader header = new PingHeader(PingHeader.GET_MBRS_REQ)
                .clusterName(cluster_name)
                .initialDiscovery(initial);
        down_prot.down(new BytesMessage(address)
                .setArray(marshal(question))
                .setFlag(Message.Flag.DONT_BUNDLE, Message.Flag.OOB)
                .setFlag(Message.TransientFlag.DONT_LOOPBACK)
                .putHeader(id, header));
    }

    private @Nullable PhysicalAddress physicalAddress(Address member) {
        return (PhysicalAddress) down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, member));
    }

    private <T> List<T> shuffled(Collection<T> all) {
        List<T> order = new ArrayList<>(all);
        Collections.shuffle(order, new Random(random.nextLong()));
        return order;
    }

    /** One search. Contacts no address twice, and never this node itself. */
    private final class Search {

        private final boolean initial;
        private int left;
        private final Responses responses;
        private final PingData question;
        private final List<PhysicalAddress> members = rememberMembers();
        private final Set<PhysicalAddress> contacted = new HashSet<>();
        private final List<PhysicalAddress> postponed = new ArrayList<>();
        private final Set<Object> open = new HashSet<>(Set.of(this));

        Search(boolean initial, Responses responses, PingData question) {
            this.initial = initial;
            this.left = initial ? FIRST_CONTACTS : MAX_CONTACTS_PER_SEARCH;
            this.responses = responses;
            this.question = question;
        }

        void excludeMembers(int butSome) {
            shuffled(members).stream()
                    .sorted(Comparator.comparing(isConnected.negate()::test))
                    .skip(butSome)
                    .forEach(contacted::add);
        }

        void ask(PeerAddress peer) {
            peer.literal()
                    .ifPresentOrElse(
                            address -> {
                                resolutionListener.accept(peer, List.of(address));
                                askConfigured(new IpAddress(address, peer.port()));
                            },
                            () -> resolve(peer));
        }

        private void resolve(PeerAddress peer) {
            open(peer);
            if (!resolving.add(peer)) {
                done(peer); // an earlier search is still waiting for this name
                return;
            }
            try {
                executor.execute(() -> {
                    try {
                        List<InetAddress> all = resolver.resolve(peer.host());
                        resolutionListener.accept(peer, all);
                        shuffled(all).forEach(address -> askConfigured(new IpAddress(address, peer.port())));
                    } catch (UnknownHostException e) {
                        resolutionListener.accept(peer, List.of());
                        missingListener.run();
                        log.debug("%s: cannot resolve %s", local_addr, peer.host());
                    } finally {
                        resolving.remove(peer);
                        done(peer);
                    }
                });
            } catch (RejectedExecutionException e) {
                resolving.remove(peer);
                done(peer);
            }
        }

        private void askConfigured(IpAddress address) {
            if (!members.contains(address) && !self.test(address)) {
                absentNodes.configured(address);
                missingListener.run();
            }
            ask(address);
        }

        void ask(PhysicalAddress address) {
            synchronized (this) {
                if (left == 0 && initial) {
                    postponed.add(address);
                }
                if (left == 0
                        || !contacted.add(address)
                        || (address instanceof IpAddress ip && self.test(ip))
                        || (!initial && !silentAddresses.isDue(address))) {
                    return;
                }
                left--;
                open.add(address);
            }
            sendRequest(address, question, initial);
        }

        /** Asks the addresses that the initial search has left out. Returns whether there were any. */
        boolean askPostponed() {
            List<PhysicalAddress> rest;
            synchronized (this) {
                rest = List.copyOf(postponed);
                postponed.clear();
                left = Integer.MAX_VALUE;
            }
            if (rest.isEmpty()) {
                return false;
            }
            open(rest);
            rest.forEach(this::ask);
            done(rest);
            return true;
        }

        void allAsked() {
            done(this);
        }

        private boolean hasCoordinator() {
            return StreamSupport.stream(responses.spliterator(), false).anyMatch(PingData::isCoord);
        }

        private synchronized void open(Object what) {
            open.add(what);
        }

        private void done(Object what) {
            boolean last;
            synchronized (this) {
                last = open.remove(what) && open.isEmpty();
            }
            if (last && initial && (hasCoordinator() || !askPostponed())) {
                responses.done();
            }
        }
    }
}
