package io.arewealive.testkit;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of one key's operations that respects real time and that a single register could have produced. The algorithm is
 * that of Wing and Gong (<i>Testing and Verifying Concurrent Objects</i>, 1993) with the memoization of Lowe (<i>Testing for
 * Linearizability</i>, 2017):
 *
 * <ol>
 *   <li>One list contains all calls and returns in the order of their times, a call before a return of the same time.
 *   <li>The next operation of the order is one whose call precedes the first remaining return. If the register accepts it, its call and
 *       return are removed from the list ("lifted").
 *   <li>If the search reaches that return, no candidate is left: it backtracks, which puts the last operation back, and tries the next
 *       candidate.
 *   <li>The set of lifted operations and the register after them form a state. The search does not continue from a state that it has
 *       visited before.
 * </ol>
 *
 * An operation that has not returned has no return in the list and need not be part of the order. The search lifts it only right before an
 * operation that depends on its effect. If the next operation would have had the same effect without it, or if the two together have no
 * effect, the search finds every order that follows without it, too. So of many writes with unknown outcome, only those matter whose effect
 * was observed.
 */
final class Search {

    private static final int MAX_REPORTED_STATES = 8;

    private final List<Operation> operations;
    private final int limit;
    private final int last;
    private final Event head = new Event(-1);
    private final Set<State> visited = new HashSet<>();
    private final Set<Register> statesBeforeLast = new LinkedHashSet<>();
    private final Deque<Integer> order = new ArrayDeque<>();

    /** The result of a search. */
    enum Result {
        FOUND,
        NONE,
        GIVEN_UP
    }

    /**
     * The point that a search has reached.
     *
     * @param lifted the operations that are part of the order
     * @param register the register after them
     * @param beforeUnobserved the register before the last operation, if that operation has not returned and its effect has not been
     *     observed yet
     */
    private record State(BitSet lifted, Register register, Optional<Register> beforeUnobserved) {}

    private record Step(Event call, State from) {}

    private static final class Event {
        private final int operation;
        private Event previous = this;
        private Event next = this;
        private Event match = this;
        private boolean isReturn;

        private Event(int operation) {
            this.operation = operation;
        }

        private void append(Event other) {
            other.previous = previous;
            other.next = this;
            previous.next = other;
            previous = other;
        }

        private void remove() {
            previous.next = next;
            next.previous = previous;
        }

        private void restore() {
            previous.next = this;
            next.previous = this;
        }
    }

    private record Moment(long at, boolean isReturn, int operation) {}

    /**
     * @param operations the operations on one key, without writes that certainly had no effect
     * @param limit the maximum number of states to remember
     */
    Search(List<Operation> operations, int limit) {
        this.operations = operations;
        this.limit = limit;
        this.last = lastReturned(operations);
        Event[] calls = new Event[operations.size()];
        IntStream.range(0, operations.size())
                .boxed()
                .flatMap(i -> moments(i, operations.get(i)))
                .sorted(Comparator.comparingLong(Moment::at).thenComparing(Moment::isReturn))
                .forEach(moment -> {
                    var event = new Event(moment.operation());
                    event.isReturn = moment.isReturn();
                    if (event.isReturn) {
                        event.match = calls[moment.operation()];
                        event.match.match = event;
                    } else {
                        calls[moment.operation()] = event;
                    }
                    head.append(event);
                });
    }

    private static Stream<Moment> moments(int number, Operation operation) {
        var call = new Moment(operation.invoked(), false, number);
        return operation.hasReturned()
                ? Stream.of(call, new Moment(operation.returned(), true, number))
                : Stream.of(call);
    }

    private static int lastReturned(List<Operation> operations) {
        int last = -1;
        for (int i = 0; i < operations.size(); i++) {
            Operation each = operations.get(i);
            if (each.hasReturned()
                    && (last < 0 || each.returned() >= operations.get(last).returned())) {
                last = i;
            }
        }
        return last;
    }

    Result run() {
        Deque<Step> steps = new ArrayDeque<>();
        var state = new State(new BitSet(), Register.MISSING, Optional.empty());
        long remaining = operations.stream().filter(Operation::hasReturned).count();
        if (remaining == 1) {
            statesBeforeLast.add(state.register());
        }
        Event event = head.next;
        while (remaining > 0) {
            if (event != head && !event.isReturn) {
                State next = after(state, event.operation);
                if (next == null || !visited.add(next)) {
                    event = event.next;
                    continue;
                }
                if (visited.size() > limit) {
                    return Result.GIVEN_UP;
                }
                steps.push(new Step(event, state));
                state = next;
                lift(event);
                remaining -= isRequired(event) ? 1 : 0;
                if (remaining == 1 && !state.lifted().get(last) && statesBeforeLast.size() < MAX_REPORTED_STATES) {
                    statesBeforeLast.add(state.register());
                }
                event = head.next;
            } else if (steps.isEmpty()) {
                return Result.NONE;
            } else {
                Step undone = steps.pop();
                state = undone.from();
                unlift(undone.call());
                remaining += isRequired(undone.call()) ? 1 : 0;
                event = undone.call().next;
            }
        }
        steps.descendingIterator().forEachRemaining(step -> order.add(step.call().operation));
        return Result.FOUND;
    }

    /** Returns the order that was found. */
    List<Operation> order() {
        return order.stream().map(operations::get).toList();
    }

    /** Returns the possible states of the key before the last operation to return, when the order contains all others. */
    Set<Register> statesBeforeLast() {
        return statesBeforeLast;
    }

    /** Returns the last operation to return. */
    Operation last() {
        return operations.get(last);
    }

    private @Nullable State after(State state, int number) {
        Operation operation = operations.get(number);
        Register next =
                state.register().after(operation.ask(), operation.answer()).orElse(null);
        if (next == null
                || (state.beforeUnobserved().isPresent()
                        && isPreviousRedundant(state.beforeUnobserved().get(), operation, next))) {
            return null;
        }
        var lifted = (BitSet) state.lifted().clone();
        lifted.set(number);
        return new State(lifted, next, operation.hasReturned() ? Optional.empty() : Optional.of(state.register()));
    }

    /** Returns whether the unobserved operation right before this one makes no difference. */
    private static boolean isPreviousRedundant(Register before, Operation operation, Register next) {
        if (!(operation.ask() instanceof Ask.Write)) {
            return false; // a read observes the revision
        }
        boolean hasSameEffect = before.after(operation.ask(), operation.answer())
                .filter(other -> other.value().equals(next.value()))
                .isPresent();
        return hasSameEffect || (!operation.hasReturned() && next.value().equals(before.value()));
    }

    private boolean isRequired(Event call) {
        return operations.get(call.operation).hasReturned();
    }

    private static void lift(Event call) {
        call.remove();
        if (call.match != call) {
            call.match.remove();
        }
    }

    private static void unlift(Event call) {
        if (call.match != call) {
            call.match.restore();
        }
        call.restore();
    }
}
