#include "ui/messages/fetching_inspector.h"

#include "models/base/future_then.h"
#include "models/deadletters/letter_reader.h"
#include "models/masking/cluster_masks.h"
#include "models/replay/message_fetch.h"
#include "ui/messages/compare_dialog.h"
#include "ui/messages/field_tree.h"
#include "ui/messages/stored_decoding.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/state_view.h"

#include <QTimer>
#include <QTreeWidget>

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::client::Record;
using models::messages::TopicDecoding;

namespace {
constexpr int kFetchPauseMs = 50, kFetchPatienceMs = 300;
}

FetchingInspector::FetchingInspector(shell::PageContext& context, const models::session::ClusterSession* session,
                                     models::masking::ClusterMasks* masks, QWidget* parent, Subject subject)
    : Inspector(parent)
    , m_context(context)
    , m_session(session)
    , m_masks(masks)
    , m_subject(subject)
    , m_reading(new TopicDecoding(this))
    , m_pause(new QTimer(this))
    , m_patience(new QTimer(this))
    , m_retry(widgets::localAction(this, tr("Try again"), [this] { reload(); })) {
    m_pause->setSingleShot(true);
    m_pause->callOnTimeout(this, &FetchingInspector::fetch);
    m_patience->setSingleShot(true);
    m_patience->callOnTimeout(this, &FetchingInspector::showWaiting);
    setNamesTopic(subject == Subject::Message);
    serveFields(context, session->key());
    offerSearches();
    connect(this, &Inspector::decoded, this, &FetchingInspector::selectSought);
    if (subject == Subject::Message)
        addTools();
    // What is masked depends on the decoders, so a message is read again after any choice.
    storeChoicesOf(m_reading, context, *session);
    connect(m_reading, &TopicDecoding::chosen, this, &FetchingInspector::reload);
    connect(m_reading, &TopicDecoding::registryNamed, this, &FetchingInspector::reload);
    if (masks != nullptr)
        connect(masks, &models::masking::ClusterMasks::changed, this, [this] {
            if (isVisible())
                closeComparisons(this);
            reload();
        });
}

void FetchingInspector::addTools() {
    const auto add = [this](const QString& text, theme::ButtonKind kind, std::function<void()> run) {
        addTool(widgets::localAction(this, text, std::move(run)), {}, kind);
    };
    add(tr("Open in Messages"), theme::ButtonKind::Quiet, [this] { m_context.goInNewTab(placeIn(u"messages"_s)); });
    add(tr("Copy link"), theme::ButtonKind::Quiet,
        [this] { m_context.copy(placeIn(u"messages"_s).toText(), tr("a link to this message")); });
    add(tr("Edit as a draft"), theme::ButtonKind::Normal, [this] { m_context.goInNewTab(placeIn(u"send"_s)); });
}

shell::Location FetchingInspector::placeIn(const QString& kind) const {
    shell::Location place{m_session->key(), kind, m_reading->topic(), {}};
    if (const Record* shown = record())
        place.view = {{u"partition"_s, QString::number(shown->partition)},
                      {u"offset"_s, QString::number(shown->offset)}};
    return place;
}

/// A search compares originals, so the substitute on screen would find nothing, or other messages.
bool FetchingInspector::refusesMasked(const QStringList& place) const {
    const bool isMasked = record() != nullptr && MaskedFields::hides(*record(), place);
    if (isMasked)
        m_context.notify({tr("This field is masked. Open the message in Messages, and show the originals there."),
                          theme::Tone::Warn});
    return isMasked;
}

void FetchingInspector::offerSearches() {
    connect(fields(), &FieldTree::findRequested, this, [this](const QStringList& place) {
        if (!refusesMasked(place))
            withConditionFor(place, m_context, [this](const QString& condition) {
                m_context.goInNewTab({m_session->key(), u"messages"_s, m_reading->topic(), {{u"where"_s, condition}}});
            });
    });
    connect(fields(), &FieldTree::followRequested, this, [this](const QStringList& place) {
        if (!refusesMasked(place))
            trace(place, m_context, m_session->key());
    });
}

void FetchingInspector::selectSought() {
    const auto* tree = findChild<QTreeWidget*>();
    if (m_sought.isEmpty() || tree->currentItem() != nullptr)
        return;
    for (const auto match : {Qt::MatchFixedString, Qt::MatchContains})
        for (auto* item : tree->findItems(m_sought, match | Qt::MatchCaseSensitive | Qt::MatchRecursive, 1))
            if (FieldTree::canFind(item))
                return fields()->reveal(item);
}

void FetchingInspector::showMessage(const QString& topic, int partition, qint64 offset) {
    if (topic == m_topic && partition == m_partition && offset == m_offset)
        return;
    const bool keepsPrevious = topic == m_topic && record() != nullptr;
    m_topic = topic;
    m_partition = partition;
    m_offset = offset;
    if (!keepsPrevious)
        return reload();
    ++m_request;
    m_pause->start(kFetchPauseMs);
    if (!m_patience->isActive())
        m_patience->start(kFetchPatienceMs);
}

void FetchingInspector::clear() {
    m_topic.clear();
    ++m_request;
    m_pause->stop();
    m_patience->stop();
    show(nullptr);
    emit failureShown({});
}

void FetchingInspector::showWaiting() {
    m_patience->stop();
    showState()->showLoading(tr("Reading the message"));
    emit failureShown({});
}

void FetchingInspector::showFailure(const QString& reason) {
    m_patience->stop();
    showState()->showFailed(tr("The message could not be read"), reason, {}, m_retry);
    emit failureShown({});
}

void FetchingInspector::reload() {
    if (m_topic.isEmpty())
        return;
    ++m_request;
    showWaiting();
    m_pause->start(kFetchPauseMs);
}

void FetchingInspector::fetch() {
    if (m_masks != nullptr && !m_masks->isLoaded()) // Their arrival starts it again.
        return;
    const auto before = m_reading->decoder(false);
    openAsStored(*m_reading, m_topic, m_context, *m_session);
    if (m_reading->decoder(false) != before) // The previous message was masked for other decoders.
        showWaiting();
    models::task::then(models::replay::fetchMessage(m_session->config().client, m_topic, m_partition, m_offset), this,
                       [this, request = m_request](const models::Result<Record>& stored) {
                           if (request != m_request)
                               return;
                           if (stored)
                               mask(*stored);
                           else
                               showFailure(shell::whatFailed(stored.error()));
                       });
}

void FetchingInspector::mask(const Record& stored) {
    const models::deadletters::LetterSource source{m_topic,
                                                   m_masks != nullptr ? m_masks->current() : models::masking::Masks(),
                                                   m_reading->decoder(true), m_reading->decoder(false)};
    models::task::run(
        this,
        [source, stored, subject = m_subject]() -> std::optional<Masked> {
            const auto own = source.masks.rulesFor(source.topic);
            if (subject == Subject::Message) {
                models::masking::Masker masker(source.masks, source.topic, source.keyDecoder, source.valueDecoder);
                const auto failure = models::deadletters::deadLetterOf(stored.headers);
                return Masked{
                    masker.maskOrWithhold(stored), {failure ? source.masks.rulesFor(failure->topic) + own : own}, {}};
            }
            const auto letter = models::deadletters::LetterReader(source).read(stored);
            if (!letter)
                return std::nullopt;
            return Masked{letter->record, {source.masks.rulesFor(letter->failure.topic) + own}, letter->failure};
        },
        [this, request = m_request](const std::optional<Masked>& masked) {
            if (request != m_request)
                return;
            if (!masked)
                return showFailure(tr("The message at this offset is not a dead letter, or masking withholds it."));
            m_patience->stop();
            setSource(m_reading, masked->fields);
            show(&masked->record);
            emit failureShown(masked->failure);
        },
        models::task::Lane::Blocking);
}

} // namespace ui::messages
