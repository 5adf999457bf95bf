#include "ui/state/comparison_table.h"

#include "models/access/names.h"
#include "models/base/doubt_role.h"
#include "models/base/names.h"
#include "models/base/snapshot_table_model.h"
#include "models/topics/setting_guide.h"

#include <QHeaderView>

namespace ui::state {
namespace {

using namespace Qt::StringLiterals;
using models::state::ComparedItem;
using models::state::ComparedValue;
using models::state::Kind;

enum ComparisonColumn { KindColumn, NameColumn, SourceColumn, TargetColumn, PromoteColumn };

struct ComparisonRow {
    QString key;
    QStringList cells;
    ComparedItem item;

    bool operator==(const ComparisonRow& other) const { return key == other.key && cells == other.cells; }
    [[nodiscard]] QString doubtOf(int column) const {
        if (column == SourceColumn)
            return item.sourceUnknown;
        return column == TargetColumn ? item.targetUnknown : QString();
    }
    [[nodiscard]] bool lacks(int column) const {
        return (column == SourceColumn && item.side == ComparedItem::Side::Target) ||
               (column == TargetColumn && item.side == ComparedItem::Side::Source);
    }
};

QString kindTextOf(const ComparedItem& item) {
    if (item.kind == Kind::Topics)
        return ComparisonTable::tr("Topic");
    return item.kind == Kind::Acls ? ComparisonTable::tr("ACL") : ComparisonTable::tr("Schema");
}

QString nameTextOf(const ComparedItem& item) {
    if (!item.name.isEmpty())
        return models::access::shown(item.name);
    return item.kind == Kind::Acls ? ComparisonTable::tr("The cluster") : ComparisonTable::tr("The cluster's defaults");
}

/// Where both sides have the item, each value gets a line, and their lines correspond.
QString sideTextOf(const ComparedItem& item, QString ComparedValue::* side) {
    const bool isSource = side == &ComparedValue::source;
    if (!(isSource ? item.sourceUnknown : item.targetUnknown).isEmpty())
        return ComparisonTable::tr("unknown");
    if (item.side == (isSource ? ComparedItem::Side::Target : ComparedItem::Side::Source))
        return ComparisonTable::tr("missing");
    QStringList lines;
    for (const auto& each : item.values) {
        QString value = each.*side;
        if (value.isEmpty() && item.kind == Kind::Acls)
            continue;
        if (value.isEmpty())
            value = ComparisonTable::tr("not set");
        else if (each.isSetting)
            value = models::topics::settingShown(each.property, value);
        lines.append(each.property.isEmpty() ? value : ComparisonTable::tr("%1: %2").arg(each.property, value));
    }
    const bool isOneSided = item.side == ComparedItem::Side::Source || item.side == ComparedItem::Side::Target;
    return lines.isEmpty() ? ComparisonTable::tr("present") : lines.join(isOneSided ? u"; "_s : u"\n"_s);
}

QString linkTextOf(const ComparedItem& item, const QString& source, const QString& target) {
    if (item.isUnknown() || item.promotion == ComparedItem::Promotion::None)
        return {};
    return ComparisonTable::tr("Promote to %1…")
        .arg(item.promotion == ComparedItem::Promotion::ToTarget ? target : source);
}

bool rowHasWord(const ComparisonRow& row, const QString& word) {
    const QStringList names{row.item.name, row.item.sourceName, row.item.resource};
    if (models::hasWildcards(word))
        return std::ranges::any_of(names, [glob = word.toCaseFolded()](const QString& name) {
            return models::matchesGlob(glob, name.toCaseFolded());
        });
    return std::ranges::any_of(row.cells.first(PromoteColumn),
                               [&word](const QString& text) { return text.contains(word, Qt::CaseInsensitive); });
}

} // namespace

class ComparisonTable::Model : public models::SnapshotTableModel<ComparisonRow> {
public:
    explicit Model(QObject* parent)
        : SnapshotTableModel({{u"kind"_s, ComparisonTable::tr("Kind")},
                              {u"name"_s, ComparisonTable::tr("Name")},
                              {u"source"_s, ComparisonTable::tr("Source")},
                              {u"target"_s, ComparisonTable::tr("Target")},
                              {u"action"_s, ComparisonTable::tr("Action")}},
                             parent) {
        setCellFunction([](const ComparisonRow& row, int column, int role) -> QVariant {
            if (role == models::kDoubtRole && !row.doubtOf(column).isEmpty())
                return row.doubtOf(column);
            if (role == models::SortRole && column == KindColumn)
                return static_cast<int>(row.item.kind);
            return role == Qt::DisplayRole || role == models::SortRole ? row.cells.at(column) : QVariant();
        });
    }

    void setClusters(const QString& source, const QString& target) {
        m_clusters = {{SourceColumn, source}, {TargetColumn, target}};
        emit headerDataChanged(Qt::Horizontal, SourceColumn, TargetColumn);
    }

    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (orientation == Qt::Horizontal && role == Qt::DisplayRole && m_clusters.contains(section))
            return m_clusters.value(section);
        return SnapshotTableModel::headerData(section, orientation, role);
    }

protected:
    [[nodiscard]] QString keyOf(const ComparisonRow& row) const override { return row.key; }

private:
    QHash<int, QString> m_clusters;
};

ComparisonTable::ComparisonTable(QWidget* parent)
    : TableView(parent)
    , m_model(new Model(this)) {
    setAccessibleName(tr("Differences"));
    setSource(m_model);
    setSelectionMode(SingleSelection);
    setInitialWidths({{u"kind"_s, 80}, {u"name"_s, 220}, {u"source"_s, 280}, {u"target"_s, 280}, {u"action"_s, 170}},
                     u"target"_s);
    setNarrow({{u"kind"_s, 80}, {u"name"_s, 150}, {u"source"_s, 190}, {u"target"_s, 190}, {u"action"_s, 170}},
              {u"kind"_s});
    setCellStyle([this](const QModelIndex& index) {
        const ComparisonRow& row = m_model->rowAt(index.row());
        const int column = index.column();
        widgets::CellStyle look{.face = column == NameColumn ? theme::Face::Medium : theme::Face::Text};
        look.wraps = column != KindColumn && column != PromoteColumn && row.doubtOf(column).isEmpty();
        if (column == PromoteColumn)
            look.ink = theme::Ink::Accent;
        else if (column == KindColumn || row.lacks(column))
            look.ink = theme::Ink::Secondary;
        return look;
    });
    connect(this, &QAbstractItemView::clicked, this, [this](const QModelIndex& index) {
        if (index.column() == PromoteColumn && !index.data().toString().isEmpty())
            emit rowActivated(index.data(models::KeyRole).toString());
    });
}

QString ComparisonTable::keyOf(const ComparedItem& item) {
    return item.key() + u'/' + QString::number(static_cast<int>(item.side));
}

void ComparisonTable::setComparison(const models::state::ClusterComparison& comparison, const QString& targetName) {
    QList<ComparisonRow> rows;
    for (const auto& item : comparison.items)
        rows.append({keyOf(item),
                     {kindTextOf(item), nameTextOf(item), sideTextOf(item, &ComparedValue::source),
                      sideTextOf(item, &ComparedValue::target), linkTextOf(item, comparison.sourceName, targetName)},
                     item});
    m_model->setClusters(comparison.sourceName, targetName);
    m_model->setRows(rows);
}

void ComparisonTable::setFilter(const QString& text) {
    setRowFilter([this, words = text.split(u' ', Qt::SkipEmptyParts)](int row) {
        return std::ranges::all_of(words, [&](const QString& word) { return rowHasWord(m_model->rowAt(row), word); });
    });
}

std::optional<ComparedItem> ComparisonTable::currentItem() const {
    const int row = m_model->rowOfKey(currentKey());
    return row >= 0 ? std::optional(m_model->rowAt(row).item) : std::nullopt;
}

/// Measuring thousands of rows would hold up the window, so a row gets its height when it comes into sight.
void ComparisonTable::fitRowsInSight() {
    for (int row = std::max(0, rowAt(0)); row < shownCount() && rowViewportPosition(row) < viewport()->height(); ++row)
        if (const int height = sizeHintForRow(row); height > 0 && height != rowHeight(row))
            setRowHeight(row, height);
}

void ComparisonTable::paintEvent(QPaintEvent* event) {
    fitRowsInSight();
    TableView::paintEvent(event);
}

} // namespace ui::state
