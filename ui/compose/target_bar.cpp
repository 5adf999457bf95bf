#include "ui/compose/target_bar.h"

#include "models/base/format.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/widgets/label.h"

namespace ui::compose {

namespace {
constexpr int kEncodingRoomMax = 170;
} // namespace

TargetBar::TargetBar(Composer* composer, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_topic(new LabeledChoice(tr("Topic"), 220, theme::Face::Mono, this))
    , m_subject(new LabeledChoice(tr("Subject"), 260, theme::Face::Mono, this))
    , m_version(new LabeledChoice(tr("Version"), 160, theme::Face::Text, this))
    , m_message(new LabeledChoice(tr("Type"), 190, theme::Face::Mono, this))
    , m_encoding((new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))->shrinkable())
    , m_partition(new LabeledChoice(tr("Partition"), 160, theme::Face::Text, this)) {
    m_message->setAccessibleName(tr("Message type"));
    m_encoding->setAccessibleName(tr("Value check"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(theme::kGap);
    for (auto* choice : {m_topic, m_subject, m_version, m_message})
        row->addWidget(choice);
    row->addWidget(m_encoding);
    row->addStretch(1);
    row->addWidget(m_partition);
    setFocusProxy(m_topic);

    connect(m_topic, &QComboBox::textActivated, this, &TargetBar::topicChosen);
    connect(m_subject, &QComboBox::activated, this, [this](int index) { chooseSubject(index); });
    connect(m_version, &QComboBox::activated, this, [this](int index) {
        auto choice = m_composer->draft().part(m_ofKey).schema;
        choice.version = m_versions.value(index, -1);
        m_composer->chooseSchema(m_ofKey, choice);
    });
    connect(m_message, &QComboBox::textActivated, this, [this](const QString& message) {
        auto choice = m_composer->draft().part(m_ofKey).schema;
        choice.message = message;
        m_composer->chooseSchema(m_ofKey, choice);
    });
    connect(m_partition, &QComboBox::activated, this, [this](int index) {
        m_composer->editOpen([index](OpenDraft& open) {
            open.pinnedPartition = -1;
            open.draft.partition = index - 1;
        });
    });
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    refresh();
}

void TargetBar::setTopics(const QStringList& topics, int partitionCount) {
    m_topics = topics;
    m_partitionCount = partitionCount;
    refresh();
}

void TargetBar::showKey(bool ofKey) {
    m_ofKey = ofKey;
    m_subject->setLabel(ofKey ? tr("Key subject") : tr("Subject"));
    refreshSchema();
}

void TargetBar::chooseSubject(int index) {
    const auto& part = m_composer->draft().part(m_ofKey);
    if (index > 0)
        m_composer->chooseSchema(m_ofKey, {.subject = m_subject->itemText(index), .placement = part.schema.placement});
    else if (part.format == PartFormat::Schema)
        m_composer->edit([this](Draft& draft) { draft.part(m_ofKey).format = PartFormat::Text; });
}

void TargetBar::refresh() {
    const auto& draft = m_composer->draft();
    QStringList topics = m_topics;
    if (!draft.topic.isEmpty() && !topics.contains(draft.topic))
        topics.prepend(draft.topic);
    m_topic->setChoices(topics, topics.indexOf(draft.topic));

    // The choice never changes by itself. The check reports a partition that does not exist.
    constexpr int kPartitionsListedMax = 100'000;
    const int count = std::min(std::max(m_partitionCount, draft.partition + 1), kPartitionsListedMax);
    QStringList partitions = m_partition->choices();
    if (partitions.size() != count + 1) {
        partitions = {tr("By key")};
        for (int partition = 0; partition < count; ++partition)
            partitions.append(QString::number(partition));
    }
    m_partition->setChoices(partitions, draft.partition + 1);
    m_partition->setEnabled(!draft.topic.isEmpty());
    m_subject->setEnabled(!draft.topic.isEmpty());
    refreshSchema();
}

void TargetBar::refreshSchema() {
    const auto& part = m_composer->draft().part(m_ofKey);
    const auto destination = m_composer->destination();
    const bool usesSchema = part.format == PartFormat::Schema;
    const auto* schema =
        usesSchema && destination && destination->part(m_ofKey).schema ? &*destination->part(m_ofKey).schema : nullptr;

    QString subject = schema != nullptr ? schema->choice.subject : part.schema.subject;
    if (subject.isEmpty())
        subject = tr("The topic's");
    QStringList subjects = m_composer->subjects();
    if (usesSchema && !subjects.contains(subject))
        subjects.prepend(subject);
    const qsizetype chosen = usesSchema ? subjects.indexOf(subject) + 1 : 0;
    subjects.prepend(part.format == PartFormat::Edited ? tr("As the original") : tr("None"));
    m_subject->setChoices(subjects, chosen);
    m_subject->setVisible(subjects.size() > 1);

    const QList<int> known = schema != nullptr ? schema->versions : QList<int>();
    m_versions = {-1};
    QStringList versions{known.isEmpty() ? tr("Latest") : tr("%1, latest").arg(known.last())};
    for (auto version = known.crbegin(); version != known.crend(); ++version)
        if (version != known.crbegin())
            m_versions.append(*version);
    if (!m_versions.contains(part.schema.version))
        m_versions.insert(1, part.schema.version);
    for (const int version : m_versions.mid(1))
        versions.append(QString::number(version));
    m_version->setChoices(versions, m_versions.indexOf(part.schema.version));
    m_version->setVisible(usesSchema);

    const QStringList messages = schema != nullptr ? schema->messages : QStringList();
    m_message->setChoices(messages, schema != nullptr ? messages.indexOf(schema->choice.message) : -1);
    m_message->setVisible(messages.size() > 1);
    m_encoding->setText(encodingText());
    // In a narrow window the choices give way first, because they have room to spare.
    m_encoding->setMinimumWidth(m_message->isHidden() ? std::min(m_encoding->sizeHint().width(), kEncodingRoomMax) : 0);
}

QString TargetBar::encodingText() const {
    const auto destination = m_composer->destination();
    if (m_composer->isLoading())
        return tr("Loading\u2026");
    if (destination && !destination->part(m_ofKey).title.isEmpty())
        return destination->part(m_ofKey).title;
    const auto& check = m_composer->check();
    if (check.preview.rows.isEmpty() || !check.preview.rows.first().record)
        return {};
    const auto& record = *check.preview.rows.first().record;
    const auto& bytes = m_ofKey ? record.key : record.value;
    if (!bytes)
        return {};
    const QByteArray start = bytes->left(64).trimmed();
    const bool isJson = check.problems.isEmpty() && m_composer->draft().part(m_ofKey).format == PartFormat::Text &&
                        (start.startsWith('{') || start.startsWith('['));
    const QString size = models::format::bytes(bytes->size());
    return isJson ? tr("JSON, %1").arg(size) : size;
}

} // namespace ui::compose
