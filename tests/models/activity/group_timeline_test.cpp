// How exact the points of `samsa group timeline` say they are.
#include "models/activity/period_options.h"
#include "tests/models/activity/scripted_group.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using tests::ScriptedGroup;

namespace models::activity {
void declareGroupTimelineQuery(operations::Registry& registry);
}

class GroupTimelineTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kStartMs = 1'700'000'040'000;

    std::shared_ptr<ScriptedGroup> m_group;

    static qint64 at(double minutes) { return kStartMs + static_cast<qint64>(minutes * series::kMinuteMs); }

    /// A column of the steps from minute 4 to minute 8. A "~" marks a step that is not exact.
    QString pointsOf(const QString& column) {
        m_group->offsets->nowMs = at(8);
        operations::Registry registry;
        activity::declareGroupTimelineQuery(registry);
        const auto timeAt = [](int minutes) { return QDateTime::fromMSecsSinceEpoch(at(minutes)).toUTC(); };
        operations::Arguments arguments;
        arguments.add(u"group"_s, m_group->name);
        arguments.add(u"from"_s, timeAt(4).toString(Qt::ISODate));
        arguments.add(u"until"_s, timeAt(8).toString(Qt::ISODate));
        arguments.add(u"step"_s, u"1m"_s);
        const auto backends = std::make_shared<operations::Backends>();
        backends->provide<activity::Reconstructor>([this]() -> Result<std::shared_ptr<activity::Reconstructor>> {
            return std::make_shared<activity::Reconstructor>(m_group->offsets, m_group, nullptr);
        });
        operations::Context context({}, backends);
        const PlainTable table = registry.find(u"group timeline"_s)->query(arguments, context)->sections.first().table;
        const auto indexOf = [&table](const QString& id) {
            return std::ranges::find(table.columns, id, &Column::id) - table.columns.begin();
        };
        QStringList words;
        for (const PlainRow& row : table.rows)
            words.append((row.cells[indexOf(u"exact"_s)].json.toBool() ? u""_s : u"~"_s) +
                         row.cells[indexOf(column)].text);
        return words.join(u'|');
    }

private slots:
    void init() { m_group = std::make_shared<ScriptedGroup>(kStartMs); }

    void aResendAtAnEdgeMakesBothStepsApproximate() {
        m_group->run(at(0), at(6));
        m_group->write(QList<qint64>(50, at(-120)));
        m_group->run(at(6), at(8));
        QCOMPARE(pointsOf(u"written"_s).section(u'|', 1), u"~110|~60|60"_s);
    }

    void aCommitAcrossAnEdgeDoesNotTellOnWhichSideABurstWasRead() {
        m_group->run(at(0), at(6) - 5000);
        m_group->run(at(6) - 5000, at(6), false);
        m_group->write(QList<qint64>(100, at(6) + 100));
        m_group->commit(at(6) + 2000, m_group->log().timestamps.size());
        m_group->run(at(6), at(8));
        QCOMPARE(pointsOf(u"written"_s), u"60|~60|~160|60"_s);
    }

    void whatWasReadSinceTheLastCommitIsOnlyALowerBound() {
        m_group->run(at(0), at(7) + 50'000);
        m_group->run(at(7) + 50'000, at(8), false);
        QCOMPARE(pointsOf(u"read"_s), u"60|60|60|~\u2265 50"_s);
    }
};

SAMSA_TEST(GroupTimelineTest)
#include "group_timeline_test.moc"
