#include "ui/compose/key_form.h"

#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/format_choice.h"
#include "ui/compose/part_editor.h"
#include "ui/shell/pieces.h"

#include <QMenu>

namespace ui::compose {

namespace {
constexpr int kKeyBesideSchemaWidth = 252;
} // namespace

KeyForm::KeyForm(Composer* composer, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_editor(new KeyEditor(composer, this))
    , m_format(new FormatChoice(composer, true, this))
    , m_note(fieldNote(QStringLiteral("keyNote"), this))
    , m_source((new MenuButton(tr("From a field"), [this](QMenu* menu) { listFields(menu); }, this))->small()) {
    m_source->setToolTip(tr("Take the key of each message from a field of its value"));
    auto* beside = fieldRow();
    beside->addWidget(m_format);
    beside->addWidget(m_note, 1);
    beside->addWidget(m_source);
    auto* top = new QVBoxLayout; // The editor may grow, and the rest stays beside its first line.
    top->addLayout(beside);
    top->addStretch(1);
    auto* row = fieldRow(this);
    row->addWidget(m_editor, 0, Qt::AlignTop);
    row->addLayout(top, 1);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    refresh();
}

void KeyForm::listFields(QMenu* menu) {
    const auto& key = m_composer->draft().key;
    for (const QString& field : m_composer->check().keyFields) {
        auto* entry = menu->addAction(shell::plainMenuText(field), this, [this, field] {
            m_composer->edit([&field](Draft& draft) {
                draft.key.field = field;
                if (draft.key.format != PartFormat::Schema)
                    draft.key.format = PartFormat::Text;
            });
        });
        entry->setCheckable(true);
        entry->setChecked(key.format != PartFormat::Null && key.field == field);
    }
}

void KeyForm::refresh() {
    const int beside = theme::scaled(this, kFieldWidth) - m_format->sizeHint().width() - theme::kGap;
    m_editor->setPreferredWidth(std::max(beside, theme::scaled(this, kKeyBesideSchemaWidth)));
    m_source->setVisible(!m_composer->check().keyFields.isEmpty());
    refreshNote();
}

void KeyForm::refreshNote() {
    const auto show = [this](const QString& text, theme::Ink ink = theme::Ink::Secondary) {
        m_note->setText(text);
        m_note->setInk(ink);
    };
    const auto& key = m_composer->draft().key;
    const auto& next = m_composer->next();
    if (key.format == PartFormat::Null) {
        const auto destination = m_composer->destination();
        const bool needsKey = destination && !destination->profile.whyNeedsKeys().isEmpty();
        return show(needsKey ? tr("This topic needs a key") : QString());
    }
    if (!next.hasKey())
        return show({});
    if (next.isKeyGenerated || !key.field.isEmpty())
        return show(tr("The next key is %1").arg(next.keyText));
    const auto& fields = next.value.fields;
    const bool isInValue =
        std::ranges::any_of(fields, [&next](const auto& field) { return field.cell.text == next.keyText; });
    if (!isInValue && next.value.find(next.idField) != nullptr && !next.keyText.startsWith(u'{'))
        return show(tr("Differs from %1 in the value").arg(next.idField), theme::Ink::Warn);
    show({});
}

} // namespace ui::compose
