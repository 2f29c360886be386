package io.throughline.torture.model;

import java.util.List;
import java.util.Set;

/** All rules together: from a state, every one that can follow. */
final class Protocol implements Model<State> {

    private final Setting setting;
    private final List<Rules> rules;

    Protocol(Scenario scenario, Set<Mechanism> missing) {
        this.setting = new Setting(scenario, missing);
        Judge judge = new Judge(setting);
        Answers answers = new Answers(setting, judge);
        Duties duties = new Duties(setting);
        this.rules = List.of(
                new PlainClientRules(setting, answers),
                new ResilientClientRules(setting, answers),
                new RequestRules(setting, answers),
                new StoreRules(setting, answers, duties),
                new LoadRules(setting, answers, duties),
                new ShardRules(setting, answers, judge),
                new BackupRules(setting, answers),
                new FailureRules(setting),
                new TimeRules(setting));
    }

    @Override
    public State begin() {
        return setting.begin();
    }

    @Override
    public List<Move<State>> next(State state) {
        return next(state, Moves.silent());
    }

    @Override
    public List<Move<State>> told(State state) {
        return next(state, Moves.told());
    }

    @Override
    public List<Property> broken(State state) {
        return state.ledger().broken();
    }

    private List<Move<State>> next(State state, Moves moves) {
        rules.forEach(each -> each.next(state, moves));
        return moves.list();
    }
}
