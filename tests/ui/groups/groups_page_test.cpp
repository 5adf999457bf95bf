// What a group's page says before anybody has said which groups there are.
#include "models/alerts/monitor.h"
#include "models/changes/change_service.h"
#include "models/groups/group_table_model.h"
#include "models/session/cluster_session.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "ui/groups/groups_page.h"
#include "ui/theme/style.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QHeaderView>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using session::SessionFiller;
using session::SessionState;

class GroupsPageTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void aNarrowListKeepsTheDiagnosis() {
        tests::FakePageContext context;
        session::ClusterSession session({});
        changes::ChangeService changes(models::workbench::targetOf(&session), nullptr);
        models::alerts::Monitor alerts(&session, nullptr);
        session::GroupsSnapshot groups;
        groups.groups.emplaceBack().id = u"billing"_s;
        SessionFiller::show(session, {}, {}, groups, 1);
        ui::groups::GroupsPage page(context, &session, &changes, &alerts, nullptr);
        page.resize(1100 - 200, 600);
        page.open({u"here"_s, u"groups"_s, {}, {{u"selected"_s, u"billing"_s}}});
        page.show();
        const auto* table = qobject_cast<ui::widgets::TableView*>(page.firstFocus());
        QTRY_VERIFY(table->columnWidth(groups::GroupTableModel::ReasonColumn) >= 300);
        QVERIFY(table->horizontalHeader()->length() <= table->viewport()->width());
        QCOMPARE(table->currentKey(), u"billing"_s);
    }

    void saysNothingOfAGroupThatNobodyWasAskedFor() {
        tests::FakePageContext context;
        session::SessionConfig config;
        config.key = config.name = u"here"_s;
        config.client.bootstrapServers = u"127.0.0.1:1"_s;
        session::ClusterSession session(config);
        changes::ChangeService changes(models::workbench::targetOf(&session), nullptr);
        models::alerts::Monitor alerts(&session, nullptr);
        ui::groups::GroupsPage page(context, &session, &changes, &alerts, nullptr);
        const auto said = [&page] {
            QStringList texts;
            for (const auto* label : page.findChildren<ui::widgets::PlainLabel*>())
                if (label->isVisible())
                    texts << label->text();
            return texts.join(u'|');
        };
        SessionFiller::setState(session, SessionState::Connecting);
        page.resize(1200, 800);
        page.open({u"here"_s, u"groups"_s, u"billing"_s, {}});
        page.show();
        QVERIFY2(said().contains(u"Loading the group from here"_s), qPrintable(said()));
        QVERIFY2(!said().contains(u"There is no group"_s) && !said().contains(u"No active members"_s),
                 qPrintable(said()));
        SessionFiller::setState(session, SessionState::Failed, {ErrorCode::Unreachable, u"connect"_s, u"Connection refused"_s, 0});
        QVERIFY2(said().contains(u"here is not responding"_s), qPrintable(said()));
        QVERIFY2(!said().contains(u"There is no group"_s), qPrintable(said()));
        QVERIFY(context.registry.find(u"groups.again"_s)->isEnabled());
        SessionFiller::setState(session, SessionState::Connected);
        SessionFiller::show(session, {}, {}, {}, 1);
        QVERIFY2(said().contains(u"There is no group billing"_s), qPrintable(said())); // now it is known

        session::GroupsSnapshot groups;
        session::Group billing;
        billing.id = u"billing"_s;
        billing.error = Error{ErrorCode::NotAuthorized, u"billing"_s, u"Group authorization failed."_s, 30};
        groups.groups.append(billing);
        SessionFiller::show(session, {}, {}, groups, 1);
        QVERIFY2(said().contains(u"The offsets could not be read"_s) &&
                     said().contains(u"The members could not be read"_s),
                 qPrintable(said()));
        QVERIFY2(!said().contains(u"No offsets committed yet"_s) && !said().contains(u"No active members"_s),
                 qPrintable(said()));
        groups::GroupTableModel model;
        model.show(&session);
        QCOMPARE(model.index(0, groups::GroupTableModel::MembersColumn).data().toString(), u"\u2013"_s);
        QCOMPARE(model.index(0, groups::GroupTableModel::ReasonColumn).data().toString(),
                 u"Group authorization failed."_s);

        groups.groups.first().state = u"Stable"_s;
        groups.groups.first().lagCertainty = Certainty::stale(1, u"its coordinator does not answer"_s);
        SessionFiller::show(session, {}, {}, groups, 1);
        QCOMPARE(page.header().pills.size(), 1);
        QCOMPARE(page.header().pills.first().text, u"unknown"_s);

        context.registry.find(u"groups.access"_s)->trigger();
        QCOMPARE(context.went.kind, u"access"_s);
        QCOMPARE(context.went.view.value(u"resource"_s), u"Group"_s);
        QCOMPARE(context.went.view.value(u"of"_s), u"billing"_s);
    }
};

SAMSA_TEST(GroupsPageTest)
#include "groups_page_test.moc"
