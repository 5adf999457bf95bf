#include "ui/shell/sidebar_rows.h"

#include "ui/shell/problem_badge.h"
#include "ui/shell/saved_places.h"

#include <QLocale>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

constexpr int kUsualTopicRows = 6;     ///< Only pins and problems make the list longer.
constexpr int kProblemsBeforePins = 3; ///< Where room is short, further problems give way to pins.

/// The names that are listed: the pinned ones, then the others. Each part is sorted, so a click moves no row.
QStringList listedTopics(const QString& cluster, const SidebarTopics& topics, const QString& shown,
                         const QStringList& troubled) {
    QStringList important = QStringList{shown} + troubled.mid(0, kProblemsBeforePins) + topics.pinned + troubled;
    important.removeAll(QString());
    QStringList names = important + topics.recent;
    if (topics.source)
        names = topics.source(cluster, names);
    names.removeDuplicates();
    qsizetype count = std::min<qsizetype>(names.size(), topics.rowsMax);
    while (count > kUsualTopicRows && !important.contains(names[count - 1]))
        --count;
    names.resize(count);
    std::ranges::sort(names, {},
                      [&topics](const QString& name) { return std::pair(!topics.pinned.contains(name), name); });
    return names;
}

/// The page whose trouble an entry counts, which may be any of its sub-tabs.
Location placeOfWarning(const SidebarEntry& entry, const PageRegistry& pages) {
    if (!entry.countWarns)
        return {};
    for (const PageSpec* page : pages.subTabsOf(entry.location.kind))
        if (page->countWarns)
            return {entry.location.cluster, page->kind, {}, {}};
    return {};
}

} // namespace

QList<SidebarRow> sidebarRows(const SidebarCluster& cluster, const PageRegistry& pages, const SidebarTopics& topics,
                              const Location& here) {
    QList<Problem> problems = cluster.problems;
    std::ranges::stable_partition(problems, [](const Problem& problem) { return problem.tone == theme::Tone::Bad; });
    QStringList troubled;
    for (const Problem& problem : std::as_const(problems))
        if (const QString topic = pages.topicOf(problem.place); !topic.isEmpty() && !troubled.contains(topic))
            troubled.append(topic);
    const QString shown = pages.familyOf(here.kind) == kTopicFamily ? here.name : QString();

    QList<SidebarRow> rows;
    Section section = cluster.places.value(0).section;
    for (const SidebarEntry& entry : cluster.places) {
        rows.append({.text = entry.title,
                     .note = entry.count,
                     .icon = entry.icon,
                     .location = entry.location,
                     .tip = entry.countDoubt.isEmpty() ? entry.count : entry.countDoubt,
                     .tone = entry.countWarns ? theme::Tone::Warn : theme::Tone::Neutral,
                     .startsSection = std::exchange(section, entry.section) != entry.section,
                     .counted = placeOfWarning(entry, pages),
                     .isNoteDoubted = !entry.countDoubt.isEmpty()});
        if (entry.location.kind != kTopicList)
            continue;
        const QStringList listed = listedTopics(cluster.key, topics, shown, troubled);
        if (!listed.isEmpty() && !entry.countWarns && QLocale().toLongLong(entry.count) > listed.size())
            rows.last().note = Sidebar::tr("%1 of %2", "listed topics").arg(listed.size()).arg(entry.count);
        for (const QString& name : listed) {
            const bool isPinned = topics.pinned.contains(name);
            const QString unpinned = topics.recent.contains(name) ? u"clock"_s : u"message"_s;
            rows.append({.text = name,
                         .icon = isPinned ? u"pin"_s : unpinned,
                         .location = {cluster.key, kTopicHome, name, {}},
                         .tip = isPinned ? Sidebar::tr("%1 (pinned)").arg(name) : name,
                         .isTopic = true});
        }
    }

    // A place belongs to the row of its topic. If that is not listed, it belongs to its page's entry.
    const auto rowOf = [&](const Location& place) {
        const auto ofTopic = std::ranges::find_if(
            rows, [topic = pages.topicOf(place)](const SidebarRow& row) { return row.isTopic && row.text == topic; });
        const PageSpec* entry = pages.sidebarEntryOf(place.kind);
        if (ofTopic != rows.end() || entry == nullptr)
            return ofTopic;
        return std::ranges::find_if(rows, [&](const SidebarRow& row) {
            return !row.isTopic && pages.sidebarEntryOf(row.location.kind) == entry;
        });
    };
    if (const auto row = rowOf(here); row != rows.end())
        row->current = true;
    for (auto problem = problems.crbegin(); problem != problems.crend(); ++problem) { // The worst is written last.
        const auto row = rowOf(problem->place);
        if (row == rows.end() || problem->badge.isEmpty())
            continue;
        // Where one badge counts several problems, the overview lists them.
        const bool countsSeveral = row->note == problem->badge && row->counted != problem->place;
        row->counted = countsSeveral ? rows.first().location : problem->place;
        row->note = problem->badge;
        row->tip = QString(problem->sentence + u' ' + problem->badgeDoubt).trimmed();
        row->isNoteDoubted = !problem->badgeDoubt.isEmpty();
        row->tone = problem->tone;
    }
    if (!problems.isEmpty() && !rows.isEmpty()) {
        SidebarRow& overview = rows.first();
        overview.tip = overview.note = Sidebar::tr("%Ln problem(s)", nullptr, countOf(problems));
        overview.counted = {};
        overview.isNoteDoubted = false;
        overview.tone = problems.first().tone;
    }
    return rows;
}

QList<SidebarRow> savedRows(const QString& cluster, QList<SidebarEntry> entries, int rowsMax) {
    entries.removeIf([&cluster](const SidebarEntry& entry) { return entry.location.cluster != cluster; });
    if (entries.isEmpty())
        return {};
    QList<SidebarRow> rows{
        {.text = Sidebar::tr("Saved"),
         .note = entries.size() > rowsMax ? Sidebar::tr("Show all %1").arg(entries.size()) : QString(),
         .location = {cluster, kSaved, {}, {}},
         .startsSection = true,
         .isHeading = true}};
    entries = entries.mid(0, rowsMax);
    std::ranges::sort(entries, {}, [](const SidebarEntry& entry) { return entry.title.toCaseFolded(); });
    for (const SidebarEntry& entry : std::as_const(entries))
        rows.append({.text = entry.title, .icon = entry.icon, .location = entry.location, .tip = entry.title});
    return rows;
}

QList<SidebarRow> allClustersRows(const QList<SidebarCluster>& clusters) {
    const auto badge = ProblemBadge::of(problemsOf(clusters));
    QList<SidebarRow> rows{{.text = Sidebar::tr("Overview"),
                            .note = badge.words(),
                            .icon = u"overview"_s,
                            .location = {{}, kAllClusters, {}, {}},
                            .tip = badge.words(),
                            .tone = badge.tone,
                            .current = true}};
    for (const SidebarCluster& cluster : clusters)
        rows.append({.text = cluster.name,
                     .location = {cluster.key, cluster.places.value(0).location.kind, {}, {}},
                     .tip = Sidebar::tr("%1: %2").arg(cluster.name, cluster.stateText),
                     .startsSection = rows.size() == 1,
                     .isCluster = true});
    return rows;
}

QList<Problem> problemsOf(const QList<SidebarCluster>& clusters, const QString& except) {
    QList<Problem> problems;
    for (const SidebarCluster& cluster : clusters)
        if (cluster.key != except)
            problems += cluster.problems;
    return problems;
}

} // namespace ui::shell
