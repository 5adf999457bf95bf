#include "ui/replay/import_page.h"

#include "models/base/task.h"
#include "models/base/text_conversion.h"
#include "models/client/registry_settings.h"
#include "models/sending/topic_profile.h"
#include "ui/replay/file_preview.h"
#include "ui/sending/form_parts.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/number_box.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QFileDialog>
#include <QScopedValueRollback>
#include <algorithm>

namespace ui::replay {

using namespace Qt::StringLiterals;

namespace {

const QString kImportFormKey = u"import/form"_s;

// The entries of a box of subjects begin with these.
constexpr int kAsTopicIndex = 0, kAsTextIndex = 1, kFirstSubjectIndex = 2;

/// Whether a schema or a partitioner could be the answer to what the plan has found.
bool needsImportOptions(const models::replay::Prepared& part) {
    using models::sending::Finding;
    return std::ranges::any_of(part.findings, [](const Finding& finding) {
        return finding.kind == models::operations::HarmKind::Unreadable ||
               finding.kind == models::operations::HarmKind::WrongPartition ||
               finding.text.contains(u"--partitioner") || finding.text.contains(u"--keep-schema-ids");
    });
}

} // namespace

ImportPage::ImportPage(shell::PageContext& context, const sending::ReplayTools& tools, const QString& cluster,
                       QWidget* parent)
    : ReplayPage(context, tools, cluster, u"import"_s, parent) {
    makeFileSection();

    auto* section = addSection(tr("Target"));
    m_topic = new sending::TargetTopicField(section->parentWidget());
    m_rate = sending::rateField(section->parentWidget());
    auto* row = sending::controlRow();
    row->addWidget(m_topic, 1);
    row->addWidget(m_rate);
    section->addLayout(row);
    makeOptionSections();

    connect(m_topic, &sending::TargetTopicField::edited, this, &ImportPage::edited);
    connect(m_keepIds, &QCheckBox::toggled, this, &ImportPage::edited);
    connect(m_partitioner, &sending::PartitionerField::edited, this, &ImportPage::edited);
    connect(this, &Page::locationChanged, this, [this] {
        QVariantMap kept{{u"cluster"_s, this->cluster()},     {u"topic"_s, m_topic->topic()},
                         {u"file"_s, m_file->text()},         {u"readAs"_s, m_readAs->currentIndex()},
                         {u"keyField"_s, m_keyField->text()}, {u"partitioner"_s, m_partitioner->choice()},
                         {u"rate"_s, m_rate->value()},        {u"textEncoding"_s, m_textEncoding->currentText()}};
        for (const auto& [name, encoding] : {std::pair(u"value"_s, m_value), std::pair(u"key"_s, m_key)})
            if (m_restored.contains(name))
                kept.insert(name, m_restored[name]);
            else if (m_subjectsShown == m_subjectsWanted && !m_subjectsShown.isEmpty())
                kept.insert(name, stateOf(encoding));
        this->context().setTabState(kImportFormKey, kept);
    });
    finishForm(m_rate);
}

void ImportPage::makeFileSection() {
    auto* section = addSection(tr("File"));
    QWidget* owner = section->parentWidget();
    m_file = new QLineEdit(owner);
    m_file->setAccessibleName(tr("File"));
    m_file->setPlaceholderText(tr("orders.json"));
    m_file->setToolTip(
        tr("JSON, CSV, or output from kcat -J, kafka-ui or samsa search; may be compressed with gzip or zstd"));
    widgets::setMono(m_file);
    auto* browse = addAction(
        u"file"_s, tr("Import messages from a file…"),
        tr("Choose a file of messages: JSON, CSV, or another tool's export"),
        [this] {
            const QString path = QFileDialog::getOpenFileName(
                this, tr("Import messages"), m_file->text(),
                tr("Messages (*.ndjson *.jsonl *.json *.csv *.tsv *.txt *.gz *.zst);;All files (*)"));
            if (!path.isEmpty())
                m_file->setText(path);
        },
        QKeySequence(tr("Ctrl+O")));
    auto* first = sending::controlRow();
    first->addWidget(m_file, 1);
    first->addWidget(new widgets::Button(browse, tr("Choose…"), theme::ButtonKind::Normal, owner));

    m_readAs = new QComboBox(owner);
    m_readAs->setAccessibleName(tr("Read as"));
    m_readAs->addItems({tr("Detect the format"), tr("One value per JSON value or row"), tr("One value per line"),
                        tr("A table with a header row")});
    sending::limitWidth(m_readAs);
    m_textEncoding = new QComboBox(owner);
    m_textEncoding->setAccessibleName(tr("Encoding"));
    m_textEncoding->setToolTip(tr("The encoding of a file that has no byte order mark"));
    m_textEncoding->addItem(u"UTF-8"_s);
    for (const char* name : models::kTextEncodings)
        m_textEncoding->addItem(QString::fromLatin1(name), QString::fromLatin1(name));
    sending::limitWidth(m_textEncoding);
    m_keyField = new QLineEdit(owner);
    m_keyField->setAccessibleName(tr("Key from"));
    m_keyField->setPlaceholderText(tr("Key field, optional"));
    m_keyField->setToolTip(tr("A message without a key gets one from this field of its value, or from this column"));
    auto* second = sending::controlRow();
    second->addWidget(m_readAs, 2);
    second->addWidget(m_textEncoding, 1);
    m_preview = new FilePreview(owner);
    section->addLayout(first);
    section->addLayout(second);
    section->addWidget(m_keyField);
    section->addWidget(m_preview);

    const auto look = [this] {
        m_preview->look(m_file->text().trimmed(), reading());
        edited();
        emit headerChanged();
    };
    connect(m_file, &QLineEdit::textChanged, this, look);
    connect(m_keyField, &QLineEdit::textChanged, this, look);
    connect(m_readAs, &QComboBox::currentIndexChanged, this, look);
    connect(m_textEncoding, &QComboBox::currentIndexChanged, this, look);
}

void ImportPage::makeOptionSections() {
    m_optionsFold = addSection(tr("Options"));
    auto* unfold = widgets::localAction(this, tr("Schemas and partitioner"), [this] {
        showOptionSections(true);
        m_value.subject->setFocus();
    });
    m_optionsFold->addWidget(new widgets::Button(unfold, theme::ButtonKind::Normal, m_optionsFold->parentWidget()), 0,
                             Qt::AlignLeading);

    auto* section = m_optionSections.emplaceBack(addSection(tr("Schemas")));
    m_value = addEncoding(section, false);
    m_key = addEncoding(section, true);
    m_encodingNote = sending::wrappedLabel({}, section->parentWidget(), theme::Face::Small);
    m_keepIds = new QCheckBox(tr("Keep conflicting schema IDs"), section->parentWidget());
    m_keepIds->setToolTip(tr("An export of another cluster may carry schema IDs that mean something else on this one"));
    section->addWidget(m_encodingNote);
    section->addWidget(m_keepIds);

    section = m_optionSections.emplaceBack(addSection(tr("Partitioner")));
    m_partitioner = new sending::PartitionerField(section->parentWidget());
    section->addWidget(m_partitioner);
    showOptionSections(false);
}

void ImportPage::showOptionSections(bool shown) {
    for (const auto* section : std::as_const(m_optionSections))
        showSection(section, shown);
    showSection(m_optionsFold, !shown);
}

ImportPage::Encoding ImportPage::addEncoding(QVBoxLayout* section, bool ofKey) {
    QWidget* owner = section->parentWidget();
    const Encoding encoding{new widgets::ChoiceBox(owner), new widgets::NumberBox(owner), new QLineEdit(owner)};
    encoding.subject->setAccessibleName(ofKey ? tr("Key subject") : tr("Value subject"));
    encoding.subject->setChoices(
        {ofKey ? tr("Keys with the topic's schema, if any") : tr("Values with the topic's schema, if any"),
         ofKey ? tr("Keys as they are") : tr("Values as they are")});
    encoding.subject->setCurrentIndex(kAsTopicIndex);
    sending::limitWidth(encoding.subject);
    encoding.version->setAccessibleName(ofKey ? tr("Key version") : tr("Value version"));
    encoding.version->setRange(0, 999'999);
    encoding.version->setPrefix(tr("Version") + u' ');
    encoding.version->setSpecialValueText(tr("Latest version"));
    encoding.message->setAccessibleName(ofKey ? tr("Key message type") : tr("Value message type"));
    encoding.message->setPlaceholderText(tr("Protobuf type, optional"));
    auto* row = sending::controlRow();
    row->addWidget(encoding.subject, 1);
    row->addWidget(encoding.version);
    row->addWidget(encoding.message, 1);
    section->addLayout(row);
    const auto follow = [encoding] {
        encoding.version->setVisible(encoding.subject->currentIndex() >= kFirstSubjectIndex);
        encoding.message->setVisible(encoding.subject->currentIndex() >= kFirstSubjectIndex);
    };
    follow();
    connect(encoding.subject, &QComboBox::currentIndexChanged, this, [this, encoding, follow] {
        follow();
        encoding.version->setValue(0); // They belonged to another subject.
        encoding.message->clear();
        edited();
    });
    connect(encoding.version, &QSpinBox::valueChanged, this, &ImportPage::edited);
    connect(encoding.message, &QLineEdit::textChanged, this, &ImportPage::edited);
    return encoding;
}

void ImportPage::open(const shell::Location& place) {
    if (std::exchange(m_opened, true) && (place.name.isEmpty() || place.name == m_topic->topic()))
        return;
    // What was prepared for another topic must not be armed for this one.
    auto kept = context().tabState(kImportFormKey).toMap();
    if (kept[u"cluster"_s] != cluster() || (!place.name.isEmpty() && kept[u"topic"_s] != place.name))
        kept = {{u"topic"_s, place.name}};
    {
        const QScopedValueRollback loading(m_loading, true);
        const QSignalBlocker quiet(m_rate);
        m_topic->setTopic(kept[u"topic"_s].toString());
        m_file->setText(kept[u"file"_s].toString());
        m_readAs->setCurrentIndex(std::clamp(kept[u"readAs"_s].toInt(), 0, m_readAs->count() - 1));
        m_textEncoding->setCurrentIndex(std::max(0, m_textEncoding->findText(kept[u"textEncoding"_s].toString())));
        m_keyField->setText(kept[u"keyField"_s].toString());
        m_partitioner->setChoice(kept[u"partitioner"_s].toString());
        m_rate->setValue(kept[u"rate"_s].toInt());
        m_keepIds->setChecked(false);
        showOptionSections(!m_partitioner->choice().isEmpty());
    }
    formEdited();
    m_restored = kept;
}

void ImportPage::edited() {
    if (m_loading)
        return;
    m_restored.clear();
    formEdited();
}

models::formats::ImportOptions ImportPage::reading() const {
    return {.keyField = m_keyField->text().trimmed(),
            .valuesOnly = m_readAs->currentIndex() == 1,
            .lines = m_readAs->currentIndex() == 2,
            .hasHeader = m_readAs->currentIndex() == 3,
            .textEncoding = m_textEncoding->currentData().toString()};
}

std::optional<models::sending::SchemaChoice> ImportPage::choiceOf(const Encoding& encoding) {
    if (encoding.subject->currentIndex() < kFirstSubjectIndex)
        return std::nullopt;
    return models::sending::SchemaChoice{encoding.subject->currentText(),
                                         encoding.version->value() > 0 ? encoding.version->value() : -1,
                                         encoding.message->text().trimmed()};
}

QVariantMap ImportPage::stateOf(const Encoding& encoding) {
    auto state = toJson(choiceOf(encoding).value_or(models::sending::SchemaChoice())).toVariantMap();
    state.insert(u"isText"_s, encoding.subject->currentIndex() == kAsTextIndex);
    return state;
}

void ImportPage::showEncoding(const Encoding& encoding, QStringList subjects, const QVariantMap& state) {
    const auto choice = state.isEmpty() ? models::sending::SchemaChoice()
                                        : models::sending::schemaChoiceFromJson(QJsonObject::fromVariantMap(state));
    if (!choice.subject.isEmpty() && !subjects.contains(choice.subject))
        subjects << choice.subject;
    encoding.subject->setChoices(
        QStringList{encoding.subject->itemText(kAsTopicIndex), encoding.subject->itemText(kAsTextIndex)} + subjects);
    if (choice.subject.isEmpty())
        encoding.subject->setCurrentIndex(state[u"isText"_s].toBool() ? kAsTextIndex : kAsTopicIndex);
    else
        encoding.subject->setCurrentIndex(kFirstSubjectIndex + static_cast<int>(subjects.indexOf(choice.subject)));
    encoding.version->setValue(std::max(0, choice.version));
    encoding.message->setText(choice.message);
}

std::expected<models::replay::SendMessages, QString> ImportPage::change() const {
    models::replay::Order order;
    order.file = m_file->text().trimmed();
    order.targetTopic = m_topic->topic();
    if (order.file.isEmpty())
        return std::unexpected(tr("Choose a file."));
    if (order.targetTopic.isEmpty())
        return std::unexpected(tr("Enter the target topic."));
    if (m_subjectsShown != m_subjectsWanted)
        return std::unexpected(tr("Looking for the topic's schemas…"));
    order.reading = reading();
    order.reading.valueSchema = choiceOf(m_value);
    order.reading.keySchema = choiceOf(m_key);
    order.reading.valuesAsText = m_value.subject->currentIndex() == kAsTextIndex;
    order.reading.keysAsText = m_key.subject->currentIndex() == kAsTextIndex;
    order.options.createTopic = m_topic->createsTopic();
    order.options.schemaIds =
        m_keepIds->isChecked() ? models::replay::SchemaIds::Keep : models::replay::SchemaIds::Check;
    m_partitioner->applyTo(order);
    return models::replay::SendMessages{order, nullptr};
}

QString ImportPage::followClusters() {
    const sending::Endpoint to = target();
    if (to.session != nullptr)
        m_topic->follow(*to.session);
    if (to.isConnected() && isVisible())
        loadSubjects();
    return u"%1 %2 %3"_s.arg(to.isConnected()).arg(m_topic->isMissing()).arg(m_subjectsShown);
}

void ImportPage::loadSubjects() {
    const auto config = target().session->config().client;
    const QString registry = models::client::registryOf(config).url;
    const QString wanted = m_topic->topic() + u'\n' + registry;
    if (std::exchange(m_subjectsWanted, wanted) == wanted)
        return;
    const auto show = [this, wanted, hasRegistry = !registry.isEmpty()](const models::Result<QStringList>& found) {
        if (wanted != m_subjectsWanted)
            return;
        const QScopedValueRollback loading(m_loading, true);
        showEncoding(m_value, found.value_or(QStringList()), m_restored.value(u"value"_s).toMap());
        showEncoding(m_key, found.value_or(QStringList()), m_restored.value(u"key"_s).toMap());
        m_restored.clear();
        m_encodingNote->setText(
            !found ? shell::whatFailed(found.error())
            : hasRegistry
                ? tr("Messages that name a schema pass unchanged, and so do exports unless you choose a subject.")
                : tr("This cluster has no schema registry, so nothing can be encoded."));
        m_subjectsShown = wanted;
    };
    if (registry.isEmpty())
        return show({});
    models::task::run(
        this, [config] { return models::sending::listSubjects(config); },
        [this, show](const models::Result<QStringList>& found) {
            show(found);
            replan();
        },
        models::task::Lane::Blocking);
}

void ImportPage::showPlanned(const QList<models::replay::Prepared>& parts) {
    m_partitioner->showPlanned(parts);
    const bool isChosen =
        m_value.subject->currentIndex() > kAsTopicIndex || m_key.subject->currentIndex() > kAsTopicIndex;
    if (isChosen || std::ranges::any_of(parts, needsImportOptions))
        showOptionSections(true);
}

shell::Location ImportPage::location() const {
    return {cluster(), u"import"_s, m_topic->topic(), {}};
}

QWidget* ImportPage::firstFocus() {
    return m_file;
}

QString ImportPage::tabTitle() const {
    const QString name = QFileInfo(m_file->text().trimmed()).fileName();
    return name.isEmpty() ? tr("Import") : tr("Import %1").arg(name);
}

} // namespace ui::replay
