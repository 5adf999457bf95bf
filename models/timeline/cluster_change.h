#pragma once
// A change to a cluster's topics, settings, ACLs or quotas, with the time range in which it was made. It is a plain
// value without translated text. models/inventory finds, stores, words and undoes such changes.

#include <QList>
#include <QMap>
#include <QString>
#include <optional>

namespace models::timeline {

struct ClusterChange {
    /// history.db holds these numbers, so new kinds go at the end.
    enum class Kind {
        TopicCreated,
        TopicDeleted,
        TopicRecreated,
        PartitionsAdded,
        TopicSetting,
        BrokerSetting,
        AclAdded,
        AclRemoved,
        Quota,
    };
    /// One thing that was changed. models/inventory/inventory.h describes the texts of topics, ACLs and quotas.
    struct Item {
        QString subject = {}; ///< A topic, a broker's ID, an ACL or a quota's entity. It is empty for all brokers.
        QString name = {};    ///< Of a setting or a limit.
        std::optional<QString> before = {}; ///< There is no value where the thing did not exist, or was not set.
        std::optional<QString> after = {};
        QString defaultValue = {};            ///< What applies while a setting is not set, if that is known.
        QMap<QString, QString> settings = {}; ///< Those of a deleted topic.
        qint64 fromMs = 0;                    ///< It was changed between these two times.
        qint64 toMs = 0;
        bool operator==(const Item&) const = default;
    };

    qint64 id = 0; ///< It is unique among all clusters.
    Kind kind = Kind::TopicSetting;
    QList<Item> items = {}; ///< One act on many things has an item for each. It is never empty.
    qint64 fromMs = 0;      ///< The earliest and the latest time of the items.
    qint64 toMs = 0;
    bool wasWatched = true; ///< False if Samsa was not watching during a part of that time.
    qint64 auditId = 0;     ///< The entry of the audit log if Samsa made the change, and otherwise 0.
    bool canUndo = false;   ///< It can be taken back, and no later record has changed all of its items again.
    bool operator==(const ClusterChange&) const = default;

    [[nodiscard]] bool isOwn() const { return auditId != 0; }
};

} // namespace models::timeline
