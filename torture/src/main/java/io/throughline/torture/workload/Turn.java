package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One step of a workload on one key or one group of keys: a call or two. Stateless. */
enum Turn {

    /** Gets, puts, removes, and replaces what was just read. */
    REGISTER {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            int dice = random.nextInt(100);
            if (dice < 40) {
                hands.perform(key, new Action.Get(null));
            } else if (dice < 70) {
                hands.perform(key, new Action.Put(fresh.get()));
            } else if (dice < 78) {
                hands.perform(key, new Action.Remove());
            } else {
                read(hands, key).ifPresent(seen -> replace(hands, key, seen.text(), fresh.get()));
            }
        }
    },

    /** Gets, puts and removes: no condition, so that clients of any kind may share the key. */
    UNCONDITIONAL {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            int dice = random.nextInt(100);
            if (dice < 50) {
                hands.perform(key, new Action.Get(null));
            } else if (dice < 94) {
                hands.perform(key, new Action.Put(fresh.get()));
            } else {
                hands.perform(key, new Action.Remove());
            }
        }
    },

    /** Appends to a list in the value, by compare-and-set. */
    LIST {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            read(hands, key)
                    .ifPresent(seen -> replace(
                            hands,
                            key,
                            seen.text(),
                            seen.text() == null ? fresh.get() : seen.text() + "," + fresh.get()));
        }
    },

    /** Counts with an entry processor, and looks now and then. */
    COUNTER {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(key, random.nextInt(100) < 70 ? new Action.Increment(0) : new Action.Get(null));
        }
    },

    INCREMENT {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(key, new Action.Increment(0));
        }
    },

    /** Whoever comes first has it for good. */
    CLAIM {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            if (random.nextInt(100) < 30) {
                hands.perform(key, new Action.Get(null));
            } else {
                replace(hands, key, null, fresh.get());
            }
        }
    },

    /** A value once and for all, then reads. */
    ONCE {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(key, new Action.Put(fresh.get()));
            hands.perform(key, new Action.Get(null));
        }
    },

    /** A put that the table's constraint refuses, and a get that must not see it. */
    INVALID {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(key, new Action.Put(Action.Put.INVALID + fresh.get()));
            hands.perform(key, new Action.Get(null));
        }
    },

    READ {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(key, new Action.Get(null));
        }
    },
    WRITE {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(key, random.nextInt(100) < 80 ? new Action.Put(fresh.get()) : new Action.Remove());
        }
    },
    BULK {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.BULK.draw(group, random, fresh));
        }
    },
    SUM {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.SUM.draw(group, random, fresh));
        }
    },
    LOCKED {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.LOCKED.draw(group, random, fresh));
        }
    },
    ROUTED {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.ROUTED.draw(group, random, fresh));
        }
    },

    XA {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.XA.draw(group, random, fresh));
        }
    },
    REJECTED {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.REJECTED.draw(group, random, fresh));
        }
    },
    MASKED {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.MASKED.draw(group, random, fresh));
        }
    },
    PLAIN {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.PLAIN.draw(group, random, fresh));
        }
    },
    HOT_REGISTER {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            HotKeys.register(hands, group, random, fresh);
        }
    },
    HOT_COUNTER {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            HotKeys.counter(hands, group, random);
        }
    },
    HOT_READ {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            HotKeys.read(hands, group);
        }
    },
    /** The resilient map's calls on several keys of one partition, beside its calls on one of them. */
    RESILIENT_BULK {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            List<String> keys = KeyGroups.keys(group, 3);
            int dice = random.nextInt(100);
            if (dice < 45) {
                hands.perform(Request.ofEach(Call.GET_ALL, keys, () -> new Action.Get(null)));
            } else if (dice < 55) {
                hands.perform(Request.ofEach(Call.PUT_ALL_DIRECT, keys, () -> new Action.Put(fresh.get())));
            } else if (dice < 80) {
                hands.perform(Request.ofEach(Call.PUT_ALL, keys, () -> new Action.Put(fresh.get())));
            } else {
                UNCONDITIONAL.take(hands, keys.get(random.nextInt(keys.size())), random, fresh);
            }
        }
    },
    PUT_DIRECT {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(new Request(Call.PUT_ALL_DIRECT, Map.of(key, new Action.Put(fresh.get()))));
        }
    },

    /** Deletes a key of a plain map by {@code evict}. */
    EVICT {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(new Request(Call.EVICT, Map.of(key, new Action.Remove())));
        }
    },
    DESTROYED {
        @Override
        void take(Hands hands, String group, Random random, Supplier<String> fresh) {
            hands.perform(CallMix.DESTROYED.draw(group, random, fresh));
        }
    },
    /** Gets, removes, and writes with or without a time to live. */
    TIMED {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(TimedKeys.singleCall(key, random, fresh));
        }
    },

    /** The same, and now and then a read of the whole map. */
    TIMED_OR_WHOLE_MAP {
        @Override
        void take(Hands hands, String key, Random random, Supplier<String> fresh) {
            hands.perform(
                    random.nextInt(100) < 5
                            ? TimedKeys.wholeMapCall(key, random)
                            : TimedKeys.singleCall(key, random, fresh));
        }
    };

    /** @param fresh gives a value that no other write has, so that a read tells which write it saw */
    abstract void take(Hands hands, String key, Random random, Supplier<String> fresh);

    /** @param text null where the key is absent */
    private record Seen(@Nullable String text) {}

    private static Optional<Seen> read(Hands hands, String key) {
        Operation read = hands.perform(key, new Action.Get(null));
        return read.outcome() == AnswerKind.OK && read.action() instanceof Action.Get got
                ? Optional.of(new Seen(got.seen()))
                : Optional.empty();
    }

    private static void replace(Hands hands, String key, @Nullable String expected, String value) {
        hands.perform(key, new Action.ReplaceIfSame(expected, value, false));
    }
}
