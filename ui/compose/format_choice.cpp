#include "ui/compose/format_choice.h"

#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"

namespace ui::compose {

FormatChoice::FormatChoice(Composer* composer, bool ofKey, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_ofKey(ofKey)
    , m_format(new LabeledChoice(ofKey ? tr("Key format") : tr("Value format"), LabeledChoice::kFitsChoice,
                                 theme::Face::Text, this))
    , m_message(new LabeledChoice(ofKey ? tr("Message type of the key") : tr("Message type"),
                                  LabeledChoice::kFitsChoice, theme::Face::Mono, this)) {
    auto* row = fieldRow(this);
    row->addWidget(m_format);
    row->addWidget(m_message);
    connect(m_format, &QComboBox::activated, this, [this](int index) { choose(m_entries.value(index)); });
    connect(m_message, &QComboBox::textActivated, this, [this](const QString& message) {
        auto choice = m_composer->draft().part(m_ofKey).schema;
        choice.message = message;
        m_composer->chooseSchema(m_ofKey, choice);
    });
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    refresh();
}

const models::sending::LoadedSchema* FormatChoice::loadedSchema() const {
    const auto destination = m_composer->destination();
    return destination && destination->part(m_ofKey).schema ? &*destination->part(m_ofKey).schema : nullptr;
}

void FormatChoice::choose(const Entry& entry) {
    if (entry.format != PartFormat::Schema) {
        return m_composer->edit([this, &entry](Draft& draft) {
            draft.part(m_ofKey).format = entry.format;
            if (entry.format != PartFormat::Text)
                draft.part(m_ofKey).field.clear();
        });
    }
    auto choice = m_composer->draft().part(m_ofKey).schema;
    if (choice.subject != entry.subject)
        choice = {.subject = entry.subject, .placement = choice.placement};
    choice.version = entry.version;
    m_composer->chooseSchema(m_ofKey, choice);
}

qsizetype FormatChoice::addVersions() {
    const auto& choice = m_composer->draft().part(m_ofKey).schema;
    const auto* schema = loadedSchema();
    const QString subject = schema != nullptr ? schema->choice.subject : choice.subject;
    const QString name = subject.isEmpty() ? tr("The topic\u2019s schema") : subject;
    QList<int> versions = schema != nullptr ? schema->versions : QList<int>();
    const int latest = versions.isEmpty() ? -1 : versions.last();
    const int chosen = choice.version < 0 ? latest : choice.version;
    if (!versions.contains(chosen))
        versions.append(chosen);
    qsizetype current = -1;
    for (auto version = versions.crbegin(); version != versions.crend(); ++version) {
        if (*version == chosen)
            current = m_entries.size();
        m_entries.append({*version < 0 ? name : tr("%1, version %2").arg(name, QString::number(*version)),
                          PartFormat::Schema, subject, *version == latest ? -1 : *version});
    }
    return current;
}

void FormatChoice::addOtherSubjects() {
    QStringList subjects = m_composer->subjects();
    if (const auto destination = m_composer->destination())
        if (const qsizetype own = subjects.indexOf(destination->profile.part(m_ofKey).subject); own > 0)
            subjects.move(own, 0);
    subjects.removeOne(m_entries.last().subject);
    for (const QString& subject : std::as_const(subjects))
        m_entries.append({subject, PartFormat::Schema, subject});
}

void FormatChoice::refresh() {
    const auto& part = m_composer->draft().part(m_ofKey);
    m_entries = {{tr("Text"), PartFormat::Text}, {tr("Base64"), PartFormat::Base64}};
    if (m_ofKey)
        m_entries.append({tr("No key"), PartFormat::Null});
    if (part.format == PartFormat::Edited || !part.original.isEmpty())
        m_entries.append({tr("As the original"), PartFormat::Edited});
    qsizetype current = std::ranges::find(m_entries, part.format, &Entry::format) - m_entries.begin();
    if (part.format == PartFormat::Schema)
        current = addVersions();
    else if (current == m_entries.size()) // A tombstone has no format.
        current = 0;
    addOtherSubjects();

    QStringList titles;
    for (const auto& entry : std::as_const(m_entries))
        titles.append(entry.title);
    const auto* schema = loadedSchema();
    m_format->setLabel(schema != nullptr ? schema->language : QString());
    m_format->setChoices(titles, current);
    const QStringList messages = schema != nullptr ? schema->messages : QStringList();
    m_message->setChoices(messages, schema != nullptr ? messages.indexOf(schema->choice.message) : -1);
    m_message->setVisible(messages.size() > 1);
}

} // namespace ui::compose
