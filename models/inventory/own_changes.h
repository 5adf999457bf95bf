#pragma once
// What Samsa itself has done to a cluster, according to the audit log. Pure.

#include "models/audit/audit_log.h"
#include "models/inventory/inventory.h"

#include <QSet>

namespace models::inventory {

/// One entry of the audit log that may have changed topics, settings, ACLs or quotas.
class OwnChange {
public:
    /// Returns nothing for an entry that cannot have done so. An entry under another key of the cluster only claims
    /// differences that the cluster shows, because two clusters may share an ID or an address.
    static std::optional<OwnChange> of(const audit::AuditEntry& entry, bool hasOtherKey = false);

    [[nodiscard]] const audit::AuditEntry& entry() const { return m_entry; }
    /// The settings, ACLs and quotas that the entry has certainly changed, as far as it tells their values.
    [[nodiscard]] QList<Difference> certainDifferences() const;
    /// Whether it has put a local cluster into another state altogether.
    [[nodiscard]] bool replacesCluster() const;
    /// Whether it has been open for only a short time, so that it will probably tell its outcome soon.
    [[nodiscard]] bool isAwaited(qint64 nowMs) const;
    /// Whether a reading that began at `startMs` may show this change of one item half done, or not yet.
    [[nodiscard]] bool isUnderWay(const ClusterChange& change, qint64 startMs) const;
    /// Whether it accounts for a change of one item that a comparison has found.
    [[nodiscard]] bool explains(const ClusterChange& change) const;
    /// Whether it may have created or deleted the topic.
    [[nodiscard]] bool mayHaveReplaced(const QString& topic) const;
    /// Makes it the author of the change, and gives the items its times.
    void sign(ClusterChange& change) const;

private:
    void readUndo(const QJsonObject& undo);
    void readSettings(const QJsonObject& undo);
    void readQuota(const QJsonObject& undo);
    [[nodiscard]] bool isCertain() const;
    [[nodiscard]] bool creates(const QString& topic) const;
    [[nodiscard]] bool deletes(const QString& topic) const;

    audit::AuditEntry m_entry;
    bool m_hasOtherKey = false;
    QHash<QString, QString> m_linesAfter; ///< The values after the change, by what the plan called them.
    QSet<QString> m_words;                ///< Every name that the entry mentions.
    QMap<Place, Difference> m_differences;
    QSet<Place> m_touched; ///< The entry does not tell their new values.
};

} // namespace models::inventory
