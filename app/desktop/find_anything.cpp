#include "app/desktop/find_anything.h"

#include "app/desktop/time_places.h"
#include "ui/shell/other_page_commands.h"

#include <QCoreApplication>

namespace app::desktop {

namespace {
struct FindText {
    Q_DECLARE_TR_FUNCTIONS(FindAnything)
};
} // namespace

void addPaletteSources(ui::shell::MainWindow& window, const ui::shell::PageRegistry& pages,
                       models::workbench::Services& services) {
    window.palette().addSource([&](const QString& words, int max) {
        QList<ui::shell::PaletteItem> items;
        if (words.isEmpty())
            return items;
        // By its name, or by what it is and its name: "topic orders".
        const auto fits = [&words](const QString& kind, const QString& name) {
            return ui::shell::paletteScore(name, words) > 0 || ui::shell::paletteScore(kind + u' ' + name, words) > 0;
        };
        QList<ui::shell::SidebarCluster> clusters;
        for (const auto& section : window.sections())
            clusters += section.clusters;
        // Other clusters must not use up the places of the current one's.
        std::stable_partition(clusters.begin(), clusters.end(),
                              [here = window.place().cluster](const auto& cluster) { return cluster.key == here; });
        for (const auto& cluster : std::as_const(clusters)) {
            auto* session = services.session(cluster.key);
            if (!session)
                continue;
            const QString where = cluster.production ? FindText::tr("%1 · production").arg(cluster.name) : cluster.name;
            const auto add = [&](const QString& what, const QString& kind, const QString& name) {
                items.append({.kind = what,
                              .text = name,
                              .note = where,
                              .location = {cluster.key, kind, name, {}},
                              .isElsewhere = cluster.key != window.place().cluster});
            };
            if (session->topics() && pages.find(QStringLiteral("messages")))
                for (const auto& topic : session->topics()->topics)
                    if (items.size() < max && fits(FindText::tr("Topic"), topic.name))
                        add(FindText::tr("Topic"), QStringLiteral("messages"), topic.name);
            if (session->groups() && pages.find(QStringLiteral("groups")))
                for (const auto& group : session->groups()->groups)
                    if (items.size() < max && fits(FindText::tr("Group"), group.id))
                        add(FindText::tr("Group"), QStringLiteral("groups"), group.id);
        }
        return items;
    });
    window.palette().addSource([&](const QString& words, int) { return messagesAt(window.place(), words); });
    window.palette().addCommands([&](const QString& words, int) {
        // One word with a digit in it may be an ID.
        const QString cluster = window.place().cluster;
        QList<ui::shell::PaletteItem> items;
        if (!cluster.isEmpty() && words.size() > 2 && !words.contains(u' ') &&
            std::ranges::any_of(words, [](QChar c) { return c.isDigit(); }))
            items.append({FindText::tr("Trace"),
                          FindText::tr("Follow the ID %1 through all topics").arg(words),
                          {},
                          {cluster,
                           QStringLiteral("trace"),
                           {},
                           {{QStringLiteral("text"), words}, {QStringLiteral("do"), QStringLiteral("run")}}}});
        return items;
    });
    window.palette().addCommands([&](const QString& words, int) {
        return words.isEmpty() ? QList<ui::shell::PaletteItem>() : ui::shell::commandsOfOtherPages(window, pages);
    });
}

} // namespace app::desktop
