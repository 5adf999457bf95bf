// The page of backups, and the copy that a plan's dialog offers.
#include "models/base/moment.h"
#include "models/topics/delete_topic.h"
#include "tests/models/backup/backup_home.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/operator_rig.h"
#include "tests/ui/walk/in_german.h"
#include "ui/backups/backups_page.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QCompleter>
#include <QMenu>
#include <QPlainTextEdit>

using namespace Qt::StringLiterals;

namespace {

struct RiggedPage : ui::backups::BackupsPage {
    RiggedPage(ui::shell::PageContext& context, QObject*, models::changes::ChangeService* changes, QWidget* parent)
        : BackupsPage(context, changes, parent) {}
};

} // namespace

class BackupsPageTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::BackupHome> m_home;
    std::unique_ptr<tests::OperatorRig> m_rig;

    [[nodiscard]] bool press(const QString& text) const {
        for (auto* button : m_rig->dialog()->findChildren<ui::widgets::Button*>())
            if (button->text() == text && button->isEnabled()) {
                button->click();
                return true;
            }
        return false;
    }

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::BackupHome>();
        VERIFY_SCRIPT("put orders 1 5");
        const auto status = tests::samsa(u"cluster status dev --json"_s.split(u' ')).json();
        m_rig = std::make_unique<tests::OperatorRig>(models::session::SessionConfig{
            .key = u"local:dev"_s, .name = u"dev"_s, .client = {status[u"bootstrapServers"].toString(), {}, {}}});
        EVENTUALLY(m_rig->session.state() == models::session::SessionState::Connected);
        m_rig->open<RiggedPage>(u"backups"_s);
    }
    void cleanupTestCase() {
        m_rig.reset();
        m_home.reset();
    }

    void aBackupIsMadeVerifiedAndRestored() {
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
        EVENTUALLY(m_rig->row("Backups", u"nightly\\|ord\\*\\|succeeded\\|.*\\|never\\|unknown"_s) == 0);
        QVERIFY(m_rig->tasks.size() == 1 && m_rig->tasks.first().stop);

        EVENTUALLY(m_rig->dialog() == nullptr && m_rig->trigger("points"));
        EVENTUALLY(press(u"Verify"_s));
        EVENTUALLY(m_rig->dialogText().contains(u"Nothing is damaged."));
        QVERIFY(press(u"Restore\u2026"_s));
        m_rig->submit();
        EVENTUALLY(m_rig->dialogText().contains(u"restore it under another name, or add to its end"));
        m_rig->named<ui::widgets::Button>("Choose: Messages up to")->click();
        auto* times = m_rig->dialog()->findChild<QMenu*>();
        times->actions().first()->trigger();
        times->close();
        auto* until = m_rig->named<QLineEdit>("Messages up to");
        QVERIFY(models::parseMoment(until->text()));
        until->clear();
        m_rig->named<QPlainTextEdit>("New names")->setPlainText(u"orders=again"_s);
        QVERIFY(m_rig->confirm());
        VERIFY_SCRIPT("same $(get again) 1,2,3,4,5");
        EVENTUALLY(m_rig->row("Backups", u"\\|intact\\|"_s) == 0);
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
            QCOMPARE(m_rig->dialog()->findChildren<ui::widgets::Button*>().last()->text(),
                     keeps ? u"Copy, then delete"_s : u"Delete topic"_s);
            QCOMPARE(m_rig->dialog()->findChild<QLineEdit*>()->text(), u"ord"_s);
        }
        QVERIFY(m_rig->confirm(u"orders"_s));
        EVENTUALLY(m_rig->row("Kept copies", u"^orders\\|dev\\|5\\|"_s) == 0 && m_rig->dialog() == nullptr);
        flow->undoLast();
        QVERIFY(m_rig->confirm());
        VERIFY_SCRIPT("same $(get orders) 1,2,3,4,5");
    }

    void itFitsASmallWindowInGerman() {
        const tests::InGerman german;
        m_rig->open<RiggedPage>(u"backups"_s);
        EVENTUALLY(tests::filledTables(m_rig->page) == 2);
        QCOMPARE(tests::faultsInASmallWindow(m_rig->page), QString());
    }
};

SAMSA_TEST(BackupsPageTest)
#include "backups_page_test.moc"
