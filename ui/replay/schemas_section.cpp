#include "ui/replay/schemas_section.h"

#include "models/base/snapshot_table_model.h"
#include "models/replay/copy_text.h"
#include "ui/theme/theme.h"
#include "ui/widgets/table_view.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QHeaderView>

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::replay::SchemaIds;

namespace {
constexpr qsizetype kSchemaRowsShown = 6;

struct SchemaRow {
    int index = 0;
    QStringList cells;
    bool operator==(const SchemaRow&) const = default;
};
} // namespace

class SchemasSection::Rows : public models::SnapshotTableModel<SchemaRow> {
public:
    explicit Rows(QObject* parent)
        : SnapshotTableModel({{u"subject"_s, SchemasSection::tr("Subject")},
                              {u"version"_s, SchemasSection::tr("Version")},
                              {u"target"_s, SchemasSection::tr("On the target")}},
                             parent) {
        setCellFunction([](const SchemaRow& row, int column, int role) -> QVariant {
            if (role == models::SortRole)
                return row.index;
            return role == Qt::DisplayRole || role == Qt::ToolTipRole ? row.cells.value(column) : QVariant();
        });
    }

protected:
    QString keyOf(const SchemaRow& row) const override { return QString::number(row.index); }
};

SchemasSection::SchemasSection(QWidget* parent)
    : QWidget(parent)
    , m_copy(new QCheckBox(tr("Register missing schemas and rewrite the IDs"), this))
    , m_keep(new QCheckBox(tr("Keep conflicting schema IDs"), this))
    , m_table(new widgets::TableView(this))
    , m_rows(new Rows(m_table)) {
    setFocusProxy(m_copy);
    m_copy->setMinimumHeight(theme::kFieldHeight);
    m_table->setAccessibleName(tr("Schemas to copy"));
    m_table->setSource(m_rows);
    m_table->setSortingEnabled(false);
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == 0)
            look.face = theme::Face::Mono;
        return look;
    });
    m_table->setInitialWidths({{u"subject"_s, 220}, {u"version"_s, 70}}, u"target"_s);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    for (QWidget* each : std::initializer_list<QWidget*>{m_copy, m_keep, m_table})
        column->addWidget(each);
    showPlanned({});
    connect(m_copy, &QCheckBox::toggled, this, [this](bool copies) {
        m_keep->setVisible(!copies);
        showPlanned({});
        emit edited();
    });
    connect(m_keep, &QCheckBox::toggled, this, &SchemasSection::edited);
}

SchemaIds SchemasSection::choice() const {
    return m_copy->isChecked() ? SchemaIds::Copy : m_keep->isChecked() ? SchemaIds::Keep : SchemaIds::Check;
}

void SchemasSection::setChoice(SchemaIds choice) {
    m_copy->setChecked(choice == SchemaIds::Copy);
    m_keep->setChecked(choice == SchemaIds::Keep);
}

void SchemasSection::showPlanned(const QList<models::replay::Prepared>& parts) {
    QList<SchemaRow> rows;
    for (const auto& step : models::replay::schemaStepsOf(parts))
        rows.append({static_cast<int>(rows.size()),
                     {step.sourceSubject.isEmpty() ? tr("unknown") : step.sourceSubject,
                      step.sourceVersion > 0 ? QString::number(step.sourceVersion) : QString(),
                      step.isNew ? tr("New, as version %1").arg(step.targetVersion) : tr("Already registered")}});
    m_rows->setRows(rows);
    m_table->setVisible(!rows.isEmpty());
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() + theme::kGap +
                            static_cast<int>(std::min(rows.size(), kSchemaRowsShown)) * theme::of(this).rowHeight());
}

} // namespace ui::replay
