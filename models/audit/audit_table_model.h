#pragma once
// The entries of the audit log that a query finds, newest first, kept up to date.

#include "models/audit/audit_log.h"
#include "models/base/snapshot_table_model.h"

namespace models::operations {
class Registry;
}

namespace models::audit {

struct AuditRow : AuditEntry {
    QString sentence; ///< "Deleted topic orders"
    bool operator==(const AuditRow&) const = default;
};

/// StateRole: "ok", "error", "warning" (unknown or refused), "off" (under way, or undone).
class AuditTableModel : public SnapshotTableModel<AuditRow> {
    Q_OBJECT
public:
    enum ColumnIndex {
        TimeColumn,
        ActorColumn,
        SentenceColumn,
        OutcomeColumn,
        ClusterColumn,
        ActionColumn,
        TargetColumn,
        PrincipalColumn,
        DetailColumn,
        BeforeColumn,
        AfterColumn,
        CommandColumn,
        SamsaCommandColumn,
        ViaColumn,
        IdColumn
    };
    /// `registry` has the titles of the kinds. Without it, their stored names are shown.
    explicit AuditTableModel(AuditLog* log, const operations::Registry* registry = nullptr, QObject* parent = nullptr);
    /// Words the entries that are read from now on. The words of a query are also looked for in these sentences.
    void setWording(std::function<QString(const AuditEntry&)> wording) { m_wording = std::move(wording); }
    void setCluster(const QString& clusterKey); ///< empty = all
    void setQuery(const AuditQuery& query);
    [[nodiscard]] const AuditQuery& query() const { return m_query; }
    void refresh();
    [[nodiscard]] QList<AuditEntry> entries() const { return {rows().cbegin(), rows().cend()}; }
    /// The entry of a row's key; null = it is not shown.
    [[nodiscard]] const AuditEntry* find(const QString& key) const;
    /// An answer has come since the query was set.
    [[nodiscard]] bool isAnswered() const { return m_answered; }

signals:
    void answered();                           ///< the rows are those of the query
    void failed(const models::Error& problem); ///< the log cannot be read

protected:
    QString keyOf(const AuditRow& row) const override;

private:
    using Found = std::function<void(const QList<AuditRow>&)>;
    /// Drops the answer if there has been a newer request by then.
    void read(const AuditQuery& query, const Found& found);
    void showRows(const QList<AuditRow>& rows);

    AuditLog* m_log;
    const operations::Registry* m_registry;
    std::function<QString(const AuditEntry&)> m_wording;
    AuditQuery m_query{.count = 1000};
    quint64 m_request = 0;
    bool m_answered = false;
};

} // namespace models::audit
