// The rules that hold for every kind of change.
#include "models/audit/record_read.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/outcome_text.h"
#include "models/changes/undo_entry.h"
#include "models/operations/harm.h"
#include "tests/support/counter_change.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTest>

using namespace models;
using namespace models::changes;
using namespace Qt::StringLiterals;
using operations::Safety;
using tests::CounterRig;
using tests::SetCounter;

namespace {

/// It repeats a message once the counters hold any.
struct SetRepeatingCounter : SetCounter {
    Result<operations::Plan> plan(operations::Context& context) const {
        auto plan = TRY(SetCounter::plan(context));
        if (TRY(context.backend<tests::Counters>())->messages > 0)
            plan.harms.append({operations::HarmKind::Duplicates, u"A message arrives twice."_s});
        return plan;
    }
};

struct SetCounterInPart : SetCounter {
    Result<QString> apply(const client::ApprovedPlan& approved, operations::Context& context) const {
        context.noteLeftOut(u"Its history is missing."_s);
        return SetCounter::apply(approved, context);
    }
};

} // namespace

class PipelineTest : public QObject {
    Q_OBJECT
private slots:
    void theEntrySaysWhoAndHow() {
        CounterRig rig;
        rig.cluster.config.properties = {{u"security.protocol"_s, u"SASL_SSL"_s},
                                         {u"sasl.mechanisms"_s, u"PLAIN"_s},
                                         {u"sasl.username"_s, u"alice"_s}};
        rig.counters->values.insert(u"it's"_s, 0);
        QVERIFY(rig.run(SetCounter{u"it's"_s, 5}).has_value());
        const auto entry = rig.lastEntry();
        QCOMPARE(entry.samsaCommand, u"samsa counter set 'it'\\''s' 5 -c dev"_s);
        QCOMPARE(entry.principal, u"alice"_s);
        QCOMPARE(entry.via, u"test"_s);
        QVERIFY(!entry.actor.isEmpty());
        QCOMPARE(entry.undo, u"{\"kind\":\"SetCounter\",\"name\":\"it's\",\"value\":0,\"version\":1}"_s);
        QVERIFY(!(entry.before + entry.after + entry.leftBehind).contains(u"private"));
    }

    void confirmationFollowsTheHarm() {
        CounterRig rig;
        const auto typed = [&rig](Safety safety, bool production, const operations::Change& change) {
            rig.counters->safety = safety;
            rig.production = production;
            return rig.plan(change).value().typeToConfirm;
        };
        const SetCounter one{u"a"_s, 1};
        QCOMPARE(typed(Safety::Safe, true, one), QString());
        QCOMPARE(typed(Safety::Disruptive, false, one), QString());
        QCOMPARE(typed(Safety::Disruptive, true, one), u"a"_s);
        QCOMPARE(typed(Safety::Destructive, false, one), u"a"_s);
        QCOMPARE(typed(Safety::Destructive, false, makeBatch({one, SetCounter{u"b"_s, 1}})), u"dev"_s);
    }

    void aHarmIsRefusedUntilItIsAllowed() {
        CounterRig rig;
        rig.counters->messages = 1;
        const SetRepeatingCounter repeating{{u"a"_s, 1}};
        for (const auto& change : {operations::Change(repeating), makeBatch({SetCounter{u"b"_s, 1}, repeating})}) {
            auto plan = rig.plan(change).value();
            plan.allowed = {operations::HarmKind::Expiry};
            const Error refusal = rig.apply(plan).error();
            QVERIFY(refusal.code == ErrorCode::Refused && refusal.changedNothing);
            QVERIFY(refusal.why.endsWith(u"arrives twice. Samsa does this only if you allow it (--allow duplicates)."));
            QVERIFY(rig.entries().first().outcome == audit::Outcome::Refused);
        }
        QCOMPARE(rig.counters->writes, 0);
        QVERIFY(rig.apply(withHarmsAllowed(rig.plan(repeating).value())).has_value());
        QCOMPARE(rig.lastEntry().samsaCommand, u"samsa counter set a 1 --allow duplicates -c dev"_s);
    }

    void aHarmThatAppearsAfterThePlanIsRefused() {
        CounterRig rig;
        rig.counters->messages = 0;
        const auto plan = withHarmsAllowed(rig.plan(SetRepeatingCounter{{u"a"_s, 1}}).value());
        rig.counters->messages = 1;
        const Error refusal = rig.apply(plan).error();
        QVERIFY(refusal.code == ErrorCode::ChangedMeanwhile && refusal.why.endsWith(u"A message arrives twice."));
        QCOMPARE(rig.counters->writes, 0);
    }

    void aChangeThatLeavesSomethingOutIsIncomplete() {
        CounterRig rig;
        const auto plan = rig.plan(makeBatch({SetCounter{u"a"_s, 1}, SetCounterInPart{{u"b"_s, 1}}})).value();
        const auto applied = rig.apply(plan).value();
        QCOMPARE(applied.leftOut, QStringList{u"Its history is missing."_s});
        QVERIFY(outcomeText(plan, applied).contains(u"incomplete"));
        const auto entry = rig.entries().first();
        QVERIFY(entry.outcome == audit::Outcome::Incomplete && entry.detail.contains(u"history is missing"));
        QVERIFY(rig.apply(rig.pipeline().planUndo(entry).value()).has_value());
        QCOMPARE(rig.counters->values[u"b"_s], 0);
    }

    void aLockedClusterIsPlannedButNotChanged() {
        CounterRig rig;
        rig.locked = true;
        const auto plan = rig.plan(SetCounter{u"a"_s, 1});
        QVERIFY(plan.has_value());
        QVERIFY(rig.entries().isEmpty());
        QVERIFY(rig.apply(*plan).error().code == ErrorCode::ReadOnly);
        QCOMPARE(rig.counters->writes, 0);
        QVERIFY(rig.entries().first().outcome == audit::Outcome::Refused);
        QVERIFY(rig.pipeline().recordUnlock(u"for 15 minutes"_s).has_value());
        QCOMPARE(rig.entries().first().detail, u"unlocked for 15 minutes"_s);
        QCOMPARE(rig.registry.titleOfKind(rig.entries().first().kind), u"Unlock"_s);
    }

    void aRefusalSaysWhatChanged() {
        const auto refusal = [](const std::function<void(tests::Counters&)>& meanwhile) {
            CounterRig rig;
            rig.counters->messages = 100;
            const auto plan = rig.plan(SetCounter{u"a"_s, 1}).value();
            meanwhile(*rig.counters);
            const auto outcome = rig.apply(plan);
            const auto entry = rig.entries().first();
            const bool refused = !outcome && outcome.error().code == ErrorCode::ChangedMeanwhile &&
                                 rig.counters->writes == 0 && entry.outcome == audit::Outcome::Refused;
            return refused ? entry.detail : outcome ? u"applied"_s : outcome.error().why;
        };
        QCOMPARE(refusal([](auto& counters) { counters.generation = u"2"_s; }), u"the counters were replaced"_s);
        QCOMPARE(refusal([](auto& counters) { counters.messages = 111; }), u"it has grown"_s);
        QCOMPARE(refusal([](auto& counters) { counters.messages = 110; }), u"applied"_s);
        QCOMPARE(refusal([](auto& counters) { counters.messages = -1; }), u"applied"_s);
        QCOMPARE(refusal([](auto& counters) { counters.values[u"a"_s] = 7; }),
                 u"value is now 7, but was 0 when the plan was made"_s);
        QCOMPARE(refusal([](auto& counters) { counters.safety = Safety::Destructive; }), u"it would now delete data"_s);
    }

    void anEmptyTopicMustStayEmpty() {
        QCOMPARE(assumeMessageCount(u"orders"_s, 0).atMost, std::optional<qint64>(0));
        QCOMPARE(assumeMessageCount(u"orders"_s, 4000).atMost, std::optional<qint64>(5000));
    }

    void anUndoChecksTheAssumptionsToo() {
        CounterRig rig;
        rig.counters->messages = 0;
        QVERIFY(rig.run(SetCounter{u"a"_s, 1}).has_value());
        const auto undo = rig.planUndo().value();
        QCOMPARE(undo.title, u"Undo \u201cSet counter\u201d: Set a"_s);
        QCOMPARE(undo.samsaCommand, u"samsa undo 1 -c dev"_s);
        rig.counters->messages = 11;
        QCOMPARE(rig.planUndo().error().why, u"it has grown"_s);
        rig.counters->messages = 0;
        rig.counters->generation = u"2"_s;
        QCOMPARE(rig.planUndo().error().why, u"the counters were replaced"_s);
        QVERIFY(rig.apply(undo).error().code == ErrorCode::ChangedMeanwhile);
        rig.counters->generation = u"1"_s;
        rig.cluster.key = u"another"_s;
        QVERIFY(rig.planUndo().error().code == ErrorCode::Invalid);
    }

    void anUndoMarksExactlyItsEntry() {
        CounterRig rig;
        for (const int value : {1, 0, 1}) // The first and the third have the same undo.
            QVERIFY(rig.run(SetCounter{u"a"_s, value}).has_value());
        QCOMPARE(undoneBy(rig), (QList<qint64>{0, 0, 0}));
        const auto first = rig.entries().last();
        const auto undo = rig.pipeline().planUndo(first).value();
        QVERIFY(rig.apply(undo).has_value());
        QCOMPARE(undoneBy(rig), (QList<qint64>{4, 0, 0, 0}));

        rig.counters->values[u"a"_s] = 1; // The state alone would allow it again.
        QVERIFY(rig.pipeline().planUndo(first).error().why.contains(u"already"));
        QVERIFY(rig.apply(undo).error().why.contains(u"already"));
        QCOMPARE(rig.counters->values[u"a"_s], 1);
    }

    void anUndoCanBeUndone() {
        CounterRig rig;
        QVERIFY(rig.run(SetCounter{u"a"_s, 1}) && rig.undo() && rig.undo());
        QCOMPARE(rig.counters->values[u"a"_s], 1);
        QCOMPARE(undoneBy(rig), (QList<qint64>{0, 3, 0}));
        QVERIFY(rig.undo().has_value());
        QCOMPARE(rig.counters->values[u"a"_s], 0);
        QCOMPARE(undoneBy(rig), (QList<qint64>{2, 0, 4, 0}));
    }

    void undoWithoutAnIdWalksBackThroughTheChanges() {
        CounterRig rig;
        const auto last = [&rig] { return entryToUndo(*rig.audit, rig.cluster.key, 0); };
        QVERIFY(last().error().code == ErrorCode::NotFound);
        QVERIFY(rig.run(SetCounter{u"a"_s, 1}) && rig.run(SetCounter{u"a"_s, 2}) && !rig.run(SetCounter{u"a"_s, -1}));
        QVERIFY(rig.pipeline().recordUnlock({}).has_value());
        audit::recordRead(*rig.audit, rig.cluster.key, u"dev"_s, audit::kCopyKind, u"a"_s, {}).waitForFinished();
        for (const qint64 id : {2, 1}) {
            QCOMPARE(last().value().id, id);
            QVERIFY(rig.apply(rig.pipeline().planUndo(*last()).value()).has_value());
        }
        QCOMPARE(rig.counters->values[u"a"_s], 0);
        QCOMPARE(entryToUndo(*rig.audit, {}, 2).value().id, 2);
        QVERIFY(entryToUndo(*rig.audit, u"another"_s, 2).error().code == ErrorCode::Invalid);
        QVERIFY(entryToUndo(*rig.audit, {}, 99).error().code == ErrorCode::NotFound);

        // An earlier change is never undone in place of one that cannot be.
        QVERIFY(rig.run(SetCounter{u"a"_s, 3}).has_value());
        auto permanent = audit::newEntry(rig.cluster.key, u"dev"_s, u"DeleteTopic"_s, u"orders"_s);
        permanent.outcome = audit::Outcome::Done;
        permanent.undoText = u"Cannot be undone."_s;
        rig.audit->record({permanent}).waitForFinished();
        QCOMPARE(last().error().why, permanent.undoText);
    }

    void aBatchSaysEachThingOnce() {
        CounterRig rig;
        rig.counters->safety = Safety::Destructive;
        const auto plan = rig.plan(makeBatch({SetCounter{u"a"_s, 5}, SetCounter{u"b"_s, 5}})).value();
        QCOMPARE(plan.title, u"Set 2 counters"_s);
        QCOMPARE(plan.lines.first().what, u"a: value"_s);
        QCOMPARE(plan.assumptions.size(), 1);
        QCOMPARE(plan.losses, QStringList{u"The old value is lost. This applies to each of %1."_s.arg(
                                  QLocale().createSeparatedList({u"a"_s, u"b"_s}))});
        QCOMPARE(plan.samsaCommand, u"samsa counter set a 5 -c dev\nsamsa counter set b 5 -c dev"_s);
        QCOMPARE(outcomeText(plan, rig.apply(plan).value()), u"Changed a and 1 more: value=5"_s);
        QCOMPARE(rig.lastEntry().kind, u"SetCounter"_s);
        QVERIFY(rig.lastEntry().undo.contains(u"\"kind\":\"Together\""));
        QVERIFY(rig.undo().has_value());
        QCOMPARE(rig.counters->values.values(), (QList<int>{0, 0}));
        QCOMPARE(rig.run(makeBatch({SetCounter{u"a"_s, 1}, SetCounter{u"b"_s, -1}})).error().why,
                 u"1 of 2 changes were applied, then the one to b failed: it must not be negative"_s);
        QVERIFY(!rig.plan(makeBatch({})).has_value());
    }

    void anOutcomeThatWasNotSeenIsNotCalledDone() {
        operations::Plan plan;
        plan.title = u"Kill broker 2"_s;
        plan.doneText = u"Killed broker 2"_s;
        QCOMPARE(outcomeText(plan, {1, u"killed"_s, true}), u"Killed broker 2"_s);
        plan.target = u"dev/2"_s;
        QCOMPARE(outcomeText(plan, {1, u"dev/2 is gone"_s, true}), u"Killed broker 2"_s);
        QCOMPARE(outcomeText(plan, {1, u"running"_s, false}),
                 u"Kill broker 2: accepted, but the cluster does not show it yet (running)"_s);
    }

    void theLogIsListedAndDescribed() {
        CounterRig rig;
        QFile notes(rig.directory.filePath(u"audit.notes"_s));
        QVERIFY(notes.open(QIODevice::WriteOnly));
        notes.write(R"({"id":"8-1","startedMs":2000,"kind":"ResetCluster","cluster":"other","broker":-1})"
                    "\n");
        notes.close();
        QVERIFY(rig.run(SetCounter{u"a"_s, 1}) && rig.run(SetCounter{u"b"_s, 77}));
        const auto ids = [&rig](const CounterRig::Given& arguments) {
            QList<int> all;
            for (const QJsonValue row :
                 operations::toJson(rig.query("audit list", arguments).value()).value(u"entries").toArray())
                all.append(row[u"id"].toInt());
            return all;
        };
        QCOMPARE(ids({}), (QList<int>{3, 2}));
        rig.cluster.key.clear();
        QCOMPARE(ids({}), (QList<int>{3, 2, 1}));
        QCOMPARE(ids({{"of", "other"}}), QList<int>{1});
        QCOMPARE(ids({{"since", "1h"}}), (QList<int>{3, 2}));
        QCOMPARE(ids({{"kind", "set counter"}, {"words", "value=77"}}), QList<int>{3});
        QVERIFY(rig.query("audit list", {{"limit", "3"}})->sections.first().certainty.isExact());
        QVERIFY(!rig.query("audit list", {{"limit", "2"}})->sections.first().certainty.isExact());
        QVERIFY(rig.query("audit list", {{"kind", "Nonsense"}}).error().code == ErrorCode::Invalid);
        const auto entry = operations::toJson(rig.query("audit describe", {{"id", "3"}}).value());
        QCOMPARE(entry[u"values"][0][u"after"].toString(), u"77"_s);
        QVERIFY(entry[u"entry"][u"principal"].isNull());
        QVERIFY(entry[u"entry"][u"canUndo"].toBool());
    }

    void theServiceEndsLongAndHangingWork() {
        CounterRig rig;
        rig.counters->gated = true;
        const auto stopped = std::make_shared<std::atomic<bool>>(false);
        int answers = 0;
        {
            ChangeService service(rig.target(), rig.audit.get());
            service.plan(Stoppable{{u"a"_s, 1}, stopped}, this, [&answers](const auto&) { ++answers; });
            service.plan(SetCounter{u"b"_s, 1}, this, [&answers](const auto&) { ++answers; });
            QTRY_COMPARE_WITH_TIMEOUT(Stoppable::started.load(), 1, 20'000);
        }
        QVERIFY(*stopped);
        QVERIFY(!rig.counters->gated); // The back end was cancelled.
        QTRY_COMPARE_WITH_TIMEOUT(answers, 2, 20'000);
    }

private:
    struct Stoppable : SetCounter {
        std::shared_ptr<std::atomic<bool>> stopped;
        static inline std::atomic<int> started = 0;
        Result<operations::Plan> plan(operations::Context& context) const {
            TRY(context.backend<tests::Counters>());
            ++started;
            stopped->wait(false);
            return fail(ErrorCode::Cancelled, {}, {});
        }
        void stop() const {
            *stopped = true;
            stopped->notify_all();
        }
    };
    /// Oldest first.
    static QList<qint64> undoneBy(const CounterRig& rig) {
        QList<qint64> all;
        for (const auto& entry : rig.entries())
            all.prepend(entry.undoneBy);
        return all;
    }
};

SAMSA_TEST(PipelineTest)
#include "pipeline_test.moc"
