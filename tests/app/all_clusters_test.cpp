// The page of all clusters in the real window.
#include "models/problems/problem_log.h"
#include "models/series/metrics_store.h"
#include "tests/app/workspace_rig.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "tests/ui/walk/faults.h"
#include "ui/clusters/cluster_row.h"
#include "ui/clusters/clusters_card.h"
#include "ui/overview/attention_card.h"
#include "ui/shell/keep_watching.h"

#include <QCheckBox>

using namespace Qt::StringLiterals;

class AllClustersTest : public QObject {
    Q_OBJECT
    using Rig = tests::WorkspaceRig;
    using Row = ui::clusters::ClusterRow;
    using Problem = models::problems::Problem;
    using SessionState = models::session::SessionState;

    static void samsa(const QString& line) {
        if (const auto outcome = tests::samsa(line.split(u' ')); outcome.code != 0)
            throw tests::Stuck{line + u": "_s + QString::fromUtf8(outcome.err)};
    }
    static QString keyOf(Rig& rig, const QString& name) {
        for (const auto& profile : rig.services().connections->profiles())
            if (profile.name == name)
                return profile.id;
        return {};
    }
    static Row* row(Rig& rig, const QString& name) { return rig.find<Row>(name); }
    static bool says(Rig& rig, const QString& name, const QString& pattern) {
        return tests::CountingUser::has(row(rig, name)->accessibleDescription(), pattern);
    }
    /// The names of the visible rows, from the top.
    static QString order(Rig& rig) {
        auto rows = rig.main().page()->findChildren<Row*>();
        rows.removeIf([](const Row* each) { return !each->isVisible(); });
        std::ranges::sort(rows, {}, [](const Row* each) { return each->y(); });
        QStringList names;
        for (const Row* each : std::as_const(rows))
            names.append(each->accessibleName());
        return names.join(u' ');
    }
    static QPushButton* button(Rig& rig, const QString& text, const QString& cluster) {
        return tests::waitUntil(text + u" of "_s + cluster, [&]() -> QPushButton* {
            for (auto* each : rig.all<QPushButton>(text))
                if (each->accessibleDescription().startsWith(cluster))
                    return each;
            return nullptr;
        });
    }
    static void pressEnterOn(QWidget* widget) {
        widget->setFocus(Qt::TabFocusReason);
        QTest::keyClick(widget, Qt::Key_Return);
    }
    static void keepPicture(Rig& rig, const QString& name) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            rig.main().grab().save(u"%1/clusters-%2.png"_s.arg(folder, name));
    }
    /// A saved connection that counts as connected, although nobody is asked.
    static models::session::ClusterSession* makeUp(Rig& rig, const QString& name, bool isProduction = false) {
        models::connections::ConnectionProfile profile;
        profile.name = name;
        profile.config.bootstrapServers = u"127.0.0.1:%1"_s.arg(tests::ClusterHome::freePorts());
        auto* session = rig.services().session(rig.services().connections->save(profile));
        session->setIdentity(name, isProduction);
        models::session::SessionFiller::setState(*session, SessionState::Connected);
        return session;
    }
    static void report(models::session::ClusterSession* session, Problem::Kind kind, const QString& subject,
                       bool isSevere) {
        UNTIL(!session->problems()->isReading());
        session->problems()->report({.kind = kind, .subject = subject, .isSevere = isSevere},
                                    QDateTime::currentMSecsSinceEpoch());
    }
    static ui::clusters::ClusterFacts facts(const QString& name, ui::clusters::ClusterFacts::Standing standing) {
        return {.key = name, .name = name, .standing = standing};
    }

private slots:
    void theHeadlineCallsNothingFineThatWasNotChecked() {
        using enum ui::clusters::ClusterFacts::Standing;
        using ui::clusters::headlineOf;
        QCOMPARE(headlineOf({facts(u"a"_s, Fine)}), u"All clusters are fine."_s);
        QCOMPARE(headlineOf({facts(u"a"_s, Fine), facts(u"b"_s, Stopped)}), u"All running clusters are fine."_s);
        QCOMPARE(headlineOf({facts(u"a"_s, NotConnected), facts(u"b"_s, Stopped)}), u"No cluster is connected."_s);
        for (const auto standing : {Unchecked, Checking, NotConnected})
            QVERIFY(!headlineOf({facts(u"a"_s, Fine), facts(u"b"_s, standing)}).contains(u"fine"));
    }

    void aRecoveringClusterDoesNotLead() {
        using enum ui::clusters::ClusterFacts::Standing;
        QList clusters{facts(u"production"_s, Troubled), facts(u"staging"_s, Troubled)};
        clusters[0].isProduction = clusters[0].answers = true;
        clusters[0].attention.problems = {{.isRecovering = true}};
        QVERIFY(ui::clusters::headlineOf({clusters[0]}).startsWith(u"production is recovering."));
        ui::clusters::sortByUrgency(clusters);
        QVERIFY(ui::clusters::headlineOf(clusters).startsWith(u"staging needs you."));
    }

    void productionComesFirstAndAProblemIsMutedInItsOwnCluster() {
        Rig::attempt([](Rig& rig) {
            rig.openWindow();
            auto* staging = makeUp(rig, u"a-staging"_s);
            auto* production = makeUp(rig, u"production"_s, true);
            report(staging, Problem::Kind::Stalled, u"billing"_s, true);
            report(production, Problem::Kind::Behind, u"shipping"_s, false);
            rig.trigger(u"go.place.clusters"_s);
            UNTIL(order(rig) == u"production a-staging");
            UNTIL(tests::CountingUser::has(rig.text(), u"^production needs you first\\..*shipping"_s));
            UNTIL(says(rig, u"a-staging"_s, u"Problems: Stalled group\\."_s));

            pressEnterOn(button(rig, u"Mute"_s, u"production"_s));
            auto* menu = qobject_cast<QMenu*>(tests::waitUntil(u"the menu"_s, QApplication::activePopupWidget));
            menu->actions().first()->trigger();
            menu->close();
            const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
            REQUIRE(production->problems()->open().first().isMuted(nowMs));
            REQUIRE(!staging->problems()->open().first().isMuted(nowMs));
            UNTIL(tests::CountingUser::has(rig.text(), u"^a-staging needs you\\."_s));
            QCOMPARE(rig.text().count(u"billing"_s), 1); // Only the list has the sentence of a single problem.
            pressEnterOn(rig.find<QPushButton>(u"Unmute"_s));
            REQUIRE(!production->problems()->open().first().isMuted(nowMs));

            pressEnterOn(button(rig, u"See why"_s, u"a-staging"_s));
            REQUIRE(rig.main().place().sameLocation({staging->key(), u"groups"_s, u"billing"_s, {}}));
            REQUIRE(rig.main().tabs().first()->location().kind == ui::shell::kAllClusters);
        });
    }

    void aGroupThatReadsAgainIsNotCountedAsStopped() {
        Rig::attempt([](Rig& rig) {
            rig.openWindow();
            auto* shop = makeUp(rig, u"shop"_s);
            for (const auto& group : {u"billing"_s, u"shipping"_s})
                report(shop, Problem::Kind::Stopped, group, false);
            shop->problems()->reportFine(Problem::Kind::Stopped, u"shipping"_s, QDateTime::currentMSecsSinceEpoch());
            rig.trigger(u"go.place.clusters"_s);
            UNTIL(says(rig, u"shop"_s, u"Problems: Stopped group \u00b7 Recovering\\."_s));
        });
    }

    void theSwitcherSaysProductionOnce() {
        Rig::attempt([](Rig& rig) {
            rig.openWindow();
            for (const auto& name : {u"production"_s, u"shop"_s})
                models::session::SessionFiller::setState(*makeUp(rig, name, true), SessionState::Idle);
            const auto note = [&rig](int index) { return rig.main().sections().last().clusters.value(index).note; };
            UNTIL(note(1) == u"production");
            QCOMPARE(note(0), u"not connected"_s);
        });
    }

    void eachRowOffersWhatHelps() {
        Rig::attempt([](Rig& rig) {
            const QString servers = rig.servers(rig.startCluster(u"dev"_s));
            samsa(u"connection add remote --yes --servers "_s + servers);
            rig.openWindow();
            rig.trigger(u"go.place.clusters"_s);
            UNTIL(says(rig, u"dev"_s, u"Nothing needs attention.*Fullest disk: \\d+"_s));
            REQUIRE(says(rig, u"remote"_s, u"It is not connected\\.$"_s));
            pressEnterOn(button(rig, u"Connect"_s, u"remote"_s));
            UNTIL(says(rig, u"remote"_s, u"Nothing needs attention.*Review: "_s));
            keepPicture(rig, u"fine"_s);

            samsa(u"cluster down dev"_s);
            UNTIL(says(rig, u"remote"_s, u"It has not answered since [^.]*\\. Review: [^.]*\\.$"_s));
            REQUIRE(row(rig, u"remote"_s)->facts().review.doubt.startsWith(u"The last review was on"));
            button(rig, u"Try again"_s, u"remote"_s);
            UNTIL(says(rig, u"dev"_s, u"It is stopped\\.$"_s));
            keepPicture(rig, u"unreachable"_s);
            pressEnterOn(button(rig, u"Start"_s, u"dev"_s));
            UNTIL(says(rig, u"remote"_s, u"Fullest disk"_s));
            pressEnterOn(row(rig, u"remote"_s));
            REQUIRE(rig.main().place().cluster == keyOf(rig, u"remote"_s));
            samsa(u"cluster down dev"_s);
        });
    }

    void theTrafficLineReadsUnwatchedTime() {
        Rig::attempt([](Rig& rig) {
            using namespace models::series;
            const QString key = rig.startCluster(u"dev"_s);
            const QString earlier = QDateTime::currentDateTimeUtc().addSecs(-7200).toString(Qt::ISODate);
            for (const auto& topic : {u"orders"_s, u"payments"_s}) {
                samsa(u"topic create %1 -c dev --yes"_s.arg(topic));
                samsa(u"send -t %1 -c dev --yes --generate 20 --timestamp %2 x"_s.arg(topic, earlier));
            }
            rig.openWindow();
            rig.trigger(u"go.place.clusters"_s);
            const auto reconstructed = [&] {
                double messages = 0;
                const auto* store = rig.services().session(key)->metrics();
                for (const Reconstruction past =
                         store->reconstruction({Quantity::MessagesPerSecond, Scope::Cluster, {}});
                     const Piece& piece : past.pieces)
                    messages += piece.amount;
                return qRound(messages);
            };
            UNTIL(reconstructed() == 40);
            keepPicture(rig, u"past"_s);
            samsa(u"cluster down dev"_s);
        });
    }

    void afterARestartItConnectsWhatWasConnectedOrHasRules() {
        Rig::attempt([](Rig& rig) {
            const QString servers = rig.servers(rig.startCluster(u"dev"_s));
            for (const auto& name : {u"used"_s, u"left"_s, u"unused"_s})
                samsa(u"connection add %1 --yes --servers %2"_s.arg(name, servers));
            rig.openWindow();
            rig.main().openLink(*ui::shell::Location::fromText(u"samsa:/clusters"_s));
            for (const auto& name : {u"used"_s, u"left"_s})
                rig.connectTo(keyOf(rig, name));
            rig.services().session(keyOf(rig, u"left"_s))->disconnectFromCluster();
            QTest::keyClick(rig.find<QCheckBox>(u"Keep watching when this window is closed"_s), Qt::Key_Space);
            REQUIRE(ui::shell::keepsWatching(rig.main()) == true);
            rig.find<QCheckBox>(u"Keep watching when this window is closed"_s)->click();
            samsa(u"connection add prod --production --yes --servers "_s + servers);

            rig.restart();
            REQUIRE(rig.main().place().kind == ui::shell::kAllClusters);
            for (const auto& name : {u"used"_s, u"prod"_s})
                UNTIL(says(rig, name, u"Fullest disk"_s));
            for (const auto& name : {u"left"_s, u"unused"_s})
                REQUIRE(says(rig, name, u"It is not connected"_s));
            rig.trigger(u"clusters.connectAll"_s);
            UNTIL(says(rig, u"unused"_s, u"Fullest disk"_s));
        });
    }

    void manyClustersAndProblemsMakeFewRows() {
        Rig::attempt([](Rig& rig) {
            rig.openWindow();
            rig.trigger(u"go.place.clusters"_s);
            UNTIL(rig.text().contains(u"There are no clusters yet"));
            keepPicture(rig, u"empty"_s);
            for (int i = 0; i < 30; ++i) {
                auto* session = makeUp(rig, u"acme-logistics-platform-europe-west-%1"_s.arg(i), i % 10 == 0);
                for (const auto kind : {Problem::Kind::Stalled, Problem::Kind::Behind, Problem::Kind::Rebalancing})
                    for (int n = 0; n < (kind == Problem::Kind::Rebalancing ? 13 : 2); ++n)
                        report(session, kind, u"acme.billing.invoice-writer.%1.%2"_s.arg(nameOf(kind)).arg(n),
                               kind == Problem::Kind::Stalled);
            }
            rig.find<QPushButton>(u"Show all 30"_s);
            QCOMPARE(order(rig).count(u' ') + 1, ui::clusters::ClustersCard::kRowsAtFirst);
            QCOMPARE(rig.all<QPushButton>(u"Mute"_s).size(), ui::overview::AttentionCard::kRowsOfClustersAtFirst);
            for (const QSize size : {QSize(1440, 900), QSize(1024, 700)}) {
                rig.main().resize(size);
                const bool isNarrow = size.width() == 1024;
                const Row* first = row(rig, u"acme-logistics-platform-europe-west-0"_s);
                UNTIL(ui::clusters::Columns(first).isNarrow == isNarrow &&
                      first->height() == first->sizeHint().height());
                UNTIL(tests::layoutFaults(rig.main().page(), {}).isEmpty());
                QCOMPARE(tests::nameFaults(rig.main().page()), QStringList());
                keepPicture(rig, u"many-%1"_s.arg(size.width()));
            }
            rig.find<QPushButton>(u"Show all 30"_s)->click();
            QCOMPARE(order(rig).count(u' ') + 1, 30);
        });
    }
};

SAMSA_TEST(AllClustersTest)
#include "all_clusters_test.moc"
