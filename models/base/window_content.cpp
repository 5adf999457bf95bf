#include "models/base/window_content.h"

#include <QJsonArray>
#include <QUrlQuery>

namespace models::window_file {
namespace {

using namespace Qt::StringLiterals;

constexpr QLatin1String kViewStatePrefix("view/");

/// Decides for the pieces of one tab.
struct TabFilter {
    QString cluster;
    const KeepsContent& keeps;

    /// A copy belongs to the tab of its target, but its condition and its edits are about its source. A copy with masks
    /// of its own counts as masked.
    [[nodiscard]] bool stays(const QJsonValue& piece, const QString& source = {}, bool hasMasks = false) const {
        return !hasMasks && keeps(cluster, piece) && (source.isEmpty() || keeps(source, piece));
    }

    [[nodiscard]] bool staysAt(const QJsonValue& piece, const QJsonObject& view) const {
        return stays(piece, view.value(u"source").toString(), view.contains(u"mask"));
    }

    [[nodiscard]] QJsonObject filterPlace(QJsonObject place) const {
        QJsonObject view = place.value(u"view").toObject();
        for (const auto& key : {u"text"_s, u"regex"_s, u"where"_s, u"sql"_s, u"parameters"_s})
            if (view.contains(key) && !staysAt(view.value(key), view))
                view.remove(key);
        place.insert(u"view", view);
        return place;
    }

    [[nodiscard]] QJsonObject filterState(QJsonObject state) const {
        for (const auto& key : state.keys()) {
            const QJsonValue piece = state.value(key);
            const QUrlQuery copy(piece[u"place"].toString().section(u'?', 1)); // The form of a copy has its link.
            if (mayHoldContent(key) &&
                !stays(piece, copy.queryItemValue(u"source"_s, QUrl::FullyDecoded), copy.hasQueryItem(u"mask"_s)))
                state.remove(key);
        }
        return state;
    }
};

QJsonObject tabWithoutContent(QJsonObject tab, const KeepsContent& keeps) {
    const TabFilter filter{tab.value(u"cluster").toString(), keeps};
    if (filter.cluster.isEmpty())
        return tab;
    QJsonArray history;
    for (const auto& place : tab.value(u"history").toArray())
        history.append(filter.filterPlace(place.toObject()));
    tab.insert(u"history", history);
    tab.insert(u"state", filter.filterState(tab.value(u"state").toObject()));
    tab.insert(u"work", filter.filterState(tab.value(u"work").toObject()));
    const QJsonObject shown = history.at(tab.value(u"at").toInt())[u"view"].toObject();
    if (tab.contains(u"title") && !filter.staysAt(tab.value(u"title"), shown))
        tab.remove(u"title");
    return tab;
}

QJsonObject viewStateWithoutContent(QJsonObject state, const QString& cluster, const KeepsContent& keeps) {
    for (const auto& key : state.keys())
        if ((key.contains(kRecentSearches) || key == u"sql/history") && !keeps(cluster, state.value(key)))
            state.remove(key);
    return state;
}

} // namespace

bool mayHoldContent(const QString& kindOrKey) {
    static const QStringList pagesWithout{u"connectors"_s, u"fault-scripts"_s, u"flow"_s,
                                          u"import"_s,     u"messages"_s,      u"state"_s};
    return !pagesWithout.contains(kindOrKey.section(u'.', 0, 0).section(u'/', 0, 0));
}

QJsonObject withoutContent(QJsonObject file, const KeepsContent& keeps) {
    for (const auto& group : file.keys())
        if (group.startsWith(kViewStatePrefix))
            file.insert(group, viewStateWithoutContent(file.value(group).toObject(),
                                                       group.sliced(kViewStatePrefix.size()), keeps));
    QJsonObject tabs = file.value(u"tabs").toObject();
    if (!tabs.contains(u"open"))
        return file;
    QJsonArray open;
    for (const auto& tab : tabs.value(u"open").toArray())
        open.append(tabWithoutContent(tab.toObject(), keeps));
    tabs.insert(u"open", open);
    file.insert(u"tabs", tabs);
    return file;
}

} // namespace models::window_file
