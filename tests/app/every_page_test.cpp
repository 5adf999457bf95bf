// Walks the list of pages on a cluster in trouble, so a new page is covered without being named.
#include "app/desktop/window.h"
#include "models/client/properties_file.h"
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"
#include "tests/ui/walk/page_rules.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QProgressBar>

using namespace Qt::StringLiterals;

class EveryPageTest : public QObject {
    Q_OBJECT
    using Rig = tests::WorkspaceRig;
    using Tone = ui::theme::Tone;

    static QJsonObject samsa(const QString& line) {
        const auto outcome = tests::samsa(line.split(u' '));
        if (outcome.code != 0)
            throw tests::Stuck{line + u": "_s + QString::fromUtf8(outcome.err)};
        return outcome.json();
    }
    static QJsonObject startCluster(const QString& options) {
        const auto status = samsa(u"cluster up shop --json --set offsets.topic.num.partitions=3 --port %1 %2"_s
                                      .arg(tests::ClusterHome::freePorts())
                                      .arg(options));
        for (const auto& topic : {u"orders"_s, u"orders.DLT"_s})
            samsa(u"topic create %1 --partitions 3 -c shop --yes"_s.arg(topic));
        return status;
    }
    static QString save(Rig& rig, const models::client::ClientConfig& config) {
        models::connections::ConnectionProfile profile;
        profile.name = u"remote"_s;
        profile.place = models::connections::SecretStorage::Session;
        profile.config = config;
        const QString key = rig.services().connections->save(profile);
        rig.connectTo(key);
        return key;
    }

    template <class Widget>
    static QList<Widget*> visibleIn(const QWidget& root) {
        auto found = root.findChildren<Widget*>();
        found.removeIf([](const Widget* each) { return !each->isVisible(); });
        return found;
    }
    /// What is wrong with the page on screen, or nothing. `trouble` matches how the window names the condition.
    static QString complaint(Rig& rig, const ui::shell::PageSpec& spec, const QString& trouble, bool mayBeGreen) {
        const auto& window = rig.main();
        for (const auto* state : visibleIn<ui::widgets::StateView>(window))
            if (!visibleIn<QProgressBar>(*state).isEmpty())
                return u"is stuck"_s;
        for (const auto* pill : visibleIn<ui::widgets::PillLabel>(window))
            if (pill->tone() == Tone::Good && !mayBeGreen)
                return u"is green: "_s + pill->text();
        for (const auto* table : visibleIn<ui::widgets::TableView>(window))
            if (table->shownCount() == 0 && table->emptyText().isEmpty())
                return u"has an empty table without a reason: "_s + table->accessibleName();
        for (const auto* action : window.findChildren<QAction*>())
            if (action->shortcut() == QKeySequence(Qt::Key_Slash))
                return u"takes the key of the search fields for "_s + action->text();
        if (const QStringList faults = tests::headerFaults(window) + tests::cutTextFaults(&window); !faults.isEmpty())
            return faults.join(u"; "_s);
        if (spec.kind == ui::shell::kAllClusters && rig.all<QPushButton>(u"remote"_s).isEmpty())
            return u"has no row for the cluster"_s;
        if (spec.kind == ui::shell::kAllClusters &&
            rig.all<QPushButton>(u"remote"_s).first()->accessibleDescription().contains(u"Nothing needs attention"))
            return u"calls the cluster fine"_s;
        // The others have sources of their own, such as the audit log, and must only not be green or stuck.
        if ((spec.needsConnection || spec.kind == u"overview") && !tests::CountingUser::has(rig.text(), trouble))
            return u"does not name the trouble"_s;
        return {};
    }
    static QStringList walk(Rig& rig, const QString& cluster, const QString& name, const QString& trouble,
                            bool mayBeGreen = false) {
        ui::shell::PageRegistry pages;
        app::desktop::registerPages(pages, rig.services());
        QStringList complaints;
        for (const auto& spec : pages.entries()) {
            if (!spec.make || (spec.name().isEmpty() && spec.kind != ui::shell::kAllClusters))
                continue;
            QElapsedTimer took;
            took.start();
            rig.main().go({cluster, spec.kind, spec.about == ui::shell::kAboutTopic ? u"orders"_s : QString(), {}});
            QTest::qWait(50);
            QString wrong;
            std::ignore =
                QTest::qWaitFor([&] { return (wrong = complaint(rig, spec, trouble, mayBeGreen)).isEmpty(); }, 90'000);
            if (!wrong.isEmpty())
                complaints.append(u"%1, %2: %3"_s.arg(name, spec.kind, wrong));
            if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty()) {
                qInfo() << name << spec.kind << took.elapsed() << "ms" << wrong;
                rig.main().grab().save(u"%1/%2-%3.png"_s.arg(folder, name, spec.kind));
            }
        }
        return complaints;
    }

private slots:
    void withoutAQuorumAndWithoutTheCluster() {
        Rig::attempt([](Rig& rig) {
            const QString servers = startCluster(u"--brokers 3"_s)[u"bootstrapServers"_s].toString();
            samsa(u"cluster like-kafka shop on"_s); // Dead brokers then stay listed.
            rig.openWindow();
            const QString key = save(rig, {servers, {}, {}});
            const auto* session = rig.services().session(key);
            samsa(u"cluster kill shop 2"_s);
            samsa(u"cluster kill shop 3"_s);
            UNTIL(session->health().quorum.state == models::session::QuorumState::Lost);
            auto complaints = walk(rig, key, u"no-quorum"_s, u"no quorum"_s);
            samsa(u"cluster kill shop 1"_s);
            UNTIL(session->state() != models::session::SessionState::Connected);
            complaints += walk(rig, key, u"gone"_s, u"not responding|no answer since|not connected"_s);
            QCOMPARE(complaints.join(u'\n'), QString());
        });
    }

    void afterALoss() {
        Rig::attempt([](Rig& rig) {
            const auto status = startCluster(u"--brokers 3"_s);
            samsa(u"topic create solo --partitions 3 --replicas 1 -c shop --yes"_s);
            samsa(u"cluster kill shop 2"_s);
            REQUIRE(QDir(status[u"dataDirectory"_s].toString() + u"/node-2/data"_s).removeRecursively());
            samsa(u"cluster replace-disk shop 2"_s);
            rig.openWindow();
            const QString key = models::workbench::Services::localKey(u"shop"_s);
            rig.connectTo(key);
            rig.main().go({key, u"overview"_s, {}, {}});
            UNTIL(rig.services().session(key)->health().level == models::session::HealthLevel::Good);
            UNTIL(tests::CountingUser::has(rig.text(), u"^Broker . reports lost messages: .*solo"_s));
            REQUIRE(!rig.text().contains(u"Nothing needs attention"));
        });
    }

    void noPageWaitsForATopicThatWasNotNamed() {
        Rig::attempt([](Rig& rig) {
            const QString key = rig.startCluster(u"a"_s);
            rig.openWindow();
            rig.connectTo(key);
            ui::shell::PageRegistry pages;
            app::desktop::registerPages(pages, rig.services());
            for (const auto& spec : pages.entries()) {
                if (!spec.requiresName || !spec.make)
                    continue;
                rig.main().go({key, spec.kind, {}, {}});
                UNTIL(visibleIn<QProgressBar>(*rig.main().page()).isEmpty());
            }
        });
    }

    void aCopyIsNotAimedAtALockedCluster() {
        Rig::attempt([](Rig& rig) {
            const QString source = rig.startCluster(u"a"_s);
            const QString locked = rig.startCluster(u"b"_s);
            const QString free = rig.startCluster(u"c"_s);
            samsa(u"connection add prod --production --yes --servers "_s + rig.servers(locked));
            rig.openWindow();
            for (const auto& cluster : {source, locked, free})
                rig.connectTo(cluster);
            UNTIL(rig.services().session(locked)->isProtected());
            rig.main().go({source, u"copy"_s, u"orders"_s, {{u"target"_s, u"other"_s}}});
            UNTIL(rig.main().place().cluster != source);
            QCOMPARE(rig.main().place().cluster, free);
        });
    }

    void withALoginThatSeesLittle() {
        Rig::attempt([](Rig& rig) {
            const auto status = startCluster(u"--brokers 1 --secure"_s);
            samsa(u"acl add alice --operation Describe --topic orders.DLT -c shop --yes"_s);
            rig.openWindow();
            auto config =
                models::client::readPropertiesFile(status[u"dataDirectory"_s].toString() + u"/security/alice.conf"_s)
                    .value();
            config.bootstrapServers = status[u"bootstrapServers"_s].toString();
            const QString key = save(rig, config);
            UNTIL(rig.services().session(key)->hasLimitedAccess());
            QCOMPARE(walk(rig, key, u"limited"_s, u"limited access"_s).join(u'\n'), QString());
        });
    }
};

SAMSA_TEST(EveryPageTest)
#include "every_page_test.moc"
