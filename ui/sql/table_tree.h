#pragma once
// The tables that a query can name, with their typed fields. A table's sample is read when it is opened or named,
// or when the filter looks for a field.

#include "models/sql/table_query.h"
#include "ui/widgets/card.h"

class QLineEdit;
class QTreeWidget;
class QTreeWidgetItem;

namespace models::masking {
class ClusterMasks;
}

namespace ui::sql {

class TableTree : public widgets::Card {
    Q_OBJECT
public:
    /// Makes the query that samples a table, or says why the cluster cannot be read.
    using MakeQuery = std::function<models::Result<std::shared_ptr<models::sql::TableQuery>>(const QString& table)>;
    /// `masks` is null if the cluster can have no masking rules.
    TableTree(MakeQuery makeQuery, const models::masking::ClusterMasks* masks, QWidget* parent);

    /// `whyNone` is shown instead of an empty list.
    void setTopics(const QStringList& topics, const QString& whyNone);
    /// Marks and opens the topics that the query names.
    void setNamed(const QStringList& topics);
    /// Drops the samples, and reads those of the open tables again.
    void forget();
    /// The columns of the named topics, as far as they have been read.
    [[nodiscard]] QStringList namedColumns() const;

signals:
    /// `sql` is the name as a query writes it.
    void chosen(const QString& sql, bool isTable);

private:
    void rebuild();
    void load(const QString& table);
    void showSample(const QString& table);
    void applyFilter();
    void sampleForFilter();
    [[nodiscard]] QString filterNote() const;
    void choose(QTreeWidgetItem* item);
    void explain();

    MakeQuery m_makeQuery;
    const models::masking::ClusterMasks* m_masks;
    QLineEdit* m_filter;
    widgets::PlainLabel* m_filterNote;
    QTreeWidget* m_tree;
    widgets::PlainLabel* m_hint;
    QStringList m_topics, m_named;
    QString m_whyNone;
    QHash<QString, QTreeWidgetItem*> m_items; ///< By table, like the next two.
    QHash<QString, models::Result<QList<models::sql::Field>>> m_samples;
    QHash<QString, quint64> m_loading; ///< The request whose answer is awaited.
    quint64 m_requests = 0;
};

} // namespace ui::sql
