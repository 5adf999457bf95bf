#include "models/masking/cluster_masks.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/test_registry.h"
#include "tests/ui/ksql/ksql_rig.h"
#include "tests/ui/walk/in_german.h"
#include "ui/ksql/ksql_page.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/plan_dialog.h"
#include "ui/widgets/table_view.h"

#include <QAbstractButton>
#include <QBoxLayout>
#include <QLabel>
#include <QTest>

using namespace Qt::StringLiterals;

class KsqlPageTest : public QObject {
    Q_OBJECT

    struct Window {
        explicit Window(const QList<models::masking::Rule>& rules = {})
            : masks(
                  u"c-1"_s, u"dev"_s, [rules] { return models::masking::Masks{rules}; }, rig.audit.get())
            , page(new ui::ksql::KsqlPage(context, &service, &masks, &widget)) {
            rig.connected = false;
            (new QVBoxLayout(&widget))->addWidget(page);
            widget.resize(1100, 640);
            widget.show();
            page->open({u"c-1"_s, u"ksql"_s, u"ORDERS"_s, {}});
        }
        bool waitFor(const std::function<bool()>& condition) {
            return QTest::qWaitFor(
                [&] {
                    page->tick();
                    return condition();
                },
                60'000);
        }
        bool shows(const QString& text) {
            return waitFor([&] {
                return std::ranges::any_of(widget.findChildren<QLabel*>(), [&text](const QLabel* label) {
                    return label->isVisible() && label->text().contains(text);
                });
            });
        }
        bool trigger(const QString& id) {
            auto* action = context.registry.find(u"ksql."_s + id);
            const bool isEnabled = waitFor([&] { return masks.isLoaded() && action->isEnabled(); });
            action->trigger();
            return isEnabled;
        }
        bool run(const QString& text) {
            page->findChild<ui::widgets::CodeEditor*>()->setText(text);
            return trigger(u"run"_s);
        }
        bool click(const QString& text) {
            QAbstractButton* found = nullptr;
            const bool isThere = waitFor([&] {
                for (auto* button : widget.findChildren<QAbstractButton*>())
                    found = button->isVisible() && button->isEnabled() && button->text() == text ? button : found;
                return found != nullptr;
            });
            if (isThere)
                found->click();
            return isThere;
        }

        tests::KsqlRig rig;
        models::changes::ChangeService service{rig.target(), rig.audit.get()};
        models::masking::ClusterMasks masks;
        tests::FakePageContext context;
        QWidget widget;
        ui::ksql::KsqlPage* page;
    };

private slots:
    void aPushQueryStreamsUntilItIsStopped() {
        Window window;
        QVERIFY(window.trigger(u"select"_s));
        QVERIFY(window.shows(u"2 rows so far"_s));
        QVERIFY(!window.page->workInProgress().isEmpty());
        for (const auto* table : window.widget.findChildren<ui::widgets::TableView*>())
            if (table->accessibleName() == u"Rows") // They are in the order of their arrival.
                QCOMPARE(table->model()->index(1, 0).data().toString(), u"-2"_s);
        window.rig.server.push(R"({"row":{"columns":[3,1.00,[]]}})", 10'050);
        QVERIFY(window.shows(u"052 rows so far; the newest"_s));
        QVERIFY(window.trigger(u"stop"_s));
        QVERIFY(window.shows(u"stopped after"_s));
        QVERIFY(window.waitFor([&] { return window.rig.server.openQueries() == 0; }));
        QVERIFY(window.page->workInProgress().isEmpty());
    }

    void aChangeWaitsForItsPlanAndTheSelectFollows() {
        Window window;
        QVERIFY(window.run(u"CREATE STREAM big AS SELECT * FROM orders;\nSELECT * FROM big"_s));
        QVERIFY(window.waitFor([&] { return window.widget.findChild<ui::widgets::PlanDialog*>() != nullptr; }));
        QVERIFY(window.rig.server.requests().isEmpty());
        QVERIFY(window.click(u"Run"_s));
        QVERIFY(window.shows(u"2 rows"_s));
        const auto requests = window.rig.server.requests();
        QVERIFY(requests.first().value(u"streamsProperties").toObject().isEmpty());
        QCOMPARE(requests.last().value(u"ksql").toString(), u"SELECT * FROM big;"_s);
    }

    void failuresAndOldListsAreShown() {
        Window window;
        QVERIFY(window.run(u"SELECT * FROM nothing"_s));
        QVERIFY(window.shows(u"The source does not exist"_s));
        QVERIFY(window.waitFor([&] { return !window.page->status().isEmpty(); }));
        window.rig.server.failWith(503);
        QVERIFY(window.trigger(u"again"_s));
        QVERIFY(window.waitFor([&] { return window.page->certainty().kind == models::Certainty::Kind::Stale; }));
    }

    void rowsOfAMaskedClusterTakeAClickThatIsAudited() {
        Window window({{u"orders"_s, u"value.email"_s}});
        QVERIFY(window.run(u"SELECT * FROM orders"_s));
        QVERIFY(window.shows(u"cannot be masked"_s));
        QVERIFY(window.rig.server.requests().isEmpty());
        QVERIFY(window.click(u"Show the originals"_s));
        QVERIFY(window.shows(u"2 rows"_s));
        QCOMPARE(window.rig.entries().size(), 1);
    }

    void theSavedDraftHasNoPassword() {
        const Window window;
        window.page->findChild<ui::widgets::CodeEditor*>()->setText(u"CREATE SINK CONNECTOR c WITH (password='hor"_s);
        QCOMPARE(window.context.tabState(u"ksql.draft"_s).toString(),
                 u"CREATE SINK CONNECTOR c WITH (password='[hidden]'"_s);
    }

    void itFitsASmallWindowInGerman() {
        const tests::InGerman german;
        Window window;
        QVERIFY(window.trigger(u"select"_s));
        QVERIFY(window.shows(u"2 Zeilen"_s));
        QCOMPARE(tests::faultsInASmallWindow(window.page), QString());
    }
};

SAMSA_TEST(KsqlPageTest)
#include "ksql_page_test.moc"
