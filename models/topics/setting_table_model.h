#pragma once
// Settings of a topic, a broker or all brokers as rows, with the changes to them that are wished and not made yet: an
// edited value shows the new one after it.

#include "models/base/snapshot_table_model.h"
#include "models/client/kafka_types.h"

#include <QHash>

namespace models::topics {

struct SettingRow {
    client::ConfigEntry entry;
    bool setHere = false;               ///< on this resource itself
    std::optional<QString> without;     ///< what applies when it is taken back
    bool changes = false;
    std::optional<QString> wanted;      ///< none, and `changes`: taken back
    bool featured = false;
    bool operator==(const SettingRow&) const = default;
};

/// Columns: name, now, source, meaning. StateRole: "off" (read-only), "changed", "set", "ok".
class SettingTableModel : public SnapshotTableModel<SettingRow> {
    Q_OBJECT
public:
    enum ColumnIndex { NameColumn, NowColumn, SourceColumn, MeaningColumn };
    explicit SettingTableModel(QObject* parent = nullptr);

    /// Each resource keeps its edits until they are dropped or applied. Sorted by name, the settings that were set on
    /// the resource come first, then those in `names`, then those that were set elsewhere, and then the defaults.
    void setResource(const client::ConfigResource& resource, const QStringList& names = {});
    [[nodiscard]] const client::ConfigResource& resource() const { return m_resource; }
    void setEntries(const QList<client::ConfigEntry>& entries);
    [[nodiscard]] const SettingRow* find(const QString& name) const;

    /// A value as Kafka takes it; the value that stands there drops the wish. Read-only settings take none: false.
    bool stageEdit(const QString& name, const QString& value);
    bool revert(const QString& name); ///< what stands here is taken back
    void drop(const QString& name);
    void dropAll();
    void dropAllOf(const client::ConfigResource& resource); ///< also of one that is not shown now
    [[nodiscard]] QList<client::ConfigChange> pendingEdits() const;
    /// Values as they are, or as they would be with the wishes.
    [[nodiscard]] QHash<QString, QString> values(bool withWishes) const;

signals:
    void pendingEditsChanged();

protected:
    QString keyOf(const SettingRow& row) const override { return row.entry.name; }
    QVariant cell(const SettingRow& row, int column, int role) const override;

private:
    void show();
    client::ConfigResource m_resource;
    QStringList m_names;
    QList<client::ConfigEntry> m_entries;
    using PendingEdits = QHash<QString, std::optional<QString>>;
    PendingEdits m_pendingEdits;
    QHash<std::pair<int, QString>, PendingEdits> m_elsewhere; ///< of resources that are not shown now, by kind and name
};

/// "this topic", "the cluster", "server.properties".
QString sourceText(client::ConfigSource source);

} // namespace models::topics
