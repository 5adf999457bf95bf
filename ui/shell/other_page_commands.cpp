#include "ui/shell/other_page_commands.h"

#include <QCoreApplication>
#include <QTimer>

namespace ui::shell {

namespace {

constexpr int kPageLoadMs = 5000;

void runOnPage(MainWindow& window, const Location& place, const PageCommand& command) {
    window.go(place);
    const auto actions = window.actions().actionsIn(window.place().kind);
    const auto found = std::ranges::find(actions, command.id, &Action::id);
    if (found == actions.end())
        return;
    auto* action = *found;
    const auto explain = [&window, action] { window.notify({action->refusal(), theme::Tone::Info}); };
    if (command.needsSelection) { // An earlier selection on that page was not meant for this command.
        window.notify({QCoreApplication::translate("PageCommands", "Select a row, then right-click it and choose %1.")
                           .arg(action->text()),
                       theme::Tone::Info});
    } else if (action->isEnabled()) {
        action->trigger();
    } else { // The page may still be loading.
        auto* waiting = new QTimer(action);
        const auto finish = [waiting, action, explain, page = QPointer(window.page())] {
            if (!waiting->isActive())
                return;
            waiting->stop();
            waiting->deleteLater();
            if (page && page->isVisible())
                action->isEnabled() ? action->trigger() : explain();
        };
        waiting->callOnTimeout(waiting, finish);
        QObject::connect(action, &QAction::enabledChanged, waiting, finish, Qt::QueuedConnection);
        waiting->start(kPageLoadMs);
    }
}

} // namespace

QList<PaletteItem> commandsOfOtherPages(MainWindow& window, const PageRegistry& pages) {
    const auto here = window.place();
    QList<PaletteItem> items;
    for (const auto& page : pages.entries()) {
        if (here.cluster.isEmpty() || page.kind == here.kind)
            continue;
        const bool sameTopic = page.subTab.family == kTopicFamily && pages.familyOf(here.kind) == kTopicFamily;
        const Location place{here.cluster, page.kind, sameTopic ? here.name : QString(), {}};
        for (const auto& command : page.commands)
            items.append({.kind = Palette::tr("Do"),
                          .text = command.text,
                          .note = page.name(),
                          .run = [&window, place, command] { runOnPage(window, place, command); },
                          .keywords = command.keywords});
    }
    return items;
}

} // namespace ui::shell
