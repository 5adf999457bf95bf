// One group's page: its headline, rows that agree with it, and the way to the message that it is stuck on.
#include "models/activity/incident_period.h"
#include "models/activity/past_request.h"
#include "models/alerts/monitor.h"
#include "models/base/doubt_role.h"
#include "models/changes/change_service.h"
#include "models/groups/group_table_model.h"
#include "models/inventory/inventory.h"
#include "models/timeline/timeline.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/played_group.h"
#include "tests/support/test_registry.h"
#include "ui/charts/time_chart.h"
#include "ui/groups/cause_card.h"
#include "ui/groups/evidence_card.h"
#include "ui/groups/evidence_choice.h"
#include "ui/groups/groups_page.h"
#include "ui/groups/happened_list.h"
#include "ui/groups/headline_card.h"
#include "ui/groups/timeline_card.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QSignalSpy>
#include <QTest>
#include <QTreeWidget>

using namespace models;
using namespace Qt::StringLiterals;

class GroupViewTest : public QObject {
    Q_OBJECT
    using Partitions = groups::GroupPartitionTableModel;
    using Members = groups::GroupMemberTableModel;
    using Kind = ui::groups::EvidenceRequest::Kind;

    static QString textOf(const QWidget& widget) {
        QStringList texts;
        for (const auto* label : widget.findChildren<ui::widgets::PlainLabel*>())
            if (label->isVisible())
                texts << label->text();
        return texts.join(u'|');
    }
    static QString doubtsOf(const QWidget& widget) {
        QStringList reasons;
        for (const auto* doubt : widget.findChildren<ui::widgets::Doubt*>())
            if (doubt->isVisible())
                reasons << doubt->accessibleDescription();
        return reasons.join(u'|');
    }
    struct OpenGroup {
        tests::FakePageContext context;
        session::ClusterSession session{{.key = u"here"_s, .name = u"here"_s, .client = {}}};
        changes::ChangeService changes{workbench::targetOf(&session), nullptr};
        models::alerts::Monitor alerts{&session, nullptr};
        ui::groups::GroupsPage page{context, &session, &changes, &alerts, nullptr};

        /// warehouse-1 reads its two partitions at these rates, and warehouse-2 keeps up in two others.
        OpenGroup(int first, int second, const QString& type = u"classic"_s) {
            tests::playGroup(session, u"warehouse"_s,
                             {{{u"orders"_s, 0}, u"warehouse-1"_s, 10, first},
                              {{u"orders"_s, 1}, u"warehouse-1"_s, 10, second},
                              {{u"orders"_s, 2}, u"warehouse-2"_s, 10, 10},
                              {{u"orders"_s, 3}, u"warehouse-2"_s, 10, 10}},
                             {}, {}, type);
            page.resize(1240, 800);
            page.open({u"here"_s, u"groups"_s, u"warehouse"_s, {}});
            page.show();
        }
        ui::widgets::TableView* table(const QString& name) const {
            const auto all = page.findChildren<ui::widgets::TableView*>();
            return *std::ranges::find(all, name, &QWidget::accessibleName);
        }
        QStringList column(const QString& name, int column, int role = Qt::DisplayRole) const {
            const auto* model = table(name)->source();
            QStringList cells;
            for (int row = 0; row < model->rowCount(); ++row)
                cells.append(model->index(row, column).data(role).toString());
            return cells;
        }
        QStringList states() const { return column(u"Lag by partition"_s, Partitions::VerdictColumn, StateRole); }
    };

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void aHealthyGroupRaisesNoAlarm() {
        const OpenGroup open(10, 10);
        QVERIFY(open.page.header().pills.first().tone == ui::theme::Tone::Good);
        QCOMPARE(open.states(), QStringList(4, u"ok"_s));
        QCOMPARE(open.page.header().pills.size(), 1);
        QVERIFY(open.page.findChild<ui::groups::CauseCard*>()->isHidden());
        QVERIFY(!open.context.registry.find(u"groups.skip"_s)->isEnabled());
    }

    void theRowsOfASlowMemberAgreeWithTheHeadline() {
        OpenGroup open(4, 4);
        QCOMPARE(open.page.header().pills.first().text, u"falling behind"_s);
        const auto* card = open.page.findChild<ui::groups::CauseCard*>();
        QVERIFY2(textOf(*card).contains(u"warehouse-1"), qPrintable(textOf(*card)));
        QVERIFY(textOf(*open.page.findChild<ui::groups::GroupHeadlineCard*>()).contains(u"2,160"));
        QCOMPARE(open.states(), (QStringList{u"warning"_s, u"warning"_s, u"ok"_s, u"ok"_s}));
        QCOMPARE(open.column(u"Members"_s, Members::LagColumn), (QStringList{u"2,160"_s, u"0"_s}));
        card->findChild<ui::widgets::Button*>()->click();
        QCOMPARE(open.table(u"Members"_s)->currentKey(), u"warehouse-1"_s);

        open.page.open({u"here"_s, u"groups"_s, {}, {{u"only"_s, u"behind"_s}}});
        QCOMPARE(open.table(u"Consumer groups"_s)->shownCount(), 1);
        QCOMPARE(open.column(u"Consumer groups"_s, groups::GroupTableModel::VerdictColumn), {u"falling behind"_s});
    }

    void theAdviceToUndoAChangeHasItsButton() {
        OpenGroup open(0, 0);
        const qint64 timeMs = open.session.timeline()->groupOf(u"warehouse"_s)->fromMs;
        const timeline::ClusterChange::Item quota{.subject = inventory::subjectOf({{u"client-id"_s, u"warehouse-1"_s}}),
                                                  .name = u"consumer_byte_rate"_s,
                                                  .after = u"10"_s,
                                                  .fromMs = timeMs,
                                                  .toMs = timeMs};
        open.session.setChanges({{.id = 7,
                                  .kind = timeline::ClusterChange::Kind::Quota,
                                  .items = {quota},
                                  .fromMs = timeMs,
                                  .toMs = timeMs,
                                  .canUndo = true}});
        open.page.open({u"here"_s, u"groups"_s, {}, {}});
        open.page.open({u"here"_s, u"groups"_s, u"warehouse"_s, {}});
        const auto* card = open.page.findChild<ui::groups::CauseCard*>();
        QTRY_VERIFY2(textOf(*card).contains(u"Undo that change"), qPrintable(textOf(*card)));
        auto* button = card->findChild<ui::widgets::Button*>();
        QVERIFY(button->isVisible() && button->text().startsWith(u"Undo the change"));
        button->click(); // The session is not connected, so the flow answers with a refusal.
        QTRY_VERIFY(!open.context.notices.isEmpty());
    }

    void aStalledPartitionLeadsToItsMessage() {
        OpenGroup open(10, 0);
        QCOMPARE(open.states(), (QStringList{u"ok"_s, u"error"_s, u"ok"_s, u"ok"_s}));
        auto* table = open.table(u"Lag by partition"_s);
        QVERIFY(table->selectKey(u"orders-1"_s));
        QTest::keyClick(table, Qt::Key_Return);
        QCOMPARE(open.context.went.toText(), u"samsa:here/messages/orders?offset=1000&partition=1"_s);
        open.context.registry.find(u"groups.topic"_s)->trigger();
        QCOMPARE(open.context.went.toText(), u"samsa:here/partitions/orders?selected=orders-1"_s);
    }

    void theMembersOfAShareGroupHaveNoLagOfTheirOwn() {
        const OpenGroup open(4, 4, u"share"_s);
        QCOMPARE(open.column(u"Members"_s, Members::ClientColumn), (QStringList{u"warehouse-1"_s, u"warehouse-2"_s}));
        QVERIFY(open.table(u"Members"_s)->isColumnHidden(Members::LagColumn));
        QCOMPARE(open.column(u"Lag by partition"_s, Partitions::MemberColumn), QStringList(4, u"shared"_s));
    }

    void messagesAreReadOnlyWhereTheGroupWaits() {
        session::Group group;
        diagnosis::Diagnosis seen;
        for (const int id : {0, 1}) {
            group.partitions.append({{u"orders"_s, id}, 72, 100, 28, {}, {}, {}, -1, false, {}});
            seen.partitions.emplaceBack().partition = {u"orders"_s, id};
        }
        ui::groups::EvidenceChoice choice;
        const auto choose = [&](diagnosis::Cause cause, qint64 laterMs) {
            seen.partitions[1].cause = cause;
            seen.takenMs += laterMs;
            return choice.choose(group, seen, {});
        };
        QVERIFY(choose(diagnosis::Cause::Unknown, 0).kind == Kind::None);
        QVERIFY(choose(diagnosis::Cause::Harmless, 60000).kind == Kind::None);
        const ui::groups::EvidenceRequest waiting{Kind::Message, {u"orders"_s, 1}, 72};
        QVERIFY(choose(diagnosis::Cause::Unknown, 0) == waiting);
        QVERIFY(choose(diagnosis::Cause::None, 1000) == waiting); // It stays while the group is being stopped.
        ++group.partitions[1].committed;
        QVERIFY(choose(diagnosis::Cause::Unknown, 1000).kind == Kind::None);
        QVERIFY(choose(diagnosis::Cause::HotPartition, 1000).kind == Kind::Keys);
        QVERIFY(choose(diagnosis::Cause::Stuck, 1000).kind == Kind::Message);
        group.type = u"Share"_s;
        QVERIFY(choose(diagnosis::Cause::Stuck, 1000).kind == Kind::None);
    }

    void onlyAUsefulFigureGetsATile() {
        using Estimate = diagnosis::Estimate;
        ui::groups::GroupHeadlineCard card;
        card.resize(1200, 80);
        card.show();
        diagnosis::Diagnosis seen{.lag = {0, {}},
                                  .catchUp = {.kind = Estimate::Kind::Already, .text = u"It keeps up"_s},
                                  .expiry = {.kind = Estimate::Kind::Never, .text = u"Not at this rate"_s}};
        card.showFigures(seen, {0, {}});
        QCOMPARE(textOf(card), u"|Lag|0");
        seen.lag = {1109, Certainty::atMost(u"the topic has gaps"_s)};
        seen.expiry = {Estimate::Kind::Within, 13 * series::kDayMs, -1, u"in about 13 days"_s};
        card.showFigures(seen, {90'000, {}});
        QCOMPARE(textOf(card), u"|Lag|1,109|Behind|1 min 30 s");
        QTRY_COMPARE(doubtsOf(card), u"The true figure may be lower because the topic has gaps.");
        seen.expiry = {Estimate::Kind::Within, 0, 36'500 * series::kDayMs, u"within 36,500 days"_s};
        card.showFigures(seen, {90'000, {}});
        QVERIFY(!textOf(card).contains(u"expire"));
        seen.expiry = {Estimate::Kind::Within, 25 * series::kMinuteMs, -1, u"in about 25 min"_s};
        seen.lag = {0, Certainty::atLeast(u"a topic is hidden"_s)};
        card.showFigures(seen, {});
        QCOMPARE(textOf(card), u"|Lag|\u2013|Unread messages expire|in about 25 min");
    }

    void twoCausesGiveTheirCommonAdviceOnce() {
        const diagnosis::NextStep step{.text = u"Run more consumers."_s};
        const diagnosis::Finding loss{.cause = diagnosis::Cause::Expired, .sentence = u"Lost."_s, .next = step};
        const diagnosis::Finding slow{.cause = diagnosis::Cause::TooSlow, .sentence = u"Slow."_s, .next = step};
        ui::groups::CauseCard card;
        card.showFindings({loss, slow}, {});
        QCOMPARE(textOf(card), u"Why|Lost.|Run more consumers.|Slow.");
    }

    void aCellMarksItsDoubtWithoutASign() {
        session::Group group;
        group.partitions.append({{u"orders"_s, 3}, 72, 100, 28, {}, {}, {}});
        group.partitions[0].lagCertainty = Certainty::atMost(u"the topic has gaps"_s);
        Partitions model;
        model.show(group, {});
        QCOMPARE(model.index(0, Partitions::PartitionColumn).data().toString(), u"orders-3");
        QCOMPARE(model.index(0, Partitions::LagColumn).data().toString(), u"28");
        QVERIFY(model.index(0, Partitions::LagColumn).data(kDoubtRole).toString().contains(u"gaps"));
    }

    void thePeriodIsThatOfTheIncidentOrOfAYoungGroup() {
        using Event = activity::GroupEvent;
        constexpr qint64 kNow = 1'800'000'000'000;
        const auto ago = [](qint64 minutes) { return kNow - minutes * series::kMinuteMs; };
        const auto startOf = [](const QList<Event>& events, const models::activity::GroupDates& dates = {}) {
            return models::activity::periodStartMs(events, dates, kNow);
        };
        const Event deployment{.kind = Event::Kind::MembersChanged, .timeMs = ago(300), .untilMs = ago(300)};
        const Event ended{.kind = Event::Kind::Stopped, .timeMs = ago(200), .untilMs = ago(160)};
        Event open{.kind = Event::Kind::Stalled, .timeMs = ago(120)};
        QCOMPARE(startOf({deployment}), 0);
        QCOMPARE(startOf({deployment}, {.knownSinceMs = ago(3)}), ago(3));
        QCOMPARE(startOf({deployment, ended}), ago(210));
        QCOMPARE(startOf({ended, open}), ago(150));
        QCOMPARE(startOf({open}, {.knownSinceMs = ago(125)}), ago(125));
        open.beganEarlier = true;
        QCOMPARE(startOf({open}, {.unreadSinceMs = ago(400)}), ago(500));

        const OpenGroup stalled(10, 0);
        QVERIFY(stalled.page.findChild<ui::charts::TimeAxis*>()->spanMs() < 15 * series::kMinuteMs);
        QCOMPARE(stalled.page.location().toText(), u"samsa:here/groups/warehouse"_s);
    }

    void aMessageThatDiffersIsPreferred() {
        session::Group group;
        diagnosis::Diagnosis seen;
        for (const int id : {0, 1}) {
            group.partitions.append({{u"orders"_s, id}, 72, 100, 28, {}, {}, {}, -1, false, {}});
            seen.partitions.emplaceBack() = {{u"orders"_s, id}, diagnosis::Cause::Stuck};
            seen.findings[0].partitions.append(group.partitions.last().partition);
        }
        ui::groups::EvidenceChoice choice;
        const auto chosen = [&] { return choice.choose(group, seen, {}).partition.partition; };
        QCOMPARE(chosen(), 0);
        QVERIFY(choice.passOver());
        QCOMPARE(chosen(), 1);
        QVERIFY(choice.passOver());
        QCOMPARE(chosen(), 0); // None differs, so the diagnosis decides.
        QVERIFY(!choice.passOver());
        QCOMPARE(choice.choose(group, seen, group.partitions[1].partition).partition.partition, 1);
    }

    void theChartShowsTheSeriesOfTheSession() {
        constexpr qint64 kNow = 1'800'000'000'000;
        const timeline::Timeline seen;
        series::MetricsStore measured;
        measured.add({{timeline::Timeline::writtenKey(u"billing"_s), {kNow - 60'000, kNow, 60 * 57}},
                      {seen.readKey(u"billing"_s), {kNow - 60'000, kNow - 10'000, 50 * 51}}});
        ui::charts::TimeAxis axis;
        axis.tick(kNow);
        activity::PastRequest past(nullptr, nullptr);
        ui::groups::TimelineCard card(&measured, &axis, &past);
        card.show();
        card.showGroup({.group = u"billing"_s}, seen);
        const auto* rates = card.findChildren<ui::charts::TimeChart*>().last();
        const QString summary = rates->summary();
        QVERIFY(!card.knowsWholePeriod());
        QVERIFY2(summary.contains(u"written now 57/s") && summary.contains(u"read now 51/s"), qPrintable(summary));
        card.showGroup({.group = u"billing"_s, .topic = u"orders"_s}, seen);
        QCOMPARE(rates->lines().last().key.entity, u"orders/billing"_s);
    }

    void thePeriodFollowsLinks() {
        OpenGroup open(10, 10);
        const auto* axis = open.page.findChild<ui::charts::TimeAxis*>();
        QCOMPARE(axis->spanMs(), 6 * series::kHourMs);
        QCOMPARE(open.page.header().actions.size() - open.page.header().quiet.size(), 2);
        open.page.open({u"here"_s, u"groups"_s, u"warehouse"_s, {{u"period"_s, u"1d"_s}}});
        open.page.open({u"here"_s, u"groups"_s, u"warehouse"_s, {}});
        QCOMPARE(axis->spanMs(), series::kDayMs);
        QCOMPARE(open.page.location().toText(), u"samsa:here/groups/warehouse?period=1d"_s);
    }

    void closeEventsShareAMarkThatMovesTheCursor() {
        using Event = activity::GroupEvent;
        constexpr qint64 kNow = 1'800'000'000'000;
        const series::MetricsStore measured;
        ui::charts::TimeAxis axis;
        axis.setDefaultSpan(6 * series::kHourMs);
        axis.tick(kNow);
        activity::PastRequest past(nullptr, nullptr);
        ui::groups::TimelineCard card(&measured, &axis, &past);
        card.resize(800, 450);
        card.show();
        ui::groups::GroupEvents events;
        for (int i = 0; i < 30; ++i)
            events.append({.kind = Event::Kind::Expired, .timeMs = kNow - 14'400'000 + i * 1000, .label = u"Lost"_s});
        events.append({.kind = Event::Kind::MembersChanged, .timeMs = kNow - series::kHourMs, .label = u"New"_s});
        card.showEvents(events);
        auto* lanes = card.findChild<ui::groups::EventLanes*>();
        QTRY_COMPARE(lanes->marks().size(), 2);
        const auto first = lanes->marks().first();
        QCOMPARE(first.text, u"Lost +29"_s);
        QTest::mouseClick(lanes, Qt::LeftButton, {}, QPoint(first.x, first.top + 5));
        QCOMPARE(axis.cursorMs(), events.first().timeMs);
        QTest::keyClick(lanes, Qt::Key_Right);
        QCOMPARE(axis.cursorMs(), events.last().timeMs);

        constexpr qint64 kJoinedMs = kNow - series::kHourMs;
        timeline::GroupState deployed;
        deployed.departed = {{.id = u"old"_s, .joinedMs = kJoinedMs, .leftMs = kJoinedMs + 60'000}};
        deployed.members = {{.id = u"new"_s, .joinedMs = kJoinedMs + 60'000}};
        events = activity::changesOf(deployed);
        card.showEvents(events);
        QCOMPARE(lanes->marks().first().text, u"Member replaced +1"_s);
        events.append({.kind = Event::Kind::Skipped, .timeMs = kJoinedMs + 61'000, .label = u"Skipped"_s});
        card.showEvents(events);
        QCOMPARE(lanes->marks().first().text, u"Skipped +2"_s);
        QVERIFY(lanes->isVisible());
        card.showEvents({});
        QVERIFY(!lanes->isVisible());
    }

    void anUpperBoundIsRoundedUp() {
        constexpr qint64 kMinuteMs = 1'800'000'000'000;
        const auto textAt = [](qint64 timeMs, bool beganEarlier) {
            return ui::groups::startText({.timeMs = timeMs, .beganEarlier = beganEarlier}, kMinuteMs);
        };
        QCOMPARE(textAt(kMinuteMs + 30'000, false), textAt(kMinuteMs, false));
        QCOMPARE(textAt(kMinuteMs + 30'000, true), u"before "_s + textAt(kMinuteMs + 60'000, false));
        QCOMPARE(textAt(kMinuteMs, true), u"before "_s + textAt(kMinuteMs, false));
    }

    void eventsAreListedOnlyIfThereAreAny() {
        ui::groups::HappenedList list;
        list.show();
        list.showEvents({}, 0);
        QVERIFY(list.isHidden());
        list.showEvents({{.timeMs = 1, .title = u"Older"_s}, {.timeMs = 2, .title = u"Newer"_s}}, 0);
        const QString text = textOf(list);
        QVERIFY2(text.section(u"Newer"_s, 1).contains(u"Older"), qPrintable(text));
    }

    void theCardMarksTheFieldAndHidesSubstitutes() {
        QAction action;
        ui::groups::EvidenceCard card({&action, &action, &action});
        messages::StuckMessage message;
        message.record.value = R"({"total":"12,90","age":0})";
        message.record.mask = std::make_shared<client::MaskNote>(client::MaskNote{{u"value.age"_s}});
        message.value = serdes::Decoder().read({message.record.value->toStdString()});
        message.difference.found = {{{}, u"Here total is text."_s, {}, {u"value"_s, u"total"_s}}};
        card.showMessage(message);
        card.show();
        QVERIFY(textOf(card).contains(u"Here total is text."));
        const auto* value = card.findChild<QTreeWidget*>()->topLevelItem(0);
        QVERIFY(value->child(0)->background(1) != value->child(1)->background(1));
        QCOMPARE(value->child(1)->text(1), u"(masked)"_s);
    }
};

SAMSA_TEST(GroupViewTest)
#include "group_view_test.moc"
