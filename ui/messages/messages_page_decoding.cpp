// How the page decodes and masks each topic's messages, and which of their fields are columns. Decoders and columns are
// remembered per topic.
#include "models/client/failure_headers.h"
#include "models/session/cluster_session.h"
#include "ui/messages/field_tree.h"
#include "ui/messages/inspector.h"
#include "ui/messages/message_masking.h"
#include "ui/messages/message_search.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/stored_decoding.h"
#include "ui/query/query_bar.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"

#include <QFileInfo>
#include <QFormLayout>

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::messages::TopicDecoding;

namespace {
constexpr QLatin1String kFieldsKey("fields/"); ///< and the topic
constexpr int kSuggestedColumns = 3, kSuggestedLengthMax = 24;

QList<QStringList> suggestedColumns(const models::client::Record& record, const models::serdes::Reading& key,
                                    const models::serdes::Reading& value) {
    // A value with few fields is readable as it is, and guessed fields have no names.
    if (value.guessed || value.root.kind != models::serdes::JsonNode::Kind::Object ||
        value.root.children.size() <= kSuggestedColumns)
        return {};
    const QString keyText = key.hasTree ? models::messages::leafText(key.root)
                                        : QString::fromUtf8(record.key.value_or(QByteArray()).left(100));
    QList<QStringList> fields;
    for (const auto& node : value.root.children.mid(0, 50)) {
        const QString text = models::messages::leafText(node);
        if (fields.size() < kSuggestedColumns && !node.isGroup() && node.kind != models::serdes::JsonNode::Kind::Null &&
            text.size() < kSuggestedLengthMax && text != keyText)
            fields.append({u"value"_s, node.name});
    }
    return fields;
}

/// What the rows around `current` suggest. It runs on the interface thread, so it reads only short, plain messages.
QList<QList<QStringList>> suggestionsAround(const models::messages::MessageWindow& window, int current,
                                            const TopicDecoding& decoding) {
    constexpr int kReach = 6;
    constexpr qsizetype kPartBytesMax = 8'192;
    QList<QList<QStringList>> suggestions;
    for (int row = std::max(0, current - kReach); row < std::min(window.rowCount(), current + kReach + 1); ++row) {
        if (row == current || window.idAt(row).source != window.idAt(current).source)
            continue;
        const auto& record = window.row(row);
        const auto read = [&](bool ofKey) {
            const auto& bytes = ofKey ? record.key : record.value;
            return bytes && bytes->size() <= kPartBytesMax && decoding.isPlain(record, ofKey)
                       ? decoding.decoder(ofKey)->read(models::messages::PartOf(record, ofKey).part())
                       : models::serdes::Reading();
        };
        suggestions.append(suggestedColumns(record, read(true), read(false)));
    }
    return suggestions;
}

} // namespace

void MessagesPage::makeDecoding() {
    keepChoicesOf(m_decoding);
    connect(m_inspector, &Inspector::decoded, this, &MessagesPage::takeDecoded);
    const auto* fields = m_inspector->fields();
    connect(fields, &FieldTree::columnToggled, this, &MessagesPage::toggleFieldColumn);
    connect(fields, &FieldTree::findRequested, this, [this](const QStringList& place) { findValue(place); });
    connect(fields, &FieldTree::followRequested, this, &MessagesPage::followValue);
    m_inspector->serveFields(context(), m_session->key());
    for (auto* view : {m_view, m_search->view()})
        connect(view, &MessageView::fieldColumnToggled, this, &MessagesPage::toggleFieldColumn);
    // A local cluster's registry is switched on and off elsewhere.
    context().onTick(this, [this, known = m_session->config().client]() mutable {
        const auto& now = m_session->config().client;
        if (m_place.name.isEmpty() || known == now)
            return;
        known = now;
        openDecoding();
    });
}

void MessagesPage::keepChoicesOf(TopicDecoding* decoding) {
    storeChoicesOf(decoding, context(), *m_session);
    connect(decoding, &TopicDecoding::changed, this, &MessagesPage::applyMasks);
    connect(decoding, &TopicDecoding::registryNamed, this, &MessagesPage::openDecoding);
}

void MessagesPage::openDecoding() {
    openAsStored(*m_decoding, m_place.name, context(), *m_session);
    for (auto it = m_otherDecodings.cbegin(); it != m_otherDecodings.cend(); ++it)
        openAsStored(*it.value(), it.key(), context(), *m_session);
    applyMasks();
}

void MessagesPage::openOtherDecodings() {
    m_inspector->setSource(m_decoding);
    for (const auto& topic : m_otherDecodings.keys())
        if (!m_query.topics.mid(1).contains(topic))
            delete m_otherDecodings.take(topic);
    for (const auto& topic : m_query.topics.mid(1)) {
        if (m_otherDecodings.contains(topic))
            continue;
        auto* decoding = new TopicDecoding(this);
        (new models::messages::TransactionMarks(decoding))->setTopic(m_session->config().client, topic);
        openAsStored(*decoding, topic, context(), *m_session);
        keepChoicesOf(decoding);
        m_otherDecodings.insert(topic, decoding);
    }
    openDecoding();
}

TopicDecoding* MessagesPage::decodingOf(const QString& topic) const {
    return topic == m_place.name ? m_decoding : m_otherDecodings.value(topic, m_decoding);
}

void MessagesPage::connectMasking() {
    connect(m_masking.get(), &MessageMasking::rulesChanged, this, [this] {
        applyMasks();
        advance();
    });
    connect(m_masking.get(), &MessageMasking::originalsChanged, this, [this](bool shown) {
        if (!shown)
            forgetKeptMessage();
        applyMasks();
    });
    connect(m_masking.get(), &MessageMasking::rulesRequested, this,
            [this] { m_masking->editRules(m_place.name, {}, *m_decoding); });
    connect(m_inspector->fields(), &FieldTree::maskRequested, this,
            [this](const QStringList& place) { m_masking->editRules(shownTopic(), place, *decodingOf(shownTopic())); });
}

bool MessagesPage::mayShowDeadLetters() {
    const auto hasDeadLetter = [](const models::messages::MessageWindow& window) {
        for (int row = 0; row < window.rowCount(); ++row) {
            const auto& record = window.row(row);
            const bool isWithheld = record.mask && !record.mask->withheld.isEmpty(); // It has lost its headers.
            if (isWithheld || models::client::deadLetterOf(record.headers))
                return true;
        }
        return false;
    };
    return search()->isRunning() || hasDeadLetter(*m_window) || hasDeadLetter(*search()->results());
}

void MessagesPage::applyMasks() {
    using Outdated = MessageMasking::Outdated;
    QStringList topics{m_place.name};
    for (const auto& topic : m_query.topics.mid(1))
        if (m_otherDecodings.contains(topic))
            topics << topic;
    bool changed = false;
    QList<MessageView::Source> sources;
    for (const auto& topic : std::as_const(topics)) {
        auto* decoding = decodingOf(topic);
        sources.append({decoding,
                        decoding == m_decoding ? m_marks : decoding->findChild<models::messages::TransactionMarks*>(),
                        m_masking->fieldsOf(topic)});
        const Outdated outdated = m_masking->noteMasking(topic, *decoding);
        changed = changed || outdated == Outdated::All || (outdated == Outdated::DeadLetters && mayShowDeadLetters());
    }
    if (changed) {
        if (const auto* view = shownView(); view->current() != nullptr)
            m_wanted = Wanted{view->window()->idAt(view->currentRow())};
        if (m_browsed) { // The rows go at once, and are read again when the page is visible.
            m_browsed.reset();
            m_window->close();
            m_view->clearSelection();
        }
        dropResults();
        for (const auto& topic : std::as_const(topics))
            decodingOf(topic)->forgetLines();
        m_names = {};
        m_bar->field()->setNames(m_names.sorted());
        if (auto& kept = comparing().kept; kept && kept->clusterKey == m_session->key() && topics.contains(kept->topic))
            kept.reset();
    }
    m_window->setMasks(m_masking->showsOriginals() ? models::masking::Masks() : m_masking->masks(),
                       m_decoding->decoder(true), m_decoding->decoder(false));
    search()->setMasks(m_masking->masks());
    m_view->setSources(sources.mid(0, 1));
    m_search->view()->setSources(sources);
    if (!changed)
        return;
    showList();
    QMetaObject::invokeMethod(this, &MessagesPage::advance, Qt::QueuedConnection);
    refresh();
}

void MessagesPage::showCurrent() {
    m_inspector->setSource(decodingOf(shownTopic()), m_masking->fieldsOf(shownTopic()));
    m_inspector->show(shownView()->current());
    sumSelection();
    refreshActions();
}

void MessagesPage::takeDecoded(const models::serdes::Reading& key, const models::serdes::Reading& value) {
    m_names.learn(key, value);
    m_bar->field()->setNames(m_names.sorted());
    m_knownFields = leafPaths(value.root);
    for (auto* view : {m_view, m_search->view()})
        view->setKnownFields(m_knownFields);
    const auto* shown = shownView();
    if (!m_choosesColumns || shown->current() == nullptr)
        return;
    // The selected message may be an odd one, so a suggestion that more of its neighbours share wins.
    QList<QStringList> fields = suggestedColumns(*shown->current(), key, value);
    const auto others = suggestionsAround(*shown->window(), shown->currentRow(), *decodingOf(shownTopic()));
    qsizetype votes = others.count(fields) + 1;
    for (const auto& other : others)
        if (!other.isEmpty() && others.count(other) > votes) {
            fields = other;
            votes = others.count(other);
        }
    if (!fields.isEmpty())
        setFieldColumns(fields);
}

/// The tab's own columns come first. A tab that opens a topic starts with those that were last chosen for it.
void MessagesPage::loadFieldColumns() {
    const auto own = context().tabState(u"messages.fields"_s).toMap();
    const QVariant stored = own.value(u"topic"_s) == m_place.name ? own.value(u"fields"_s)
                                                                  : context().state(m_place, kFieldsKey + m_place.name);
    QList<QStringList> fields;
    for (const auto& path : stored.toList().mid(0, MessageView::kFieldColumnsMax))
        fields.append(path.toStringList());
    setFieldColumns(fields);
    m_choosesColumns = !stored.isValid();
    if (m_choosesColumns)
        context().setTabState(u"messages.fields"_s, {});
}

void MessagesPage::setFieldColumns(const QList<QStringList>& fields) {
    m_choosesColumns = false;
    for (auto* view : {m_view, m_search->view()})
        view->setFieldColumns(fields);
    m_inspector->fields()->setColumns(fields);
    sumSelection();
    context().setTabState(u"messages.fields"_s, QVariantMap{{u"topic"_s, m_place.name},
                                                            {u"fields"_s, QVariantList(fields.begin(), fields.end())}});
}

void MessagesPage::toggleFieldColumn(const QStringList& path) {
    if (path.isEmpty())
        return context().notify({tr("Select a field or a header of a message first.")});
    auto fields = m_view->fieldColumns();
    if (!fields.removeOne(path))
        fields.append(path);
    if (fields.size() > MessageView::kFieldColumnsMax)
        return context().notify(
            {tr("The list has room for %1 fields. Remove one under Columns first.").arg(MessageView::kFieldColumnsMax),
             theme::Tone::Warn});
    context().setState(m_place, kFieldsKey + m_place.name, QVariantList(fields.begin(), fields.end()));
    setFieldColumns(fields);
    if (shownSort().column == path.join(u'.'))
        sortBy(MessageView::TimeColumn);
}

void MessagesPage::offerSchemaFile(const QString& path) {
    if (m_place.name.isEmpty())
        return context().notify({tr("Open a topic first, then drop its schema file."), theme::Tone::Warn});
    auto* dialog =
        new widgets::Dialog(tr("Use a schema file"),
                            tr("Samsa will decode the topic's messages with %1 instead of asking a schema registry.")
                                .arg(QFileInfo(path).fileName()),
                            this);
    auto* topic = new widgets::ChoiceBox(dialog);
    topic->setAccessibleName(tr("Topic"));
    const auto known = m_session->topics();
    topic->setChoices(known ? known->names(true) : QStringList{m_place.name});
    topic->setCurrentText(m_place.name);
    auto* part = new widgets::SegmentedChoice({tr("Values"), tr("Keys")}, dialog);
    part->setAccessibleName(tr("Use for"));
    auto* form = widgets::formLayout();
    dialog->body()->addLayout(form);
    form->addRow(tr("Topic"), topic);
    form->addRow(tr("Use for"), part);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(tr("Use schema"), theme::ButtonKind::Primary, [this, dialog, topic, part, path] {
        const QString name = topic->currentText();
        const bool ofKey = part->current() == 1;
        dialog->dismiss();
        // The choice is stored first, because the topic may open in another tab.
        TopicDecoding decoding;
        openAsStored(decoding, name, context(), *m_session);
        storeChoicesOf(&decoding, context(), *m_session);
        decoding.choose(ofKey, {.schemaFile = path, .program = decoding.choice(ofKey).program});
        openDecoding();
        if (name != m_place.name)
            context().go({m_place.cluster, m_place.kind, name, {}});
    });
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->open();
}

} // namespace ui::messages
