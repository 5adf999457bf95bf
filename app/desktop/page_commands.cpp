#include "app/desktop/page_commands.h"

#include <QCoreApplication>
#include <QTimer>

namespace app::desktop {

namespace {

struct PageCommand {
    const char* id; ///< of the page's action; it begins with the page's kind
    const char* text;
    bool needsSelection = false;
};

// Pages are made when they are first shown, so their actions cannot be asked.
constexpr PageCommand kPageCommands[] = {
    {"topics.create", QT_TRANSLATE_NOOP("PageCommands", "Create topic")},
    {"topics.setting", QT_TRANSLATE_NOOP("PageCommands", "Change a setting"), true},
    {"topics.partitions", QT_TRANSLATE_NOOP("PageCommands", "Add partitions"), true},
    {"topics.purgeAll", QT_TRANSLATE_NOOP("PageCommands", "Purge all messages"), true},
    {"topics.clone", QT_TRANSLATE_NOOP("PageCommands", "Clone topic"), true},
    {"topics.delete", QT_TRANSLATE_NOOP("PageCommands", "Delete topic"), true},
    {"groups.reset", QT_TRANSLATE_NOOP("PageCommands", "Reset offsets"), true},
    {"groups.delete", QT_TRANSLATE_NOOP("PageCommands", "Delete group"), true},
    {"access.add", QT_TRANSLATE_NOOP("PageCommands", "Add ACL")},
    {"access.addUser", QT_TRANSLATE_NOOP("PageCommands", "Add user")},
    {"access.question", QT_TRANSLATE_NOOP("PageCommands", "Check access")},
    {"quotas.add", QT_TRANSLATE_NOOP("PageCommands", "Add quota")},
    {"brokers.move", QT_TRANSLATE_NOOP("PageCommands", "Move partitions")},
    {"brokers.elect", QT_TRANSLATE_NOOP("PageCommands", "Elect preferred leaders")},
    {"transactions.abort", QT_TRANSLATE_NOOP("PageCommands", "Abort transaction"), true},
    {"alerts.add", QT_TRANSLATE_NOOP("PageCommands", "Add rule")},
    {"alerts.webhook", QT_TRANSLATE_NOOP("PageCommands", "Set up webhook…")},
};

constexpr int kPageLoadMs = 5000;

void runOnPage(ui::shell::MainWindow& window, const ui::shell::Location& place, const PageCommand& command) {
    window.go(place);
    const auto actions = window.actions().actionsIn(place.kind);
    const auto found = std::ranges::find(actions, QString::fromLatin1(command.id), &ui::shell::Action::id);
    if (found == actions.end())
        return;
    auto* action = *found;
    const auto explain = [&window, action] { window.notify({action->refusal(), ui::theme::Tone::Info}); };
    if (command.needsSelection) { // what is still selected there was not selected for this
        window.notify({QCoreApplication::translate("PageCommands", "Select a row, then right-click it and choose %1.")
                           .arg(action->text()),
                       ui::theme::Tone::Info});
    } else if (action->isEnabled()) {
        action->trigger();
    } else { // the page may still be loading
        auto* waiting = new QTimer(action);
        const auto finish = [waiting, action, explain, page = window.page()] {
            if (!waiting->isActive())
                return;
            waiting->stop();
            waiting->deleteLater();
            if (page->isVisible())
                action->isEnabled() ? action->trigger() : explain();
        };
        waiting->callOnTimeout(waiting, finish);
        QObject::connect(action, &QAction::enabledChanged, waiting, finish, Qt::QueuedConnection);
        waiting->start(kPageLoadMs);
    }
}

} // namespace

QList<ui::shell::PaletteItem> commandsOfOtherPages(ui::shell::MainWindow& window,
                                                   const ui::shell::PageRegistry& pages) {
    const auto here = window.place();
    QList<ui::shell::PaletteItem> items;
    for (const auto& command : kPageCommands) {
        const ui::shell::Location place{here.cluster, QString::fromLatin1(command.id).section(u'.', 0, 0), {}, {}};
        if (here.cluster.isEmpty() || place.kind == here.kind)
            continue;
        items.append({.kind = ui::shell::Palette::tr("Do"),
                      .text = QCoreApplication::translate("PageCommands", command.text),
                      .note = pages.find(place.kind)->title,
                      .run = [&window, place, command] { runOnPage(window, place, command); }});
    }
    return items;
}

} // namespace app::desktop
