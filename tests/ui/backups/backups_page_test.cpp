// The page of backups, and the copy that a plan's dialog offers.
#include "models/backup/archive.h"
#include "models/base/moment.h"
#include "models/masking/saved_masks.h"
#include "models/topics/delete_topic.h"
#include "tests/models/backup/backup_home.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/operator_rig.h"
#include "tests/ui/walk/in_german.h"
#include "ui/backups/backups_page.h"
#include "ui/backups/restore_panel.h"
#include "ui/backups/saved_topic_table.h"
#include "ui/widgets/fields.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QListWidget>
#include <QMenu>

using namespace Qt::StringLiterals;

namespace {

using ui::backups::BackupsPage;

models::audit::AuditLog* auditOfRig = nullptr;

struct RiggedPage : BackupsPage {
    RiggedPage(ui::shell::PageContext& context, models::session::ClusterSession* session,
               models::changes::ChangeService* changes, QWidget* parent)
        : BackupsPage(context, {{session, changes}, auditOfRig, [] { return QList<Cluster>(); }, [] { return false; }},
                      parent) {}
};

} // namespace

class BackupsPageTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::BackupHome> m_home;
    std::unique_ptr<tests::OperatorRig> m_rig;

    /// Presses a button of the dialog, or of the page if none is open.
    [[nodiscard]] bool press(const QString& text) const {
        const QWidget* root = m_rig->dialog() != nullptr ? static_cast<QWidget*>(m_rig->dialog()) : m_rig->page;
        for (auto* button : root->findChildren<ui::widgets::Button*>())
            if (button->text() == text && button->isEnabled() && button->isVisible()) {
                button->click();
                return true;
            }
        return false;
    }
    [[nodiscard]] bool says(const QString& text) const {
        return std::ranges::any_of(m_rig->page->findChildren<QLabel*>(), [&text](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    [[nodiscard]] bool lists(const QString& pattern) const {
        return m_rig->table("Saved topics")->isVisible() && m_rig->row("Saved topics", pattern) >= 0;
    }
    [[nodiscard]] QListWidget* strip() const { return m_rig->named<QListWidget>("Points in time", m_rig->page); }
    void tick(const QString& topic) const {
        auto* table = m_rig->page->findChild<ui::backups::SavedTopicTable*>();
        table->selectKey(topic);
        QTest::keyClick(table, Qt::Key_Space);
    }
    void restoreAs(const QString& topic, const QString& name) const {
        auto* table = m_rig->table("Saved topics");
        table->selectKey(topic);
        QTest::keyClick(table, Qt::Key_Return);
        auto* field = qobject_cast<QLineEdit*>(table->indexWidget(table->currentIndex()));
        QVERIFY(field);
        QTest::keyClicks(field, name);
        QTest::keyClick(field, Qt::Key_Return);
        EVENTUALLY(table->indexWidget(table->currentIndex()) == nullptr);
    }
    void openBackup(const QString& folder) const {
        QVERIFY(m_rig->trigger("browse"));
        m_rig->named<QLineEdit>("Folder or bucket")->setText(m_home->path() + u'/' + folder);
        QVERIFY(press(u"Open"_s));
    }

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::BackupHome>();
        VERIFY_SCRIPT("put orders 1 5");
        const auto status = tests::samsa(u"cluster status dev --json"_s.split(u' ')).json();
        m_rig = std::make_unique<tests::OperatorRig>(models::session::SessionConfig{
            .key = u"local:dev"_s, .name = u"dev"_s, .client = {status[u"bootstrapServers"].toString(), {}, {}}});
        EVENTUALLY(m_rig->session.state() == models::session::SessionState::Connected);
        auditOfRig = &m_rig->audit;
        m_rig->open<RiggedPage>(u"backups"_s);
    }
    void cleanupTestCase() {
        m_rig.reset();
        m_home.reset();
    }

    void aBackupIsMadeVerifiedAndRestored() {
        EVENTUALLY(says(u"No backup of this cluster"_s));
        QVERIFY(m_rig->trigger("create"));
        m_rig->named<QLineEdit>("Folder or bucket")->setText(m_home->path() + u"/nightly"_s);
        auto* topics = m_rig->named<QLineEdit>("Topics");
        topics->setText(u"pay*"_s);
        m_rig->named<ui::widgets::Button>("Choose: Topics")->click();
        auto* list = topics->findChild<QCompleter*>()->popup();
        EVENTUALLY(list->isVisible());
        QTest::keyClicks(list, u"rder"_s);
        QTest::keyClick(list, Qt::Key_Down);
        QTest::keyClick(list, Qt::Key_Return);
        QCOMPARE(topics->text(), u"pay*, orders"_s);
        topics->setText(u"ord*"_s);
        QVERIFY(m_rig->confirm());
        EVENTUALLY(lists(u"^\\|orders\\|5\\|.*\\|complete\\|exists\\|$"_s) && m_rig->dialog() == nullptr);
        QVERIFY(m_rig->tasks.size() == 1 && m_rig->tasks.first().stop);

        QVERIFY(m_rig->trigger("verify"));
        EVENTUALLY(m_rig->page->status().join(u'|').contains(u"intact"));
        QVERIFY(!press(u"Review restore\u2026"_s));
        tick(u"orders"_s);
        QVERIFY(lists(u"\\|orders-restored$"_s) && says(u"No existing topic is changed."_s));
        restoreAs(u"orders"_s, u"a/b"_s);
        QVERIFY(says(u"Enter a valid name for orders"_s) && !press(u"Review restore\u2026"_s));
        restoreAs(u"orders"_s, u"orders"_s);
        QVERIFY(says(u"Messages are added to the end of orders."_s));
        restoreAs(u"orders"_s, u"again"_s);
        QVERIFY(press(u"Review restore\u2026"_s) && m_rig->confirm());
        VERIFY_SCRIPT("same $(get again) 1,2,3,4,5");
        EVENTUALLY(m_rig->dialog() == nullptr && press(u"Open topic"_s));
        QCOMPARE(m_rig->went.toText(), u"samsa:local%3Adev/messages/again"_s);
    }

    void anEarlierPointIsRestoredAndALaterOneShowsItsGap() {
        VERIFY_SCRIPT("put orders.old 1 2; dev backup create nightly -t 'ord*'; put orders.old 3 6\n"
                      "dev topic purge orders.old --offset 0:4 --no-copy; partly 'deleted up to 2' dev backup create "
                      "nightly -t 'ord*'\n"
                      "dev topic delete orders.old --no-copy");
        QVERIFY(m_rig->trigger("reload"));
        EVENTUALLY(lists(u"orders.old\\|2\\|.*\\|has gaps\\|not there"_s) && says(u"orders.old deleted up to 2"_s));
        QCOMPARE(strip()->currentIndex().data(Qt::AccessibleDescriptionRole).toString(), u"has gaps"_s);
        QVERIFY(m_rig->trigger("verify"));
        EVENTUALLY(m_rig->notices.join(u' ').contains(u"newest point is incomplete"));
        tick(u"orders.old"_s);
        QVERIFY(press(u"Review restore\u2026"_s) && m_rig->confirm());
        EVENTUALLY(says(u"Restored in part"_s) && m_rig->dialog() == nullptr);
        VERIFY_SCRIPT("dev topic delete orders.old --no-copy");
        EVENTUALLY(lists(u"orders.old\\|2\\|.*\\|has gaps\\|not there"_s));
        tick(u"orders.old"_s);
        QTest::keyClick(strip(), Qt::Key_Left);
        QVERIFY(!press(u"Review restore\u2026"_s)); // The table still has the topics of the other point.
        EVENTUALLY(lists(u"orders.old\\|2\\|.*\\|complete\\|not there\\|orders.old$"_s));
        QVERIFY(!says(u"orders.old deleted"_s));

        QVERIFY(m_rig->trigger("restore-form"));
        QCOMPARE(m_rig->named<QLineEdit>("Topics")->text(), u"orders.old"_s);
        m_rig->named<ui::widgets::Button>("Choose: Messages up to")->click();
        auto* times = m_rig->dialog()->findChild<QMenu*>();
        times->actions().first()->trigger();
        times->close();
        QVERIFY(models::parseMoment(m_rig->named<QLineEdit>("Messages up to")->text()));
        m_rig->dialog()->dismiss();
        QVERIFY(press(u"Review restore\u2026"_s) && m_rig->confirm());
        VERIFY_SCRIPT("same $(get orders.old) 1,2");
        EVENTUALLY(m_rig->dialog() == nullptr);
    }

    void anEncryptedBackupNeedsItsPassphraseAndShowsItsDamage() {
        VERIFY_SCRIPT("echo 'a long passphrase' >secret; dev backup create sealed -t again --passphrase-file secret\n"
                      "truncate -s 20 sealed/data/*");
        openBackup(u"sealed"_s);
        EVENTUALLY(std::ranges::any_of(m_rig->dialog()->findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().contains(u"it is encrypted") &&
                   label->contentsRect().height() >= label->fontMetrics().height();
        }));
        m_rig->named<QLineEdit>("Passphrase")->setText(u"a long passphrase"_s);
        QVERIFY(press(u"Open"_s));
        EVENTUALLY(lists(u"again\\|5\\|"_s) && m_rig->trigger("verify"));
        EVENTUALLY(m_rig->dialogText().contains(u"The backup is damaged"));
        QVERIFY(press(u"Close"_s));
        EVENTUALLY(lists(u"again\\|5\\|.*\\|damaged\\|"_s) && says(u"found damage in again"_s));

        m_rig->open<RiggedPage>(u"backups"_s);
        EVENTUALLY(says(u"This backup is encrypted"_s));
        QVERIFY(m_rig->trigger("forget") && m_rig->confirm());
        EVENTUALLY(lists(u"orders.old"_s) && m_rig->dialog() == nullptr);
    }

    void aPlaceThatIsGoneIsReportedUntilItReturns() {
        VERIFY_SCRIPT("mv nightly away");
        QVERIFY(m_rig->trigger("reload"));
        EVENTUALLY(says(u"The backup cannot be read"_s));
        VERIFY_SCRIPT("mv away nightly");
        QVERIFY(press(u"Refresh"_s));
        EVENTUALLY(lists(u"orders.old"_s));
    }

    void aPlanThatDeletesMessagesOffersACopy() {
        auto* flow = m_rig->page->findChild<ui::changes::ChangeFlow*>();
        flow->start(models::topics::DeleteTopic{u"orders"_s});
        QVERIFY(m_rig->showPlan() && m_rig->dialog()->findChild<QCheckBox*>());
        m_rig->dialog()->findChild<QLineEdit*>()->setText(u"ord"_s);
        for (const bool keeps : {true, false, true}) {
            m_rig->dialog()->findChild<QCheckBox*>()->click();
            EVENTUALLY(m_rig->dialogText().contains(
                keeps ? u"The topic and up to 5 messages will be deleted. You can undo this for 7 day"_s
                      : u"The topic and up to 5 messages will be permanently deleted."_s));
            QCOMPARE(m_rig->dialog()->findChild<QCheckBox*>()->isChecked(), keeps);
            QCOMPARE(m_rig->dialogText().contains(u"permanently"), !keeps);
            QCOMPARE(m_rig->dialogText().contains(u"only in your copy"), keeps);
            QCOMPARE(m_rig->dialog()->findChild<QLineEdit*>()->text(), u"ord"_s);
        }
        QVERIFY(m_rig->confirm(u"orders"_s));
        EVENTUALLY(m_rig->row("Kept copies", u"^Delete topic: orders\\|.*\\|can be undone\\|5\\|"_s) == 0 &&
                   m_rig->dialog() == nullptr);
        QVERIFY(press(u"Restore copy\u2026"_s) && m_rig->confirm());
        VERIFY_SCRIPT("same $(get orders) 1,2,3,4,5");
        EVENTUALLY(m_rig->row("Kept copies", u"\\|undone\\|"_s) == 0 && m_rig->dialog() == nullptr);
        QVERIFY(press(u"Restore copy\u2026"_s));
        EVENTUALLY(strip()->count() > 0 && lists(u"^\\|orders\\|5\\|.*\\|created again\\|"_s) &&
                   !lists(u"orders.old"_s));
        EVENTUALLY(m_rig->named<QComboBox>("Saved in", m_rig->page)->currentText().startsWith(u"Kept copy"));
    }

    void aSmallDeletionKeepsItsCopyUnlessTheBoxIsUnticked() {
        using models::masking::MaskSource;
        const auto provide = [](models::operations::Backends& backends) {
            backends.provide<MaskSource>([]() -> models::Result<std::shared_ptr<MaskSource>> {
                return std::make_shared<MaskSource>(MaskSource{[](bool) { return models::masking::Masks(); }});
            });
            models::backup::provideCopyOffer(backends);
        };
        models::changes::ChangeService service(models::workbench::targetOf(&m_rig->session, provide), &m_rig->audit);
        connect(&service, &models::changes::ChangeService::applied, this,
                [this](const models::operations::Plan& plan) { m_rig->applied.append(plan); });
        ui::changes::ChangeFlow flow(&service, *m_rig, m_rig->page);
        VERIFY_SCRIPT("put copied 1 2; put declined 1 2");
        for (const QString& topic : {u"copied"_s, u"declined"_s}) {
            flow.start(models::topics::DeleteTopic{topic});
            QVERIFY(m_rig->showPlan() && m_rig->dialog()->findChild<QCheckBox*>()->isChecked());
            if (topic == u"declined") {
                m_rig->dialog()->findChild<QCheckBox*>()->click();
                EVENTUALLY(m_rig->dialogText().contains(u"permanently"));
            }
            QVERIFY(m_rig->confirm(topic));
            EVENTUALLY(m_rig->dialog() == nullptr);
        }
        VERIFY_SCRIPT("says copied samsa backup copies; same $(grep -c declined out) 0");
    }

    void hundredsOfPointsAreReadOnlyAsTheyComeIntoView() {
        constexpr int kPoints = 300, kTopics = 2000;
        auto archive = models::backup::Archive::open({m_home->path() + u"/large"_s}, true).value();
        QVERIFY(archive.initialize());
        models::backup::Point point{u"id"_s, u"elsewhere"_s};
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        for (int age = kPoints - 1; age >= 0; --age) {
            for (int i = 0; i < (age == 0 ? kTopics : 1); ++i)
                point.topics.insert(u"t%1"_s.arg(i), {.name = u"t%1"_s.arg(i), .partitions = {{}}});
            QVERIFY(archive.write(point, nowMs - age * qint64{3'600'000}, models::backup::Archive::Folder::Points));
        }
        openBackup(u"large"_s);
        auto* table = m_rig->table("Saved topics");
        const auto isRead = [this](int row) {
            return strip()->item(row)->data(Qt::AccessibleDescriptionRole).isValid();
        };
        EVENTUALLY(table->shownCount() == kTopics && strip()->count() == kPoints && isRead(kPoints - 5));
        QVERIFY(!isRead(0) && !isRead(kPoints / 2));
        m_rig->page->findChild<ui::widgets::SearchField*>()->setText(u"t199"_s);
        EVENTUALLY(table->shownCount() == 11);
        QVERIFY(press(u"Tick all"_s) && says(u"Restore 11 topic"_s));
        QTest::keyClick(strip(), Qt::Key_Home);
        EVENTUALLY(isRead(0) && says(u"0 of 1 ticked"_s));
        openBackup(u"nightly"_s);
        EVENTUALLY(lists(u"orders.old"_s));
    }

    void aTargetThatLosesItsConnectionIsNotReplaced() {
        m_rig->open<RiggedPage>(u"backups"_s);
        auto* panel = m_rig->page->findChild<ui::backups::RestorePanel*>();
        const std::pair own(panel->targetKey(), u"own"_s), other(u"c-other"_s, u"other"_s);
        panel->setClusters({own, other});
        m_rig->named<QComboBox>("Into", panel)->setCurrentIndex(1);
        panel->setClusters({own});
        QCOMPARE(panel->targetKey(), QString());
    }

    void itFitsASmallWindowInGerman() {
        const tests::InGerman german;
        m_rig->open<RiggedPage>(u"backups"_s);
        EVENTUALLY(tests::filledTables(m_rig->page) == 2);
        tick(u"orders"_s);
        QCOMPARE(tests::faultsInASmallWindow(m_rig->page), QString());
        const auto buttons = m_rig->page->findChildren<ui::widgets::Button*>();
        const auto review = std::ranges::find_if(buttons, [](const auto* each) {
            return each->isVisible() && ui::theme::buttonKind(each) == ui::theme::ButtonKind::Primary;
        });
        QVERIFY(review != buttons.end() && (*review)->visibleRegion() == (*review)->rect());
    }
};

SAMSA_TEST(BackupsPageTest)
#include "backups_page_test.moc"
