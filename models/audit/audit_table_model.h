#pragma once
// The entries of the audit log that a query finds, newest first, kept up to date.

#include "models/audit/audit_log.h"
#include "models/base/snapshot_table_model.h"

namespace models::operations {
class Registry;
}

namespace models::audit {

/// StateRole: "ok", "error", "warning" (unknown or refused), "off" (under way, or undone).
class AuditTableModel : public SnapshotTableModel<AuditEntry> {
    Q_OBJECT
public:
    enum ColumnIndex {
        TimeColumn,
        ClusterColumn,
        ActionColumn,
        TargetColumn,
        OutcomeColumn,
        ActorColumn,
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
    void setCluster(const QString& clusterKey); ///< empty = all
    void setQuery(const AuditQuery& query);
    [[nodiscard]] const AuditQuery& query() const { return m_query; }
    void refresh();
    /// The entry of a row's key; null = it is not shown.
    [[nodiscard]] const AuditEntry* find(const QString& key) const;
    /// An answer has come since the query was set.
    [[nodiscard]] bool isAnswered() const { return m_answered; }

signals:
    void answered();                           ///< the rows are those of the query
    void failed(const models::Error& problem); ///< the log cannot be read

protected:
    QString keyOf(const AuditEntry& row) const override;

private:
    AuditLog* m_log;
    const operations::Registry* m_registry;
    AuditQuery m_query{.count = 1000};
    quint64 m_request = 0;
    bool m_answered = false;
};

} // namespace models::audit
