#pragma once
// What the window should show and the clusters should hold, as plain values. tab_walk_test.cpp keeps it in step with
// what it does, and never with what the window says.

#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>
#include <QSet>

namespace tests {

using namespace Qt::StringLiterals;

using Position = std::pair<int, qint64>; ///< A partition and an offset.
using Values = QList<QJsonObject>;

struct ExpectedDraft {
    QJsonObject value;
    bool holdsOriginals = false; ///< It was made from a masked message, so it must not reach the disk.
    bool wasMaskedLater = false; ///< Its cluster got a rule, which has erased it from the disk.
};

struct ExpectedTab {
    QString cluster, kind, topic;
    QString query = {};
    bool wasRestored = false;

    // Messages
    bool hasRun = true;                           ///< A restored search has not.
    qsizetype rowsMin = 0;                        ///< Messages that were sent since it was read may be missing.
    std::optional<QList<Position>> selected = {}; ///< If it is not set, at most one message is selected.

    // Compose
    QMap<QString, ExpectedDraft> drafts = {}; ///< By topic.

    // Copy. Its target is `cluster` and `topic`, and it sends `selected` if that is set.
    QString source = {}, sourceTopic = {};
    QString newColor = {};  ///< An edit sets value.color to it.
    bool hidesName = false; ///< The form has a mask of its own.
    bool isBlocked = false; ///< Its selection or its query did not survive a restart.
    bool mayLoseEdit = false;
};

struct ExpectedWorld {
    using Topic = std::pair<QString, QString>; ///< A cluster and a name.
    QMap<Topic, QMap<Position, QJsonObject>> messages;
    QSet<Topic> masked;             ///< A rule hides value.email.
    QMultiMap<Topic, Topic> copies; ///< The targets of the copies within a cluster, by their source.

    /// The copies of a masked topic inherit its rule.
    void passMasksOn(const Topic& source) {
        if (masked.contains(source))
            for (const auto& target : copies.values(source))
                masked.insert(target);
    }
    [[nodiscard]] bool hasRules(const QString& cluster) const {
        return std::ranges::any_of(masked, [&cluster](const Topic& topic) { return topic.first == cluster; });
    }
    static QJsonObject hidden(QJsonObject value, const QString& field) {
        value[field] = u"********"_s;
        return value;
    }
    /// The message as the window may show or export it.
    [[nodiscard]] QJsonObject shown(const Topic& topic, const Position& position) const {
        const QJsonObject value = messages[topic].value(position);
        return masked.contains(topic) ? hidden(value, u"email"_s) : value;
    }
    [[nodiscard]] QList<Position> matches(const Topic& topic, const QString& query) const {
        QList<Position> found;
        for (const auto& [position, value] : messages[topic].asKeyValueRange())
            if (query.isEmpty() || value[u"color"] == query)
                found.append(position);
        return found;
    }
    /// What the tab's copy delivers. Within a cluster, the source's rules do not apply.
    [[nodiscard]] Values copied(const ExpectedTab& tab) const {
        const Topic from{tab.source, tab.sourceTopic};
        Values values;
        for (const auto& position : tab.selected.value_or(matches(from, tab.query))) {
            QJsonObject value = tab.source == tab.cluster ? messages[from][position] : shown(from, position);
            if (!tab.newColor.isEmpty())
                value[u"color"] = tab.newColor;
            values.append(tab.hidesName ? hidden(value, u"name"_s) : value);
        }
        return values;
    }
};

inline QByteArray compactJson(const QJsonObject& value) {
    return QJsonDocument(value).toJson(QJsonDocument::Compact);
}

/// For comparing without regard to order.
inline QString sortedJson(const Values& values) {
    QStringList lines;
    for (const auto& value : values)
        lines.append(QString::fromUtf8(compactJson(value)));
    lines.sort();
    return lines.join(u'\n');
}

} // namespace tests
