// Overview > Review, its column in All clusters, and the reports, in the real window.
#include "models/review/reviewer.h"
#include "models/store/database.h"
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"
#include "tests/ui/walk/faults.h"
#include "tests/ui/walk/made_up_review.h"
#include "ui/clusters/cluster_row.h"
#include "ui/review/finding_panel.h"
#include "ui/review/finding_row.h"

#include <QCheckBox>
#include <QFileDialog>

using namespace Qt::StringLiterals;

class ReviewPageTest : public QObject {
    Q_OBJECT
    using Rig = tests::WorkspaceRig;
    using Row = ui::review::FindingRow;
    using Panel = ui::review::FindingPanel;
    using Reviewer = models::review::Reviewer;

    static void samsa(const QString& line) {
        if (const auto outcome = tests::samsa(line.split(u' ')); outcome.code != 0)
            throw tests::Stuck{line + u": "_s + QString::fromUtf8(outcome.err)};
    }
    template <class Widget>
    static QList<Widget*> shown(Rig& rig) {
        auto found = rig.main().page()->findChildren<Widget*>();
        found.removeIf([](const Widget* each) { return !each->isVisible(); });
        return found;
    }
    static Reviewer* reviewerOf(Rig& rig, const QString& key) { return Reviewer::of(rig.services().session(key)); }
    static QString openMadeUpReview(Rig& rig) {
        const QString key = rig.startCluster(u"dev"_s);
        rig.openWindow();
        rig.connectTo(key);
        UNTIL(reviewerOf(rig, key)->last());
        reviewerOf(rig, key)->setRead(
            [](models::operations::Context& context) -> models::Result<models::review::Review> {
                return record(*TRY(context.backend<models::store::Database>()), context.cluster().key,
                              tests::madeUpReview(u"acme.web.clickstream"_s, QDateTime::currentMSecsSinceEpoch()));
            });
        rig.main().go({key, u"review"_s, {}, {}});
        UNTIL(rig.text().contains(u"It is one of 2 severe findings."));
        return key;
    }
    static void press(Qt::Key key) {
        QTest::keyClick(tests::waitUntil(u"the focus"_s, QApplication::focusWidget), key);
    }
    static QString focusedName() {
        return QApplication::focusWidget() != nullptr ? QApplication::focusWidget()->accessibleName() : QString();
    }
    static QString subTabCount(Rig& rig, const QString& key) {
        ui::shell::PageRegistry pages;
        app::desktop::registerPages(pages, rig.services());
        return pages.find(u"review"_s)->subTab.count(key, {}).text;
    }
    static QString contentOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    static QString savedBy(Rig& rig, const QString& action) {
        const QString path = rig.path(action + u".html"_s);
        rig.trigger(action);
        auto* dialog = tests::waitUntil(u"the file dialog"_s, [&] { return rig.main().findChild<QFileDialog*>(); });
        emit dialog->fileSelected(path);
        delete dialog;
        UNTIL(QFile::exists(path));
        return contentOf(path);
    }
    static void keepPicture(Rig& rig, const QString& name) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            rig.main().grab().save(u"%1/review-%2.png"_s.arg(folder, name));
    }

private slots:
    void aRiskIsFoundOnConnectingAndGoesWithItsFix() {
        Rig::attempt([](Rig& rig) {
            const QString key = rig.startCluster(u"dev"_s);
            const QString longAgo = QDateTime::currentDateTimeUtc().addDays(-200).toString(Qt::ISODate);
            samsa(u"topic create forgotten --set retention.ms=-1 -c dev --yes"_s);
            samsa(u"send -t forgotten -c dev --yes --generate 20 --timestamp %1 x"_s.arg(longAgo));
            rig.openWindow();
            rig.connectTo(key);
            UNTIL(reviewerOf(rig, key)->last()); // No page has asked for it.
            QCOMPARE(subTabCount(rig, key), u"1"_s);

            rig.main().go({key, u"review"_s, {}, {}});
            UNTIL(shown<Row>(rig).size() == 1);
            REQUIRE(shown<Row>(rig).first()->accessibleName().contains(u"forgotten"));
            keepPicture(rig, u"one"_s);
            rig.trigger(u"review.fix"_s);
            UNTIL(rig.desk().dialog() != nullptr);
            const auto consent = [&rig] {
                const auto boxes = rig.desk().dialog()->findChildren<QCheckBox*>();
                const auto found = std::ranges::find(boxes, u"Allow this loss of data"_s, &QCheckBox::text);
                return found == boxes.end() ? nullptr : *found;
            };
            tests::waitUntil(u"the harm's check box"_s, consent)->click();
            tests::CountingUser(rig.desk()).confirm(u"forgotten"_s);
            UNTIL(rig.text().contains(u"No risks were found"));
            REQUIRE(rig.text().contains(u"What was checked"));
            QCOMPARE(subTabCount(rig, key), QString());
            keepPicture(rig, u"empty"_s);
        });
    }

    void aTopicThatIsInUseAgainIsNotDeleted() {
        Rig::attempt([](Rig& rig) {
            const QString key = openMadeUpReview(rig);
            UNTIL(!reviewerOf(rig, key)->isRunning());
            const auto isInUse = std::make_shared<std::atomic<bool>>(false);
            reviewerOf(rig, key)->setRead(
                [isInUse](models::operations::Context&) -> models::Result<models::review::Review> {
                    return *isInUse ? models::review::Review{.takenMs = 2} : tests::madeUpReview(u"idle"_s, 1);
                });
            UNTIL(!reviewerOf(rig, key)->isRunning());
            *isInUse = true;
            rig.trigger(u"review.fix"_s);
            UNTIL(rig.text().contains(u"no longer suggests this fix"));
            REQUIRE(rig.desk().dialog() == nullptr);
        });
    }

    void theReviewFollowsABrokersFailureAndReturn() {
        Rig::attempt([](Rig& rig) {
            samsa(u"cluster up dev --port %1"_s.arg(tests::ClusterHome::freePorts()));
            const QString key = models::workbench::Services::localKey(u"dev"_s);
            samsa(u"topic create orders --set min.insync.replicas=2 -c dev --yes"_s);
            rig.openWindow();
            rig.connectTo(key);
            rig.main().go({key, u"review"_s, {}, {}});
            const auto warnsOfStop = [&] {
                const auto& review = reviewerOf(rig, key)->last();
                return review &&
                       std::ranges::count(review->findings, u"stop-broker"_s, &models::review::Finding::kind) > 0;
            };
            UNTIL(reviewerOf(rig, key)->last());
            samsa(u"cluster kill dev 3"_s);
            UNTIL(warnsOfStop());
            samsa(u"cluster restart dev 3"_s);
            UNTIL(!warnsOfStop());
        });
    }

    void aFindingIsAcceptedAndReopenedByKeyboard() {
        Rig::attempt([](Rig& rig) {
            const QString key = openMadeUpReview(rig);
            QCOMPARE(subTabCount(rig, key), u"22"_s);
            UNTIL(focusedName() == u"Severe: Broker 3's disk will be full in about 9 days.");
            REQUIRE(QApplication::focusWidget()->accessibleDescription().contains(u"the growth is that of one day"));
            REQUIRE(tests::CountingUser::has(rig.text(), u"^Disks$"_s));
            REQUIRE(rig.text().contains(u"It gains 40 GB a day") && rig.text().contains(u"may not read them"));
            UNTIL(tests::layoutFaults(rig.main().page(), {}).isEmpty());
            QCOMPARE(tests::nameFaults(rig.main().page()), QStringList());
            keepPicture(rig, u"wide"_s);

            press(Qt::Key_Down);
            QCOMPARE(rig.main().place().view.value(u"finding"_s), u"single-replica"_s);
            REQUIRE(!rig.action(u"review.fix"_s)->isEnabled());
            press(Qt::Key_Tab);
            QCOMPARE(focusedName(), u"Accept…"_s);
            press(Qt::Key_Return);
            REQUIRE(!rig.find<QPushButton>(u"Accept"_s)->isEnabled());
            rig.type(u"Reason"_s, u"Only test data"_s);
            keepPicture(rig, u"accept"_s);
            press(Qt::Key_Return);
            UNTIL(rig.desk().dialog() == nullptr && rig.text().contains(u"No other finding is severe."));
            QCOMPARE(subTabCount(rig, key), u"21"_s);
            UNTIL(qobject_cast<Row*>(QApplication::focusWidget()));

            rig.trigger(u"review.again"_s);
            UNTIL(!reviewerOf(rig, key)->isRunning());
            QTest::keyClick(rig.find<QWidget>(u"Findings to show"_s), Qt::Key_Right);
            QCOMPARE(shown<Row>(rig).size(), 1);
            REQUIRE(tests::CountingUser::has(rig.text(), u"Accepted on .*: Only test data"_s));
            keepPicture(rig, u"accepted"_s);
            REQUIRE(savedBy(rig, u"review.report"_s).contains(u"Only test data"));
            rig.find<QPushButton>(u"Reopen"_s)->click();
            UNTIL(rig.text().contains(u"It is one of 2 severe findings."));
        });
    }

    void inANarrowWindowThePanelOpensBeneathItsFinding() {
        Rig::attempt([](Rig& rig) {
            const QString key = openMadeUpReview(rig);
            rig.main().resize(1024, 700);
            UNTIL(shown<Panel>(rig).isEmpty());
            QCOMPARE(shown<Row>(rig).size(), 8);
            keepPicture(rig, u"narrow-closed"_s);
            Row* first = shown<Row>(rig).first();
            first->click();
            UNTIL(shown<Panel>(rig).size() == 1 && shown<Panel>(rig).first()->y() == first->geometry().bottom() + 1);
            UNTIL(tests::layoutFaults(rig.main().page(), {}).isEmpty());
            keepPicture(rig, u"narrow"_s);
            first->click();
            REQUIRE(shown<Panel>(rig).isEmpty());

            rig.main().go({key, u"review"_s, {}, {{u"finding"_s, u"no-user:User:legacy-9"_s}}});
            QCOMPARE(shown<Row>(rig).size(), 12);
            UNTIL(!shown<Panel>(rig).first()->visibleRegion().isEmpty());
            rig.find<QPushButton>(u"Show 10 more"_s)->click();
            QCOMPARE(shown<Row>(rig).size(), 22);
            REQUIRE(focusedName().contains(u"User:legacy-10"));
        });
    }

    void theLastReviewStaysAndIsMarked() {
        Rig::attempt([](Rig& rig) {
            const QString key = openMadeUpReview(rig);
            reviewerOf(rig, key)->setRead([](models::operations::Context&) -> models::Result<models::review::Review> {
                return models::fail(models::ErrorCode::TimedOut, u"review"_s, u"no answer"_s);
            });
            UNTIL(!rig.main().page()->certainty().isExact());
            REQUIRE(!shown<Row>(rig).isEmpty());
            keepPicture(rig, u"failing"_s);

            rig.trigger(u"go.place.clusters"_s);
            auto* row = rig.find<ui::clusters::ClusterRow>(u"dev"_s);
            UNTIL(row->accessibleDescription().contains(u"Review: 22 finding"));
            REQUIRE(row->facts().review.doubt.startsWith(u"The last review was on"));
            QTest::mouseClick(row, Qt::LeftButton, {}, ui::clusters::Columns(row).review.center());
            QCOMPARE(rig.main().place().kind, u"review"_s);
        });
    }

    void reportsHoldNothingFromInsideMessages() {
        Rig::attempt([](Rig& rig) {
            const QString key = rig.startCluster(u"dev"_s);
            samsa(u"topic create orders -c dev --yes"_s);
            samsa(u"group create <b>billing --topic orders -c dev --yes"_s);
            samsa(u"send -t orders -c dev --yes --generate 20 --key secret-key secret-value"_s);
            samsa(u"group diagnose <b>billing --watch 1s -c dev --report "_s + rig.path(u"group.html"_s));
            samsa(u"review -c dev --report "_s + rig.path(u"review.html"_s));
            rig.openWindow();
            rig.connectTo(key);
            rig.main().go({key, u"groups"_s, u"<b>billing"_s, {}});
            for (const QString& html : {savedBy(rig, u"groups.report"_s), contentOf(rig.path(u"group.html"_s))}) {
                REQUIRE(html.contains(u"Group &lt;b&gt;billing") && html.contains(u"Events and changes"));
                REQUIRE(html.contains(u"the cluster dev on") && !html.contains(u"secret"));
            }
            const QString review = contentOf(rig.path(u"review.html"_s));
            REQUIRE(review.contains(u"What was checked") && !review.contains(u"secret"));
        });
    }
};

SAMSA_TEST(ReviewPageTest)
#include "review_page_test.moc"
