#include "ui/compose/options_form.h"

#include "ui/compose/composer.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QFormLayout>

namespace ui::compose {

using models::client::kPartitioners;
using models::serdes::kIdPlacements;

OptionsForm::OptionsForm(Composer* composer, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_timestamp(new QLineEdit(this))
    , m_partitioner(new QComboBox(this))
    , m_placement(new QComboBox(this))
    , m_problem(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Bad)) {
    m_timestamp->setPlaceholderText(tr("now"));
    m_timestamp->setToolTip(tr("A time such as 2026-01-31 14:05:00.000 or yesterday 14:00"));
    widgets::setMono(m_timestamp);
    m_partitioner->addItem(tr("As the topic's keys show"));
    for (const auto partitioner : kPartitioners)
        m_partitioner->addItem(models::client::nameOf(partitioner));
    m_placement->addItem(tr("As in the topic's messages"));
    for (const auto placement : kIdPlacements)
        m_placement->addItem(models::serdes::toTitle(placement));
    m_problem->setWordWrap(true);

    auto* form = widgets::formLayout();
    const auto addRow = [form](const QString& label, QWidget* field) {
        field->setAccessibleName(label);
        field->setMaximumWidth(theme::scaled(field, 360));
        form->addRow(label, field);
    };
    addRow(tr("Timestamp"), m_timestamp);
    addRow(tr("Partitioner"), m_partitioner);
    addRow(tr("Schema ID"), m_placement);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 0, 12, 12);
    column->addLayout(form);
    column->addWidget(m_problem);
    setFocusProxy(m_timestamp);

    connect(m_timestamp, &QLineEdit::textEdited, composer, &Composer::setTimestamp);
    connect(m_partitioner, &QComboBox::activated, this, [this](int index) {
        m_composer->edit([index](Draft& draft) {
            draft.partitioner = index > 0 ? std::optional(kPartitioners.at(index - 1U)) : std::nullopt;
        });
    });
    connect(m_placement, &QComboBox::activated, this, [this](int index) {
        m_composer->edit([index](Draft& draft) {
            draft.key.schema.placement = draft.value.schema.placement =
                index > 0 ? std::optional(kIdPlacements.at(index - 1U)) : std::nullopt;
        });
    });
    connect(composer, &Composer::changed, this, [this] { refresh(); });
}

QString OptionsForm::summary() const {
    const auto& draft = m_composer->draft();
    QStringList parts;
    if (const QString timestamp = m_composer->current().timestamp.trimmed(); !timestamp.isEmpty())
        parts << tr("timestamp %1").arg(timestamp);
    if (draft.partitioner)
        parts << tr("partitioner %1").arg(models::client::nameOf(*draft.partitioner));
    if (draft.value.schema.placement)
        parts << models::serdes::toTitle(*draft.value.schema.placement);
    return parts.join(u", ");
}

void OptionsForm::refresh() {
    const auto& draft = m_composer->draft();
    if (m_timestamp->text() != m_composer->current().timestamp)
        m_timestamp->setText(m_composer->current().timestamp);
    const auto indexIn = [](const auto& all, const auto& chosen) {
        return chosen ? static_cast<int>(std::ranges::find(all, *chosen) - all.begin()) + 1 : 0;
    };
    m_partitioner->setCurrentIndex(indexIn(kPartitioners, draft.partitioner));
    m_placement->setCurrentIndex(indexIn(kIdPlacements, draft.value.schema.placement));
    m_placement->setEnabled(draft.value.format == PartFormat::Schema || draft.key.format == PartFormat::Schema);
    const QString problem = m_composer->timestampProblem();
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    widgets::setFieldState(m_timestamp,
                           problem.isEmpty() ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
}

} // namespace ui::compose
