#pragma once
// The Dead letters page of one user, and what a test does with it.

#include "models/audit/audit_log.h"
#include "models/masking/cluster_masks.h"
#include "models/masking/saved_masks.h"
#include "models/session/cluster_session.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "ui/deadletters/causes_card.h"
#include "ui/deadletters/dead_letters_page.h"
#include "ui/theme/style.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

namespace tests::letters {

using namespace models;
using namespace Qt::StringLiterals;
using ui::deadletters::DeadLettersPage;
using ui::deadletters::LetterTable;
using ui::widgets::TableView;

inline constexpr int kWaitMs = 60'000;
inline constexpr QSize kWide(1240, 800), kNarrow(824, 596);

inline session::SessionConfig settingsOf(const QByteArray& servers, bool isProduction) {
    session::SessionConfig settings;
    settings.key = settings.name = u"here"_s;
    settings.client.bootstrapServers = QString::fromUtf8(servers);
    settings.cadence = session::Cadence::local();
    settings.production = settings.readOnly = isProduction;
    return settings;
}

/// The page in the window of one user, who has a profile of their own.
struct Desk {
    Desk(const QByteArray& servers, const QString& topic, bool isProduction = false)
        : session(settingsOf(servers, isProduction)) {
        const auto provide = [database = database, log = log, load = loadMasks](operations::Backends& backends) {
            backends.provide<store::Database>([database] { return Result<decltype(database)>(database); });
            backends.provide<audit::AuditLog>([log] { return Result<decltype(log)>(log); });
            backends.provide<masking::MaskSource>([load]() -> Result<std::shared_ptr<masking::MaskSource>> {
                return std::make_shared<masking::MaskSource>([load](bool) { return load(); });
            });
            backends.provide<masking::Masks>([load]() -> Result<std::shared_ptr<masking::Masks>> {
                return std::make_shared<masking::Masks>(load());
            });
        };
        changes = std::make_unique<changes::ChangeService>(workbench::targetOf(&session, provide), log.get());
        page = new DeadLettersPage(context, &session, {&jobs, changes.get(), &selections, database, &masks}, &window);
        (new QVBoxLayout(&window))->addWidget(page);
        window.layout()->setSizeConstraint(QLayout::SetNoConstraint);
        window.resize(kWide);
        window.show();
        session.connectToCluster();
        open(topic);
    }
    void open(const QString& topic, const QMap<QString, QString>& view = {}) const {
        page->open({u"here"_s, u"deadletters"_s, topic, view});
    }
    template <class T>
    [[nodiscard]] T* named(const QString& name, bool mustBeVisible = true) const {
        for (auto* widget : window.findChildren<T*>())
            if (widget->accessibleName() == name && (widget->isVisible() || !mustBeVisible))
                return widget;
        return nullptr;
    }
    [[nodiscard]] TableView* causes() const { return named<TableView>(u"Causes"_s, false); }
    [[nodiscard]] TableView* letters() const { return named<TableView>(u"Failed messages"_s, false); }
    [[nodiscard]] QLineEdit* filter() const { return named<QLineEdit>(u"Filter by key, value or login"_s); }
    [[nodiscard]] QAction* action(const QString& name) { return context.registry.find(u"deadletters."_s + name); }
    [[nodiscard]] QString said() const {
        QStringList texts;
        for (const auto* label : window.findChildren<ui::widgets::PlainLabel*>())
            if (label->isVisible())
                texts << label->text();
        return texts.join(u'\n');
    }
    [[nodiscard]] bool comesToSay(const QString& text) const {
        return QTest::qWaitFor([&] { return said().contains(text); }, kWaitMs);
    }
    [[nodiscard]] bool offers(const QString& button) const {
        const auto* found = named<QPushButton>(button);
        return found != nullptr && found->isEnabled();
    }
    [[nodiscard]] bool press(const QString& button) const {
        if (!QTest::qWaitFor([&] { return offers(button); }, kWaitMs))
            return false;
        named<QPushButton>(button)->click();
        return true;
    }
    [[nodiscard]] QModelIndex cellOf(const QString& key, int column) const {
        const auto* rows = letters()->model();
        const auto found =
            rows->match(rows->index(0, LetterTable::KeyColumn), Qt::DisplayRole, key, 1, Qt::MatchExactly);
        return found.value(0).siblingAtColumn(column);
    }
    [[nodiscard]] QString cell(const QString& key, int column) const { return cellOf(key, column).data().toString(); }
    void clickTick(const QString& key) const {
        QTest::mouseClick(letters()->viewport(), Qt::LeftButton, {},
                          letters()->visualRect(cellOf(key, LetterTable::TickColumn)).center());
    }
    void keepPicture(const QString& name) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty()) {
            for (int round = 0; round < 4; ++round) // Each nested layout takes one.
                QCoreApplication::processEvents();
            window.grab().save(u"%1/letters-%2.png"_s.arg(folder, name));
        }
    }

    QTemporaryDir home;
    std::shared_ptr<store::Database> database = store::Database::open(home.filePath(u"samsa.db"_s)).value();
    std::shared_ptr<audit::AuditLog> log = std::make_shared<audit::AuditLog>(database);
    std::shared_ptr<std::atomic<bool>> hidesAmount = std::make_shared<std::atomic<bool>>(false);
    std::function<masking::Masks()> loadMasks = [hides = hidesAmount] {
        masking::Masks loaded{.key = QByteArray(32, 'k')};
        if (*hides)
            loaded.rules.append({u"old"_s, u"value.amount"_s});
        return loaded;
    };
    session::ClusterSession session;
    masking::ClusterMasks masks{u"here"_s, u"here"_s, loadMasks, nullptr};
    std::unique_ptr<changes::ChangeService> changes;
    JobRunner jobs;
    replay::SelectionStore selections;
    tests::FakePageContext context;
    QWidget window;
    DeadLettersPage* page = nullptr;
};

} // namespace tests::letters
