#include "ui/connections/field_rows.h"

#include "models/base/file_text.h"
#include "ui/connections/form_parts.h"
#include "ui/connections/pem_field.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QFileInfo>
#include <QFormLayout>

namespace ui::connections {

using models::discovery::Field;
using models::discovery::Values;

FieldRows::FieldRows(QFormLayout* layout, QWidget* parent)
    : QObject(parent)
    , m_layout(layout)
    , m_parent(parent)
    , m_firstRow(layout->rowCount()) {}

QWidget* FieldRows::makeEditor(const Field& field, const QString& value) {
    if (!field.choices.isEmpty()) {
        auto* box = makeCombo(m_parent, field.label, field.choices);
        box->setCurrentIndex(std::max(0, box->findText(value)));
        connect(box, &QComboBox::currentIndexChanged, this, &FieldRows::edited);
        return box;
    }
    QLineEdit* line = nullptr;
    QWidget* editor = nullptr;
    if (field.pem) {
        auto* pem = new PemField(field.label, m_parent);
        pem->setPem(value.contains(u"-----BEGIN") ? models::connections::Pem{value, {}}
                                                  : models::connections::Pem{{}, value});
        line = pem->line();
        editor = pem;
    } else {
        editor = line = new QLineEdit(value, m_parent);
        line->setAccessibleName(field.label);
        line->setEchoMode(field.secret ? QLineEdit::Password : QLineEdit::Normal);
        line->setPlaceholderText(field.required ? QString() : tr("Optional"));
        widgets::setMono(line);
    }
    line->setAccessibleDescription(field.help);
    connect(line, &QLineEdit::textChanged, this, [this, line] {
        widgets::setFieldState(line, widgets::FieldState::Neutral);
        emit edited();
    });
    return editor;
}

void FieldRows::setFields(const QList<Field>& fields, const Values& values) {
    m_rows.clear();
    m_more = nullptr;
    while (m_layout->rowCount() > m_firstRow)
        m_layout->removeRow(m_firstRow);
    bool hasAdvanced = false;
    bool usesAdvanced = false;
    for (const auto& field : fields) {
        Row row{field, makeEditor(field, values.value(field.setting))};
        m_layout->addRow(field.label, row.editor);
        row.editor->show(); // Qt would wait for the event loop, and until then the field could not take the focus.
        if (!field.help.isEmpty()) {
            row.help =
                (new widgets::PlainLabel(field.help, m_parent, theme::Face::Small, theme::Ink::Secondary))->asFormRow();
            m_layout->addRow(QString(), row.help);
        }
        m_rows.append(row);
        hasAdvanced |= field.advanced;
        usesAdvanced |= field.advanced && !values.value(field.setting).isEmpty();
    }
    if (!hasAdvanced || usesAdvanced)
        return;
    auto* more = makeSmallButton(m_parent, tr("More settings"), theme::ButtonKind::Quiet, [this] {
        showAdvanced(true);
        std::ranges::find_if(m_rows, [](const Row& row) { return row.field.advanced; })->editor->setFocus();
    });
    more->action()->setParent(more);
    m_more = more;
    m_layout->addRow(QString(), m_more);
    showAdvanced(false);
}

void FieldRows::showAdvanced(bool shown) {
    for (const auto& row : std::as_const(m_rows))
        for (auto* part : {row.editor, row.help})
            if (row.field.advanced && part != nullptr)
                m_layout->setRowVisible(part, shown);
    if (m_more != nullptr)
        m_layout->setRowVisible(m_more, !shown);
}

Values FieldRows::values() const {
    Values values;
    for (const auto& row : m_rows) {
        QString value;
        if (const auto* box = qobject_cast<QComboBox*>(row.editor))
            value = box->currentText();
        else if (const auto* pem = qobject_cast<PemField*>(row.editor))
            value = pem->pem().text + pem->pem().path;
        else
            value = qobject_cast<QLineEdit*>(row.editor)->text();
        if (!value.isEmpty())
            values.insert(row.field.setting, value);
    }
    return values;
}

void FieldRows::markInvalid(const QString& setting) {
    for (const auto& row : std::as_const(m_rows)) {
        if (row.field.setting != setting)
            continue;
        if (row.field.advanced)
            showAdvanced(true);
        widgets::setFieldState(row.field.pem ? row.editor->focusProxy() : row.editor, widgets::FieldState::Invalid);
        row.editor->setFocus();
    }
}

models::Result<Values> withPemFiles(const QList<Field>& fields, Values values) {
    constexpr qint64 kBytesMax = 1 << 20;
    for (const auto& field : fields) {
        const QString value = values.value(field.setting);
        if (!field.pem || value.isEmpty() || value.contains(u"-----BEGIN"))
            continue;
        QFile file(value);
        if (!QFileInfo(value).isFile() || !file.open(QIODevice::ReadOnly))
            return models::fail(models::ErrorCode::Invalid, field.setting,
                                FieldRows::tr("Cannot read the file %1.").arg(value));
        values.insert(field.setting, QString::fromUtf8(models::convertedIfMarked(file.read(kBytesMax))));
    }
    return values;
}

} // namespace ui::connections
