#include "models/serdes/decode.h"
#include "ui/schemas/cell_table.h"
#include "ui/schemas/subject_cards.h"
#include "ui/widgets/button.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

namespace ui::schemas {

using models::registry::FieldRow;
using namespace Qt::StringLiterals;

namespace {

enum FieldColumn { NameColumn, TypeColumn, DefaultColumn, DescriptionColumn, AgeColumn };
constexpr int kFieldRowsMax = 14;

Cell ageCell(const FieldRow& field) {
    switch (field.age) {
    case FieldRow::Age::Added:
        return {.text = FieldsCard::tr("added in %1").arg(field.version), .pill = theme::Tone::Good};
    case FieldRow::Age::Changed:
        return {.text = FieldsCard::tr("changed in %1").arg(field.version), .pill = theme::Tone::Info};
    case FieldRow::Age::SinceOrEarlier:
        return {FieldsCard::tr("since %1 or earlier").arg(field.version), theme::Face::Small, theme::Ink::Secondary};
    case FieldRow::Age::Since:
        break;
    }
    if (field.version == 1) // It has always been there.
        return {};
    return {FieldsCard::tr("since %1").arg(field.version), theme::Face::Small, theme::Ink::Secondary};
}

Cell defaultCell(const FieldRow& field) {
    if (field.defaultValue)
        return {.text = *field.defaultValue,
                .face = theme::Face::Mono,
                .note = field.isRequired ? FieldsCard::tr("required") : QString()};
    if (field.isRequired)
        return {};
    return {FieldsCard::tr("optional"), theme::Face::Small, theme::Ink::Secondary};
}

} // namespace

FieldsCard::FieldsCard(QAction* send, QWidget* parent)
    : Card(tr("Fields"), {}, parent)
    , m_versions(new QComboBox(this))
    , m_view(new widgets::SegmentedChoice({tr("Table"), tr("Source"), tr("Example")}, this))
    , m_remark(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary))
    , m_table(new CellTable(tr("Fields"),
                            {{u"field"_s, tr("Field")},
                             {u"type"_s, tr("Type")},
                             {u"default"_s, tr("Default")},
                             {u"description"_s, tr("Description")},
                             {u"version"_s, tr("Version")}},
                            DescriptionColumn, kFieldRowsMax, this))
    , m_text(new widgets::CodeEditor(widgets::Syntax::Json, this)) {
    m_versions->setAccessibleName(tr("Version"));
    m_versions->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_view->setAccessibleName(tr("View of the schema"));
    head()->addWidget((new widgets::Button(send, theme::ButtonKind::Quiet, this))->small());
    head()->addWidget(m_versions);
    head()->addWidget(m_view);
    m_remark->setWordWrap(true);
    m_text->setReadOnly(true);
    m_text->setAccessibleName(tr("Schema"));
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setFixedHeight(kFieldRowsMax * theme::of(this).rowHeight());
    auto* padded = new QVBoxLayout;
    padded->setContentsMargins(13, 0, 13, theme::kGap);
    padded->addWidget(m_remark);
    padded->addWidget(m_text);
    body()->addLayout(padded);
    fill(m_table);
    m_table->makeRowsClickable();
    connect(m_versions, &QComboBox::activated, this, [this] { emit versionChosen(m_versions->currentData().toInt()); });
    connect(m_view, &widgets::SegmentedChoice::chosen, this, [this](int view) {
        m_chosenView = static_cast<View>(view);
        showView();
        emit viewChanged();
    });
    connect(m_table, &CellTable::chosen, this, &FieldsCard::chooseCell);
}

bool FieldsCard::showsExample() const {
    return m_chosenView == ExampleTab;
}

void FieldsCard::setVersions(const models::registry::SubjectDetail& detail, int shown) {
    const auto textOf = [&detail](int version) {
        return detail.deleted.contains(version) ? tr("Version %1 (deleted)").arg(version)
                                                : tr("Version %1").arg(version);
    };
    const QList<int> newestFirst(detail.versions.crbegin(), detail.versions.crend());
    bool isCurrent = m_versions->count() == newestFirst.size();
    for (int i = 0; isCurrent && i < m_versions->count(); ++i)
        isCurrent = m_versions->itemText(i) == textOf(newestFirst.at(i));
    if (!isCurrent) {
        m_versions->clear();
        for (const int version : newestFirst)
            m_versions->addItem(textOf(version), version);
    }
    m_versions->setCurrentIndex(m_versions->findData(shown));
    m_versions->setVisible(newestFirst.size() > 1);
}

void FieldsCard::showRemark(const QString& text) {
    m_parsed.reset();
    m_remark->setInk(theme::Ink::Secondary);
    m_remark->setText(text);
    m_remark->show();
    m_table->hide();
    m_text->hide();
    setNote({});
}

void FieldsCard::showVersion(const models::registry::ParsedSchemaPointer& parsed, const SubjectReport& report) {
    m_parsed = parsed;
    m_report = report;
    QStringList references;
    for (const auto& each : parsed->version.schema.references)
        references.append(tr("%1 (version %2)").arg(each.subject, QString::number(each.version)));
    setNote(references.isEmpty()
                ? QString()
                : tr("Uses %1").arg(models::serdes::safeText(models::registry::shortList(references))));
    showFields();
    showView();
}

const models::registry::SchemaReference* FieldsCard::referenceOf(const FieldRow& field) const {
    const auto& references = m_parsed->version.schema.references;
    const auto found = std::ranges::find(references, field.reference, &models::registry::SchemaReference::name);
    return found == references.end() ? nullptr : &*found;
}

void FieldsCard::showFields() {
    const bool isNested = std::ranges::any_of(std::as_const(m_report.fields), &FieldRow::hasChildren);
    QList<CellRow> rows;
    for (const auto& field : std::as_const(m_report.fields)) {
        Cell name{.text = field.name, .face = theme::Face::Mono, .ink = theme::Ink::Info, .indent = field.depth};
        if (isNested)
            name.icon = QString();
        if (field.hasChildren)
            name.icon = field.isExpanded ? u"chevron-down"_s : u"chevron-right"_s;
        Cell type{.text = field.type, .face = theme::Face::Mono, .note = field.typeNote};
        if (referenceOf(field) != nullptr)
            type.ink = theme::Ink::Accent;
        rows.append({field.path,
                     {name,
                      type,
                      defaultCell(field),
                      {.text = field.description, .ink = theme::Ink::Secondary},
                      ageCell(field)}});
    }
    m_table->setRows(rows);
}

void FieldsCard::showView() {
    if (!m_parsed)
        return;
    const bool hasNoTable = m_chosenView == TableTab && m_report.fields.isEmpty();
    const View view = !m_parsed->tree || hasNoTable ? SourceTab : m_chosenView;
    const QString text = view == ExampleTab ? m_report.example : m_report.source;
    QString remark;
    if (!m_parsed->tree)
        remark = tr("Samsa cannot parse this version: %1").arg(models::serdes::safeText(m_parsed->problem));
    else if (hasNoTable)
        remark = tr("This schema has no fields.");
    else if (view == ExampleTab && text.isEmpty())
        remark = tr("Samsa has no example that fits this schema.");
    m_remark->setInk(m_parsed->tree ? theme::Ink::Secondary : theme::Ink::Warn);
    m_remark->setText(remark);
    m_remark->setVisible(!remark.isEmpty());
    m_view->setCurrent(view);
    m_view->setEnabled(m_parsed->tree != nullptr);
    m_table->setVisible(view == TableTab);
    m_text->setVisible(view != TableTab && !text.isEmpty());
    if (view == TableTab || text == m_text->text())
        return;
    const bool isProtobuf = view == SourceTab && m_parsed->version.schema.type == u"PROTOBUF";
    m_text->setSyntax(isProtobuf ? widgets::Syntax::Protobuf : widgets::Syntax::Json);
    m_text->setText(text);
}

/// A click on a referenced type opens its subject. Anywhere else, it folds or unfolds the field.
void FieldsCard::chooseCell(const QString& path, int column) {
    const auto field = std::ranges::find(std::as_const(m_report.fields), path, &FieldRow::path);
    if (!m_parsed || field == m_report.fields.cend())
        return;
    const auto* reference = referenceOf(*field);
    if (reference != nullptr && (column == TypeColumn || !field->hasChildren))
        emit referenceChosen(QString(reference->subject), reference->version);
    else if (field->hasChildren)
        emit fieldToggled(path);
}

} // namespace ui::schemas
