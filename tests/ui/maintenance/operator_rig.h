#pragma once
// A window with one page on a real cluster, and the steps that a user takes there.

#include "models/backup/keep_copy.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "models/store/database.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "ui/widgets/button.h"
#include "ui/widgets/plan_dialog.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QVBoxLayout>

namespace tests {

/// Unlike QTRY_VERIFY, it never evaluates the condition again once it has held.
inline bool eventually(const std::function<bool()>& condition) {
    for (const QDeadlineTimer deadline(60'000); !deadline.hasExpired(); QTest::qWait(50))
        if (condition())
            return true;
    return false;
}
#define EVENTUALLY(...) QVERIFY2(tests::eventually([&] { return static_cast<bool>(__VA_ARGS__); }), #__VA_ARGS__)

class OperatorRig : public FakePageContext {
public:
    explicit OperatorRig(const models::session::SessionConfig& config)
        : database(models::store::Database::open(folder.filePath(QStringLiteral("samsa.db"))).value())
        , audit(database)
        , session(config)
        , changes(models::workbench::targetOf(
                      &session,
                      [this](models::operations::Backends& backends) {
                          using models::store::Database;
                          backends.provide<Database>(
                              [shared = database]() -> models::Result<std::shared_ptr<Database>> { return shared; });
                          models::backup::provideCopyOffer(backends);
                      }),
                  &audit) {
        session.connectToCluster();
        QObject::connect(&changes, &models::changes::ChangeService::applied, &session,
                         [this](const auto& plan, const auto&) { applied.append(plan); });
    }
    /// Refreshes rather than polls, so that tests do not wait for the next turn.
    void onTick(QWidget* receiver, std::function<void()>) override {
        auto* timer = new QTimer(receiver);
        timer->callOnTimeout(receiver, [this] { trigger("again"); });
        timer->start(250);
    }

    template <class Page>
    void open(const QString& kind) {
        window.reset();
        window = std::make_unique<QWidget>();
        page = new Page(*this, &session, &changes, window.get());
        (new QVBoxLayout(window.get()))->addWidget(page);
        page->open({session.key(), kind, {}, {}});
        window->resize(1200, 800);
        window->show();
    }
    bool trigger(const char* id) {
        auto* action = registry.find(page->location().kind + u'.' + QLatin1String(id));
        if (action == nullptr || !action->isEnabled())
            return false;
        action->trigger();
        return true;
    }
    template <class Field>
    Field* named(const char* name, const QWidget* in = nullptr) const {
        for (auto* field : (in != nullptr ? in : dialog())->findChildren<Field*>())
            if (field->accessibleName() == QLatin1String(name))
                return field;
        qFatal("there is no field %s", name);
    }
    ui::widgets::TableView* table(const char* name) const { return named<ui::widgets::TableView>(name, page); }
    /// The first row whose cells, joined by '|', match; -1 = none.
    int row(const char* name, const QString& pattern) const {
        const auto* rows = table(name)->model();
        for (int i = 0; i < rows->rowCount(); ++i) {
            QStringList cells;
            for (int column = 0; column < rows->columnCount(); ++column)
                cells.append(rows->index(i, column).data().toString());
            if (cells.join(u'|').contains(QRegularExpression(pattern)))
                return i;
        }
        return -1;
    }
    bool select(const char* name, const QString& pattern) const {
        const int found = row(name, pattern);
        table(name)->selectRow(found);
        return found >= 0;
    }
    [[nodiscard]] ui::widgets::Dialog* dialog() const {
        for (auto* each : window->findChildren<ui::widgets::Dialog*>())
            if (each->isVisible())
                return each;
        return nullptr;
    }
    [[nodiscard]] QString dialogText() const {
        QStringList texts;
        for (const auto* label : dialog() != nullptr ? dialog()->findChildren<QLabel*>() : QList<QLabel*>())
            texts.append(label->text());
        return texts.join(u'|');
    }
    /// Presses the last button of the dialog's foot line.
    void submit() const {
        QCoreApplication::processEvents();
        const auto buttons = dialog()->findChildren<ui::widgets::Button*>();
        const auto isChoice = [this](const auto* each) {
            const auto* scrolled = dialog()->findChild<QScrollArea*>();
            return each->isVisible() && !scrolled->isAncestorOf(each);
        };
        const auto position = [&](const ui::widgets::Button* button) {
            return std::pair(isChoice(button), button->mapTo(window.get(), QPoint()).x());
        };
        std::ranges::max(buttons, {}, position)->click();
    }
    /// Submits the form, if one is open, and waits for the plan.
    bool showPlan() const {
        const auto isPlan = [this] { return qobject_cast<ui::widgets::PlanDialog*>(dialog()) != nullptr; };
        if (dialog() != nullptr && !isPlan())
            submit();
        return eventually(isPlan);
    }
    bool confirm(const QString& typed = {}) const {
        const auto before = applied.size();
        if (!showPlan())
            return false;
        if (auto* field = dialog()->findChild<QLineEdit*>())
            field->setText(typed);
        submit();
        return eventually([&] { return applied.size() > before; });
    }
    /// Plans and applies it without a page. The reason for a failure goes to `notices`.
    bool apply(const models::operations::Change& change) {
        QObject receiver;
        std::optional<bool> done;
        const auto finish = [&](const auto& result) {
            done = result.has_value();
            if (!result)
                notices.append(result.error().toString());
        };
        changes.plan(change, &receiver, [&](const models::Result<models::operations::Plan>& plan) {
            plan ? changes.apply(*plan, &receiver, finish) : finish(plan);
        });
        return eventually([&] { return done.has_value(); }) && *done;
    }

    QTemporaryDir folder;
    std::shared_ptr<models::store::Database> database;
    models::audit::AuditLog audit;
    models::session::ClusterSession session;
    models::changes::ChangeService changes;
    QList<models::operations::Plan> applied;
    std::unique_ptr<QWidget> window;
    ui::shell::Page* page = nullptr;
};

} // namespace tests
