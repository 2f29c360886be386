package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.query.Predicate;
import com.hazelcast.query.impl.PredicateBuilderImpl;
import com.hazelcast.query.impl.predicates.AbstractPredicate;
import com.hazelcast.query.impl.predicates.AndPredicate;
import com.hazelcast.query.impl.predicates.NotPredicate;
import com.hazelcast.query.impl.predicates.OrPredicate;
import com.hazelcast.query.impl.predicates.PagingPredicateImpl;
import com.hazelcast.query.impl.predicates.SqlPredicate;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** Takes Hazelcast's predicates apart. Classes are compared exactly, because a user's subclass may accept other entries. */
@SuppressWarnings({"rawtypes", "unchecked"}) // Hazelcast's query classes use raw types.
public final class PredicateTrees {

    private PredicateTrees() {}

    /** Returns a copy in which each predicate that has no parts is replaced. */
    static Predicate replaceLeaves(Predicate predicate, UnaryOperator<Predicate> replacement) {
        Predicate plain = unwrapped(predicate);
        UnaryOperator<Predicate[]> each = parts -> Arrays.stream(parts)
                .map(part -> replaceLeaves(part, replacement))
                .toArray(Predicate[]::new);
        if (plain instanceof AndPredicate and) {
            return new AndPredicate(each.apply(and.getPredicates()));
        } else if (plain instanceof OrPredicate or) {
            return new OrPredicate(each.apply(or.getPredicates()));
        } else if (plain instanceof NotPredicate not) {
            return new NotPredicate(replaceLeaves(not.getPredicate(), replacement));
        } else if (plain instanceof PagingPredicateImpl paging
                && plain.getClass() == PagingPredicateImpl.class
                && paging.getPredicate() != null) {
            return withInner(paging, replaceLeaves(paging.getPredicate(), replacement));
        }
        return replacement.apply(plain);
    }

    /** Returns what {@code Predicates.sql} or a builder has made. Any other predicate is returned as it is. */
    public static Predicate unwrapped(Predicate predicate) {
        if (predicate.getClass() == SqlPredicate.class) {
            return ((SqlPredicate) predicate).getPredicate();
        }
        if (predicate.getClass() == PredicateBuilderImpl.class) {
            List<Predicate> built = (List<Predicate>) field(PredicateBuilderImpl.class, "lsPredicates", predicate);
            return built.isEmpty() ? predicate : unwrapped(built.get(0));
        }
        return predicate;
    }

    static <K, V> Predicate<K, V> withInner(PagingPredicateImpl<K, V> paging, Predicate<K, V> inner) {
        return new PagingPredicateImpl<>(
                paging.getAnchorList(),
                inner,
                paging.getComparator(),
                paging.getPageSize(),
                paging.getPage(),
                paging.getIterationType(),
                paging.getUserCodeNamespace());
    }

    public static String attributeOf(AbstractPredicate predicate) {
        return (String) field(AbstractPredicate.class, "attributeName", predicate);
    }

    private static Object field(Class<?> declaring, String name, Object owner) {
        try {
            return PrivateFields.get(declaring, name, owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Hazelcast has no field " + name + " in " + declaring.getName(), e);
        }
    }
}
