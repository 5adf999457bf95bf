// The page of mirrors on the target of a flow.
#include "models/workbench/other_clusters.h"
#include "tests/models/mirrors/mirrored_clusters.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/operator_rig.h"
#include "tests/ui/walk/in_german.h"
#include "ui/mirrors/mirrors_page.h"
#include "ui/widgets/code_editor.h"

using namespace Qt::StringLiterals;

class MirrorsPageTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::MirroredClusters> m_clusters;
    std::unique_ptr<tests::OperatorRig> m_rig;

    void openOn(const models::workbench::Cluster& cluster) {
        models::session::SessionConfig config;
        config.key = cluster.info().key;
        config.name = cluster.info().name;
        config.client = cluster.info().config;
        m_rig = std::make_unique<tests::OperatorRig>(config);
        EVENTUALLY(m_rig->session.state() == models::session::SessionState::Connected);
        models::workbench::provideOtherClusters(*m_rig->changes.target().backends(), {});
        m_rig->open<ui::mirrors::MirrorsPage>(u"mirrors"_s);
    }
    [[nodiscard]] bool pageSays(const QString& text) const {
        return std::ranges::any_of(m_rig->page->findChildren<QLabel*>(), [&](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

private slots:
    void initTestCase() {
        m_clusters = std::make_unique<tests::MirroredClusters>();
        openOn(*m_clusters->west);
    }
    void cleanupTestCase() {
        m_rig.reset();
        m_clusters.reset();
    }

    void itShowsTheFlowItsMissingTopicsAndItsCheckpoints() {
        EVENTUALLY(m_rig->row("Flows", u"^east\\|west\\|"_s) == 0);
        EVENTUALLY(m_rig->row("Topics", u"^refunds\\|missing"_s) >= 0);
        QCOMPARE(m_rig->row("Topics", u"missing"_s), 0);
        QVERIFY(pageSays(u"1 missing on the target"_s));
        QCOMPARE(m_rig->row("Checkpoints", u"^billing\\|east.orders\\|0\\|450\\|405"_s), 0);

        auto* other = m_rig->named<QComboBox>("Other cluster", m_rig->page);
        other->setCurrentIndex(0);
        QCOMPARE(m_rig->row("Topics", u"missing"_s), -1);
        QVERIFY(pageSays(u"choose the connection to east"_s));
        other->setCurrentText(u"east"_s);
        EVENTUALLY(m_rig->row("Topics", u"^refunds\\|missing"_s) >= 0);
    }

    void aSilentFlowIsNotShownAsFine() {
        m_clusters->onWest->heartbeat(u"east.heartbeats"_s, u"west"_s, u"east"_s, -600'000);
        EVENTUALLY(m_rig->row("Flows", u"\\|silent\\|\u2013\\|"_s) == 0);
        QVERIFY(m_rig->page->banner().text.startsWith(u"No heartbeat has arrived from east"));
    }

    void aGroupFailsOverFromItsRow() {
        QVERIFY(m_rig->select("Checkpoints", u"^billing"_s));
        QVERIFY(m_rig->trigger("fail-over"));
        QCOMPARE(m_rig->named<QComboBox>("Group")->currentText(), u"billing"_s);
        QVERIFY(m_rig->showPlan());
        QVERIFY2(m_rig->dialogText().contains(u"up to 42"), qPrintable(m_rig->dialogText()));
        m_rig->submit();
        EVENTUALLY(m_rig->applied.size() == 1 && m_rig->dialog() == nullptr);
        QCOMPARE(m_rig->applied.first().lines.first().after, u"405"_s);
    }

    void comparingLeadsToItsPage() {
        QVERIFY(m_rig->trigger("compare"));
        QCOMPARE(m_rig->went.kind, u"compare"_s);
    }

    void aConfigurationIsGeneratedAndCopied() {
        QVERIFY(m_rig->trigger("generate"));
        m_rig->named<QLineEdit>("Topics")->setText(u"orders"_s);
        EVENTUALLY(
            m_rig->named<ui::widgets::CodeEditor>("Configuration")->text().contains(u"topics=orders,heartbeats"));
        m_rig->submit();
        QVERIFY(m_rig->copied.contains(u"east->west.enabled=true"));
        m_rig->dialog()->dismiss();
    }

    void theSourceSaysWhereToLook() {
        openOn(*m_clusters->east);
        EVENTUALLY(pageSays(u"connect this cluster with west"_s));
        QVERIFY(!m_rig->trigger("fail-over"));
    }

    void itFitsASmallWindowInGerman() {
        const tests::InGerman german;
        openOn(*m_clusters->west);
        EVENTUALLY(tests::filledTables(m_rig->page) == 3 && m_rig->row("Topics", u"^refunds"_s) >= 0);
        QCOMPARE(tests::faultsInASmallWindow(m_rig->page), QString());
    }
};

SAMSA_TEST(MirrorsPageTest)
#include "mirrors_page_test.moc"
