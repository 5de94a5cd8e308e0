/*
 * The database as a passive voter. docs/development/database-quorum.md explains the rules, the bounds, and what is left out.
 *
 * NODES, TERMS, ENTRIES   the bounds
 * FROM, TO                the configuration before and after one change, such as DATABASE and WHEEL(3); equal for no change
 * WITHOUT                 the number of a rule to remove; 0 for none
 */
#define RULE(number) (WITHOUT != number)

/* A set of members has one bit for each instance, and one for the database. */
#define D NODES
#define BIT(member) (1 << (member))
#define COUNT(set) (((set) & 1) + ((set) >> 1 & 1) + ((set) >> 2 & 1))

/* A configuration is a quorum rule and a set of voters. */
#define MAJORITY(voters) (voters)
#define WHEEL(voters) (8 + voters)
#define DATABASE 16
#define IS_MAJORITY(config, set) (2 * COUNT((set) & config) > COUNT(config))
#define IS_ALL(config, set) (RULE(1) -> ((set) & config & 7) == (config & 7) : IS_MAJORITY(config, set))
#define QUORUM_OF(config, set) (config == DATABASE -> (set) & BIT(D) \
    : (config < 8 -> IS_MAJORITY(config, set) : IS_ALL(config, set) || ((set) & BIT(D) && (set) & config & 7)))

/* A log is a number with five bits for each entry: its term, and the phase of the change that applies from there on. */
#define OLD 0
#define JOINT 1
#define NEW 2
#define LENGTH(l) ((l > 0) + (l >= 32) + (l >= 1024))
#define PREFIX(l, length) (l & ((1 << 5 * (length)) - 1))
#define LAST(l) (l >= 1024 -> l >> 10 : (l >= 32 -> l >> 5 : l))
#define LAST_TERM(l) (LAST(l) >> 2)
#define PHASE(l) (LAST(l) & 3)
#define CONTAINS(l, part) (PREFIX(l, LENGTH(part)) == part)
#define IS_AHEAD(l, other) (4 * LAST_TERM(l) + LENGTH(l) > 4 * LAST_TERM(other) + LENGTH(other))
#define IS_QUORUM(l, set) ((PHASE(l) == NEW || (PHASE(l) == JOINT && !RULE(11)) || QUORUM_OF(FROM, set)) && (PHASE(l) == OLD || QUORUM_OF(TO, set)))

#define FOLLOWER 0
#define CANDIDATE 1
#define LEADER 2

/* What outlasts a crash. */
byte term[NODES + 1];
short entries[NODES + 1];
bool hasVoted[NODES];

/* For a candidate, whether a member has voted for it. For a leader, how many entries that member has confirmed. */
byte answers[NODES * (NODES + 1)];
#define ANSWER(node, member) answers[(node) * (NODES + 1) + member]
#define ANSWERED(node, least) \
    ((ANSWER(node, 0) >= least) | (ANSWER(node, 1) >= least) << 1 | (ANSWER(node, 2) >= least) << 2 | (ANSWER(node, D) >= least) << D)
byte role[NODES];

/* The write of each instance that is on its way to the database; the term is 0 if there is none. It outlasts its sender. */
byte writeTerm[NODES];
short writeEntries[NODES];
bool isVote[NODES];

/* A log that was read from the database at some earlier time. */
short download;

/* Only the invariants know these. */
short committed;
byte termsWithLeader;

hidden byte i;
hidden short part;

inline become(node, next) {
    role[node] = next;
    for (i : 0 .. NODES) { ANSWER(node, i) = 0 }
}

inline enter(node, next) {
    if
    :: next > term[node] -> term[node] = next; hasVoted[node] = false; become(node, FOLLOWER)
    :: else
    fi
}

/* Invariant C: no member gives up the committed entries. */
inline store(member, next) {
    assert(CONTAINS(next, committed) || !CONTAINS(entries[member], committed));
    entries[member] = next
}

/* Invariant B: the leaders of later terms have them. */
inline checkLeaders() {
    for (i : 0 .. NODES - 1) {
        assert(role[i] != LEADER || term[i] < LAST_TERM(committed) || CONTAINS(entries[i], committed))
    }
}

#define me _pid

inline campaign(next) {
    d_step {
        next > term[me] && next <= TERMS ->
        enter(me, next); hasVoted[me] = true; role[me] = CANDIDATE; ANSWER(me, me) = 1
    }
}

inline askForVote(voter) {
    d_step {
        voter < NODES && voter != me && role[me] == CANDIDATE && term[voter] <= term[me] ->
        enter(voter, term[me]);
        if
        :: (!hasVoted[voter] || !RULE(2)) && (!IS_AHEAD(entries[voter], entries[me]) || !RULE(3)) -> hasVoted[voter] = true; ANSWER(me, voter) = 1
        :: else
        fi
    }
}

/* Invariant A: a term has one leader at most. */
inline win() {
    d_step {
        role[me] == CANDIDATE && IS_QUORUM(entries[me], ANSWERED(me, 1)) ->
        assert(!(termsWithLeader & BIT(term[me])));
        termsWithLeader = termsWithLeader | BIT(term[me]);
        become(me, LEADER); ANSWER(me, me) = LENGTH(entries[me]); checkLeaders(); skip
    }
}

#define MAY_CHANGE (FROM != TO && (PHASE(entries[me]) == OLD || (PHASE(entries[me]) == JOINT && \
    (!RULE(12) || (PHASE(committed) == JOINT && CONTAINS(entries[me], committed))))))

inline propose(phases) {
    d_step {
        role[me] == LEADER && LENGTH(entries[me]) < ENTRIES && (phases == 0 || MAY_CHANGE) ->
        entries[me] = entries[me] | (4 * term[me] + PHASE(entries[me]) + phases) << 5 * LENGTH(entries[me]);
        ANSWER(me, me)++
    }
}

inline replicate(follower) {
    d_step {
        follower < NODES && follower != me && role[me] == LEADER && (term[follower] <= term[me] || !RULE(7)) && ANSWER(me, follower) < LENGTH(entries[me]) ->
        enter(follower, term[me]); become(follower, FOLLOWER);
        ANSWER(me, follower)++;
        part = PREFIX(entries[me], ANSWER(me, follower));
        if
        :: !CONTAINS(entries[follower], part) -> store(follower, part)
        :: else
        fi
    }
}

inline commit(length) {
    d_step {
        role[me] == LEADER && length <= LENGTH(entries[me]) && IS_QUORUM(entries[me], ANSWERED(me, length)) &&
            (LAST_TERM(PREFIX(entries[me], length)) == term[me] || !RULE(10)) ->
        part = PREFIX(entries[me], length);
        assert(CONTAINS(part, committed) || CONTAINS(committed, part));
        committed = (part > committed -> part : committed);
        checkLeaders();
        /* Invariant D: a follower applies only committed entries, up to what it has confirmed in this term. */
        for (i : 0 .. NODES - 1) {
            assert(term[i] != term[me] || CONTAINS(entries[i], PREFIX(part, ANSWER(me, i))))
        };
        skip
    }
}

inline countWrite() {
    if
    :: term[me] == writeTerm[me] && role[me] == CANDIDATE && isVote[me] -> ANSWER(me, D) = 1
    :: term[me] == writeTerm[me] && role[me] == LEADER && !isVote[me] -> ANSWER(me, D) = (RULE(14) -> LENGTH(writeEntries[me]) : LENGTH(entries[me]))
    :: else
    fi
}

inline drop(node) {
    writeTerm[node] = 0; writeEntries[node] = 0; isVote[node] = false
}

/* Of the writes that expect one revision, only one is applied. The others have no effect, so the model keeps just that one. */
inline send(next) {
    for (i : 0 .. NODES - 1) {
        if
        :: RULE(6) -> drop(i)
        :: else
        fi
    };
    writeTerm[me] = term[me]; writeEntries[me] = next; isVote[me] = role[me] == CANDIDATE;
    if
    :: !RULE(13) -> countWrite()
    :: else
    fi
}

inline askDatabase() {
    d_step {
        role[me] == CANDIDATE && (term[D] < term[me] || (term[D] == term[me] && !RULE(4))) && (!IS_AHEAD(entries[D], entries[me]) || !RULE(5)) ->
        send(entries[D])
    }
}

/* A log that the leader can continue grows by one batch. Any other is replaced as a whole. */
inline replicateToDatabase() {
    d_step {
        role[me] == LEADER && (term[D] <= term[me] || !RULE(8)) ->
        part = (CONTAINS(entries[me], entries[D]) -> PREFIX(entries[me], LENGTH(entries[D]) + 1) : (RULE(9) -> entries[me] : 0));
        send(part)
    }
}

inline arrive() {
    d_step {
        writeTerm[me] > 0 ->
        term[D] = writeTerm[me]; store(D, writeEntries[me]); countWrite(); drop(me)
    }
}

inline adopt() {
    d_step {
        role[me] != LEADER && term[me] <= TERMS && (IS_AHEAD(download, entries[me]) || !RULE(15)) ->
        part = (term[me] > LAST_TERM(download) && RULE(16) -> term[me] + 1 : LAST_TERM(download));
        enter(me, part); become(me, FOLLOWER); store(me, download); download = 0
    }
}

inline crash() {
    d_step { become(me, FOLLOWER); hasVoted[me] = hasVoted[me] && RULE(17) }
}

/* A leader sends an entry while its own disk is still writing it. */
inline crashWhileWriting() {
    d_step {
        role[me] == LEADER && LAST_TERM(entries[me]) == term[me] && !CONTAINS(committed, entries[me]) ->
        become(me, FOLLOWER); entries[me] = PREFIX(entries[me], LENGTH(entries[me]) - 1)
    }
}

active [NODES] proctype instance() {
    do
    :: commit(1) :: commit(2) :: commit(3)
    :: win()
    :: arrive()
    :: propose(0) :: propose(1)
    :: askDatabase()
    :: replicateToDatabase()
    :: askForVote(0) :: askForVote(1) :: askForVote(2)
    :: replicate(0) :: replicate(1) :: replicate(2)
    :: campaign(1) :: campaign(2) :: campaign(3) :: campaign(4)
    :: download = entries[D]
    :: adopt()
    :: crash() :: crashWhileWriting()
    od
}
