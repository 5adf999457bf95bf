// A plan never says that it knows every group when it does not.
#include "models/replay/plan_readers.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class PlanReadersTest : public QObject {
    Q_OBJECT

    static QString effects(const wire::AllGroups& groups, const QString& target = u"orders"_s) {
        replay::Prepared part;
        part.order.sourceTopic = u"orders"_s;
        part.order.targetTopic = target;
        part.withinCluster = true;
        part.messagesLeft = 1;
        QStringList all;
        for (const auto& each : replay::readersOf({part}, groups))
            all << each.name + u": "_s + each.effect;
        return all.join(u'\n');
    }

private slots:
    void groupsWithOffsetsOrMembersAreNamed() {
        wire::AllGroups groups;
        const QList<client::CommittedOffset> offsets{{{u"orders"_s, 0}, 5, -1, {}, {}}};
        groups.committed.insert(u"billing"_s, offsets);
        groups.committed.insert(u"samsa-replay-r-1"_s, offsets);
        groups.descriptions.append({u"new"_s, {}, {}, {}, {{{}, {}, {}, {}, {{u"audit"_s, 0}}}}, {}});
        QCOMPARE(effects(groups), u"billing: It will get the message a second time."_s);
        QCOMPARE(effects(groups, u"audit"_s), u"new: It will get this message."_s);
        QCOMPARE(effects(groups, u"other"_s), QString());
    }

    void whatIsUnknownIsSaid() {
        wire::AllGroups groups;
        groups.committed.insert(u"hidden"_s, fail(ErrorCode::NotAuthorized, {}, {}));
        QCOMPARE(effects(groups), u"Other groups: There may be more, because the offsets of hidden cannot be read."_s);
        QCOMPARE(effects({{}, Certainty::unknown(u"no broker answers"_s)}),
                 u"Groups: Samsa could not list them: no broker answers."_s);
    }
};

SAMSA_TEST(PlanReadersTest)
#include "plan_readers_test.moc"
