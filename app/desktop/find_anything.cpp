#include "app/desktop/find_anything.h"

#include "app/desktop/time_places.h"
#include "ui/manual/places.h"
#include "ui/shell/manual_link.h"
#include "ui/shell/other_page_commands.h"
#include "ui/shell/topic_links.h"

#include <QCoreApplication>

namespace app::desktop {

using namespace Qt::StringLiterals;
using ui::shell::PaletteItem;

namespace {

struct FindText {
    Q_DECLARE_TR_FUNCTIONS(FindAnything)
};

QList<PaletteItem> topicsAndGroups(const ui::shell::MainWindow& window, models::workbench::Services& services,
                                   const QString& words, int max) {
    QList<PaletteItem> items;
    if (words.isEmpty())
        return items;
    const QString here = window.place().cluster;
    QList<ui::shell::SidebarCluster> clusters;
    for (const auto& section : window.sections())
        clusters += section.clusters;
    // Other clusters must not use up the places of the current one's.
    std::ranges::stable_partition(clusters, [&here](const auto& cluster) { return cluster.key == here; });
    const QString aTopic = FindText::tr("Topic"), aGroup = FindText::tr("Group");
    for (const auto& cluster : std::as_const(clusters)) {
        const auto* session = services.session(cluster.key);
        if (session == nullptr)
            continue;
        const QString where = cluster.nameWithRole();
        // A thing is found by its name, or by what it is and its name: "topic orders".
        const auto offer = [&](const QString& what, const QString& kind, const QString& name) {
            if ((items.size() < max || name == words) && ui::shell::paletteScore(what + u' ' + name, words) > 0)
                items.append({.kind = what,
                              .text = name,
                              .note = where,
                              .location = {cluster.key, kind, name, {}},
                              .isElsewhere = cluster.key != here});
        };
        if (session->topics())
            for (const auto& topic : session->topics()->topics)
                offer(aTopic, ui::shell::kTopicHome, topic.name);
        if (session->groups())
            for (const auto& group : session->groups()->groups)
                offer(aGroup, u"groups"_s, group.id);
    }
    return items;
}

QStringList topicNames(const models::session::ClusterSession* session) {
    QStringList names;
    if (session != nullptr && session->topics())
        for (const auto& topic : session->topics()->topics)
            if (!topic.internal)
                names.append(topic.name);
    return names;
}

/// The IDs of a pasted column, whose line breaks have become spaces. It may begin with a heading.
QList<PaletteItem> traceOfList(const QString& cluster, const QString& words) {
    constexpr qsizetype kListIdsMin = 3;
    constexpr qsizetype kWholeLengthMax = 16'000; // The field may have cut off a longer text.
    const auto isId = [](const QString& word) {
        return std::ranges::any_of(word, [](QChar c) { return c.isDigit() || c == u'@'; });
    };
    QStringList ids = words.split(u' ');
    while (!ids.isEmpty() && !isId(ids.first()))
        ids.removeFirst();
    if (ids.size() < kListIdsMin || !std::ranges::all_of(ids, isId))
        return {};
    PaletteItem item;
    item.kind = FindText::tr("Trace");
    item.text = FindText::tr("Open Trace, and paste this long list there");
    item.location = {cluster, u"trace"_s, {}, {}};
    item.isLastResort = true;
    if (words.size() <= kWholeLengthMax) {
        item.text = FindText::tr("Trace these %1 IDs through all topics").arg(ids.size());
        item.location.view = {{u"text"_s, ids.join(u'\n')}, {u"do"_s, u"run"_s}};
    }
    return {item};
}

/// Any single word may be an ID. One without a digit is offered last.
QList<PaletteItem> traceOf(const QString& cluster, const QString& words) {
    if (cluster.isEmpty() || words.size() < 3)
        return {};
    if (words.contains(u' '))
        return traceOfList(cluster, words);
    return {{.kind = FindText::tr("Trace"),
             .text = FindText::tr("Trace the ID %1 through all topics").arg(words),
             .note = {},
             .location = {cluster, u"trace"_s, {}, {{u"text"_s, words}, {u"do"_s, u"run"_s}}},
             .isLastResort = std::ranges::none_of(words, [](QChar c) { return c.isDigit(); })}};
}

} // namespace

void addPaletteSources(ui::shell::MainWindow& window, const ui::shell::PageRegistry& pages,
                       models::workbench::Services& services) {
    auto& palette = window.palette();
    palette.addSource([&](const QString& words, int max) { return topicsAndGroups(window, services, words, max); });
    palette.addSource([&](const QString& words, int) {
        const auto here = window.place();
        return ui::shell::topicLinks(pages, here, words, window.listedTopics(),
                                     [&] { return topicNames(services.session(here.cluster)); });
    });
    palette.addSource([&](const QString& words, int) { return messagesAt(window.place(), words); });
    palette.addSource([&window, source = ui::manual::paletteSource(&window)](const QString& words, int max) {
        auto items = source(words, max);
        for (auto& item : items)
            item.run = [&window, place = item.location] { ui::shell::showManual(window, place); };
        return items;
    });
    palette.setKeywords(u"help.show"_s, u"manual documentation docs guide"_s);
    palette.setKeywords(u"go.place."_s + ui::shell::kAllClusters, u"problems health dashboard status"_s);
    palette.addCommands([&](const QString& words, int) { return traceOf(window.place().cluster, words); });
    palette.addCommands([&](const QString& words, int) {
        return words.isEmpty() ? QList<PaletteItem>() : ui::shell::commandsOfOtherPages(window, pages);
    });
}

} // namespace app::desktop
