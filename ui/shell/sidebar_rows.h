#pragma once
// Which rows the sidebar has: a cluster's entries with their counts, and a few topics beneath Topics.

#include "ui/shell/sidebar.h"

namespace ui::shell {

struct SidebarRow {
    QString text = {};
    QString note = {};
    QString icon = {};
    Location location = {};
    QString tip = {};
    theme::Tone tone = theme::Tone::Neutral; ///< Of the note.
    bool isTopic = false;
    bool startsSection = false;
    bool current = false;
    Location counted = {};  ///< Where a click on the note leads. It is empty if the row itself shows what is counted.
    bool isCluster = false; ///< It leads to the cluster of `location`, and shows its mark instead of an icon.
    bool isHeading = false;
    bool isNoteDoubted = false; ///< The tip says why.
    bool operator==(const SidebarRow&) const = default;
};

struct SidebarTopics {
    QStringList pinned;
    QStringList recent; ///< The newest comes first.
    TopicSource source;
    int rowsMax = 0;
};

/// `here` is the place that the window shows. Its row is the current one.
QList<SidebarRow> sidebarRows(const SidebarCluster& cluster, const PageRegistry& pages, const SidebarTopics& topics,
                              const Location& here);
/// A heading, which leads to the whole list, and at most `rowsMax` of the cluster's first entries, sorted by name.
QList<SidebarRow> savedRows(const QString& cluster, QList<SidebarEntry> entries, int rowsMax);
/// The rows beside the page of all clusters.
QList<SidebarRow> allClustersRows(const QList<SidebarCluster>& clusters);
/// The problems of all clusters but the one with the key `except`.
QList<Problem> problemsOf(const QList<SidebarCluster>& clusters, const QString& except = {});

} // namespace ui::shell
