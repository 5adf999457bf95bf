#include "ui/compose/content_form.h"

#include "models/base/format.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/format_choice.h"
#include "ui/compose/key_watch.h"
#include "ui/compose/part_editor.h"

#include <QRadioButton>

using namespace Qt::StringLiterals;

namespace ui::compose {

namespace {

constexpr int kValueHeightMin = 120;
constexpr qsizetype kChangesShown = 5;

/// "JSON, 7 B", or an empty string while the value is not known.
QString plainValueText(const Composer& composer) {
    const auto& check = composer.check();
    const auto record = check.preview.rows.value(0).record;
    if (!record || !record->value || record->value->isEmpty())
        return {};
    const QByteArray start = record->value->left(64).trimmed();
    const bool isJson = check.problems.isEmpty() && composer.draft().value.format == PartFormat::Text &&
                        (start.startsWith('{') || start.startsWith('['));
    const QString size = models::format::bytes(record->value->size());
    return isJson ? ContentForm::tr("JSON, %1").arg(size) : size;
}

} // namespace

ContentForm::ContentForm(Composer* composer, KeyWatch* keyWatch, QAction* fill, QAction* format, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_keyWatch(keyWatch)
    , m_value(new QRadioButton(tr("Value"), this)) {
    m_tombstone = new QRadioButton(tr("Tombstone"), this);
    auto* formats = new FormatChoice(composer, false, this);
    m_fill = (new widgets::Button(fill, theme::ButtonKind::Quiet, this))->small();
    auto* formatButton = (new widgets::Button(format, theme::ButtonKind::Quiet, this))->small();
    m_editor = new PartEditor(composer, false, this);
    m_editor->setMinimumHeight(kValueHeightMin);
    m_changes = new widgets::PlainLabel({}, this, theme::Face::Mono);
    m_changes->setAccessibleName(tr("Changes to the message"));
    m_changes->setWordWrap(true);
    m_effect = (new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary))->shrinkable();
    m_effect->setObjectName(u"tombstoneEffect"_s);
    m_check = fieldNote(u"valueCheck"_s, this);
    m_valueWidgets = {formats, formatButton, m_editor, m_check};

    auto* choices = fieldRow();
    choices->addStrut(theme::scaled(this, theme::kControlHeight));
    choices->addWidget(m_value);
    choices->addWidget(m_tombstone);
    choices->addWidget(m_effect);
    choices->addStretch(1);
    auto* tools = fieldRow();
    tools->addStrut(theme::scaled(this, theme::kFieldHeight));
    tools->addWidget(formats);
    tools->addWidget(m_check);
    tools->addStretch(1);
    tools->addWidget(m_fill);
    tools->addWidget(formatButton);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    column->addLayout(choices);
    column->addLayout(tools);
    column->addWidget(m_editor, 1000);
    column->addWidget(m_changes);
    column->addStretch(1); // It takes the editor's room when that is hidden.

    connect(m_value, &QRadioButton::clicked, this, [this] { chooseValue(); });
    connect(m_tombstone, &QRadioButton::clicked, this, [this] { chooseTombstone(); });
    connect(keyWatch, &KeyWatch::changed, this, [this] { refresh(); });
    refresh();
}

std::optional<DraftPart> ContentForm::tombstoneKey() const {
    DraftPart key = m_composer->draft().key;
    if (key.format == PartFormat::Null)
        return std::nullopt;
    if (key.field.isEmpty())
        return key;
    // A sample's made-up key could be a real one, which nobody has asked to delete.
    const auto& next = m_composer->next();
    if (!next.hasKey() || next.isKeyGenerated || key.format != PartFormat::Text)
        return std::nullopt;
    key.field.clear();
    key.text = models::compose::escapePlaceholders(QString::fromUtf8(next.key));
    return key;
}

void ContentForm::chooseTombstone() {
    const auto key = tombstoneKey();
    if (!key || m_composer->draft().value.format == PartFormat::Null)
        return refresh();
    m_valueFormat = m_composer->draft().value.format;
    m_composer->edit([&key](Draft& draft) {
        draft.key = *key;
        draft.value.format = PartFormat::Null;
    });
    // The key is deleted now, and not at the time of the message that the draft started from.
    const auto& original = m_composer->original();
    if (original && original->stored && original->draft.timestampMs == m_composer->draft().timestampMs) {
        m_valueTimestamp = m_composer->current().timestamp;
        m_composer->setTimestamp({});
    }
}

void ContentForm::restoreTimestamp() {
    const QString timestamp = std::exchange(m_valueTimestamp, {});
    const auto& original = m_composer->original();
    if (timestamp.isEmpty() || !original || !m_composer->current().timestamp.isEmpty())
        return;
    m_composer->editOpen([&](OpenDraft& open) {
        open.timestamp = timestamp;
        open.draft.timestampMs = original->draft.timestampMs;
    });
}

void ContentForm::chooseValue() {
    const DraftPart value = m_composer->draft().value;
    if (value.format != PartFormat::Null)
        return;
    restoreTimestamp();
    const auto destination = m_composer->destination();
    const bool hasSubject =
        !value.schema.subject.isEmpty() || (destination && !destination->profile.value.subject.isEmpty());
    const PartFormat usual = hasSubject ? PartFormat::Schema : PartFormat::Text;
    const PartFormat format = m_valueFormat.value_or(value.original.isEmpty() ? usual : PartFormat::Edited);
    if (format == PartFormat::Schema)
        return m_composer->chooseSchema(false, value.schema);
    m_composer->edit([format](Draft& draft) { draft.value.format = format; });
    if (value.text.isEmpty())
        m_composer->editOpen([](OpenDraft& open) { open.isValueUntouched = true; });
}

void ContentForm::refresh() {
    if (std::exchange(m_draftNumber, m_composer->draftNumber()) != m_composer->draftNumber()) {
        m_valueFormat.reset();
        m_valueTimestamp.clear();
    }
    const PartFormat format = m_composer->draft().value.format;
    const bool isTombstone = format == PartFormat::Null;
    (isTombstone ? m_tombstone : m_value)->setChecked(true);
    for (auto* widget : std::as_const(m_valueWidgets))
        widget->setVisible(!isTombstone);
    m_fill->setVisible(format == PartFormat::Schema || format == PartFormat::Edited);
    const bool canBeTombstone = isTombstone || tombstoneKey();
    m_tombstone->setEnabled(canBeTombstone);
    m_effect->setText(canBeTombstone ? m_keyWatch->route().tombstoneEffect : tr("Type its key first."));
    m_effect->setInk(isTombstone ? theme::Ink::Primary : theme::Ink::Secondary);
    m_tombstone->setAccessibleDescription(m_effect->text());
    refreshCheck();
    refreshChanges();
}

void ContentForm::refreshCheck() {
    const auto destination = m_composer->destination();
    const bool lacksRegistry = destination && destination->profile.registryError && !destination->value.outline;
    m_check->setInk(lacksRegistry ? theme::Ink::Warn : theme::Ink::Secondary);
    if (m_composer->isLoading())
        m_check->setText(tr("Loading\u2026"));
    else if (lacksRegistry)
        m_check->setText(tr("Not checked: the registry could not be read."));
    else if (destination && !destination->value.title.isEmpty())
        m_check->setText(destination->value.title);
    else
        m_check->setText(plainValueText(*m_composer));
}

void ContentForm::refreshChanges() {
    const auto& changes = m_composer->check().changes;
    const bool hasChanges = changes && !changes->isEmpty() && m_composer->draft().value.format != PartFormat::Null;
    m_changes->setVisible(hasChanges);
    if (!hasChanges)
        return m_changes->setText({});
    QStringList lines = changes->mid(0, kChangesShown);
    if (const auto more = static_cast<int>(changes->size() - lines.size()); more > 0)
        lines.append(tr("and %n more", nullptr, more));
    m_changes->setInk(m_composer->isChecked() ? theme::Ink::Primary : theme::Ink::Secondary);
    m_changes->setText(lines.join(u'\n'));
}

} // namespace ui::compose
