#include "ui/compose/compose_page.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/changes/change_service.h"
#include "models/masking/cluster_masks.h"
#include "models/saved/place.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/compose/card_arrangement.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/draft_card.h"
#include "ui/compose/key_past_card.h"
#include "ui/compose/key_watch.h"
#include "ui/compose/last_sent_card.h"
#include "ui/compose/library.h"
#include "ui/compose/readers_card.h"
#include "ui/compose/route_view.h"
#include "ui/compose/sending.h"
#include "ui/masking/show_originals.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/state_view.h"

#include <QTimer>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::compose::DraftOrigin;
using models::session::ClusterSession;
using models::session::SessionState;

namespace {

bool isInternalTopic(const ClusterSession& session, const QString& name) {
    const auto* topic = session.topics() ? session.topics()->find(name) : nullptr;
    return (topic != nullptr && topic->internal) || models::isInternalTopic(name);
}

QMap<QString, QString> placeView(int partition, qint64 offset) {
    return {{u"partition"_s, QString::number(partition)}, {u"offset"_s, QString::number(offset)}};
}

QStringList writableTopics(const ClusterSession& session) {
    QStringList names = session.topics() ? session.topics()->names(false) : QStringList();
    names.removeIf([&session](const QString& name) { return isInternalTopic(session, name); });
    return names;
}

Purpose purposeOf(const QMap<QString, QString>& request) {
    if (request.contains(u"tombstone"_s))
        return Purpose::Delete;
    return request.value(u"timestamp"_s) == u"now" ? Purpose::Update : Purpose::Repair;
}

} // namespace

ComposePage::ComposePage(shell::PageContext& context, ComposeServices services, QWidget* parent)
    : Page(context, parent)
    , m_services(std::move(services))
    , m_flow(new changes::ChangeFlow(m_services.changes, context, this))
    , m_composer(new Composer(context, m_services.session, m_services.database, m_services.masks, this))
    , m_keyWatch(new KeyWatch(m_composer, m_services.changes, this))
    , m_library(new Library(context, m_services.database, m_services.session->key(), this)) {
    makeActions();
    m_stack = new widgets::StateStack(makeContent(), this);
    m_stack->state()->asCard();
    // The page rearranges itself to fit, so its wide arrangement must not keep the window from shrinking.
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    widgets::pageLayout(this)->addWidget(m_stack);

    connect(m_composer, &Composer::changed, this, [this] { refresh(); });
    connect(m_composer, &Composer::foundMaskedLetter, this, &ComposePage::openMessage);
    connect(m_library, &Library::loaded, this, [this] { meetRequest(); });
    const auto follow = [this] {
        if (isVisible())
            followCluster();
    };
    connect(m_services.session, &ClusterSession::topicsChanged, this, follow);
    connect(m_services.session, &ClusterSession::stateChanged, this, [this, follow] {
        follow();
        m_keyWatch->reload();
        if (isVisible())
            m_composer->resume();
    });
    if (m_services.masks != nullptr)
        connect(m_services.masks, &models::masking::ClusterMasks::changed, this, [this, follow] {
            m_keyWatch->reload();
            m_library->reload();
            follow();
        });
    connect(m_services.changes, &models::changes::ChangeService::applied, this,
            [this](const models::operations::Plan& plan) {
                m_schemasChanged = m_schemasChanged || (plan.change && plan.change->type().needs.registry);
            });
    context.onTick(this, [this] {
        m_composer->followRegistry();
        if (m_sending && !m_sending->isFinished)
            refreshActions();
    });
    refresh();
}

QWidget* ComposePage::makeContent() {
    auto* content = new CardArrangement(this);
    auto* noteRow = makeNoteRow(content);
    m_card =
        new DraftCard(m_composer, m_keyWatch,
                      {m_sendOne, m_sendAll, m_stop, m_leaveEmpty, m_fill, m_format, m_shuffle, m_startOver}, content);
    auto* route = new RouteView(m_composer, m_keyWatch, content);
    auto* keyPast = new KeyPastCard(m_composer, m_keyWatch, content);
    auto* lastSent = new LastSentCard(m_composer, m_library, content);
    auto* readers = new ReadersCard(m_composer, m_services.session, content);
    content->arrange({noteRow, m_card, route, keyPast, lastSent, readers});

    connect(m_card, &DraftCard::topicChosen, this, [this](const QString& topic) {
        if (!m_composer->draft().topic.isEmpty()) // Otherwise the request has been waiting for a topic.
            m_request.clear();
        showTopic(topic);
    });
    connect(m_card, &DraftCard::verdictClicked, this, [this] { showFirstProblem(); });
    connect(keyPast, &KeyPastCard::editRequested, this, &ComposePage::editLatest);
    connect(keyPast, &KeyPastCard::messageChosen, this, &ComposePage::showStored);
    connect(lastSent, &LastSentCard::messageChosen, this, &ComposePage::showStored);
    connect(lastSent, &LastSentCard::draftChosen, this, &ComposePage::openSent);
    connect(readers, &ReadersCard::groupChosen, this, [this](const QString& group) {
        context().goInNewTab({m_services.session->key(), u"groups"_s, group, {}});
    });
    return content;
}

QWidget* ComposePage::makeNoteRow(QWidget* parent) {
    m_noteRow = new QWidget(parent);
    m_note = new widgets::PlainLabel({}, m_noteRow, theme::Face::Small, theme::Ink::Secondary);
    m_note->setObjectName(u"note"_s);
    m_note->setWordWrap(true);
    m_retryButton = (new widgets::Button(m_reload, tr("Try again"), theme::ButtonKind::Normal, m_noteRow))->small();
    m_moveButton = (new widgets::Button(widgets::localAction(this, tr("Move it here"), [this] { moveDraftHere(); }),
                                        theme::ButtonKind::Normal, m_noteRow))
                       ->small();
    auto* row = new QHBoxLayout(m_noteRow);
    row->setContentsMargins(4, 0, 0, 0);
    row->addWidget(m_note, 1);
    row->addWidget(m_retryButton);
    row->addWidget(m_moveButton);
    return m_noteRow;
}

void ComposePage::open(const shell::Location& place) {
    m_request = place.view;
    // Messages for an internal topic are written only on request: by editing one of its own.
    const bool isMeant = !isInternalTopic(*m_services.session, place.name) || place.view.contains(u"offset"_s) ||
                         m_composer->draftFor(place.name);
    if (!place.name.isEmpty() && isMeant)
        showTopic(place.name);
    if (!m_library->isLoaded() || m_request.contains(u"history"_s))
        m_library->reload();
    followCluster();
}

void ComposePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_library->reload();
    m_keyWatch->setActive(true);
    followCluster();
    m_composer->resume();
}

void ComposePage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    m_keyWatch->setActive(false);
}

void ComposePage::showTopic(const QString& topic) {
    if (topic == m_composer->draft().topic)
        return;
    m_leftTopic = m_composer->draft().topic;
    m_composer->showTopic(topic);
    followCluster();
}

void ComposePage::followCluster() {
    const auto& session = *m_services.session;
    const QString name = m_composer->draft().topic;
    const auto* topic = session.topics() ? session.topics()->find(name) : nullptr;
    const int partitions = topic != nullptr ? static_cast<int>(topic->partitions.size()) : 0;
    m_card->setTopics(writableTopics(session));

    const QString identity = topic != nullptr ? topic->id + u'/' + QString::number(partitions) : QString();
    const QString before = std::exchange(m_topicId, name + u'/' + identity);
    m_wasTopicListed = topic != nullptr || (m_wasTopicListed && before.startsWith(name + u'/'));
    const bool wasReplaced = topic != nullptr && before != m_topicId && before.startsWith(name + u'/') &&
                             (m_composer->destination() || m_composer->loadError());
    if (std::exchange(m_schemasChanged, false) || wasReplaced) {
        m_composer->reload();
        m_keyWatch->reload();
    }
    meetRequest();
    refresh();
}

void ComposePage::meetRequest() {
    const QString topic = m_composer->draft().topic;
    const QString sent = u"history"_s;
    if (m_request.isEmpty() || (topic.isEmpty() && !m_request.contains(sent))) // A sent draft names its topic.
        return;
    bool hasPartition = false, hasOffset = false;
    const QString source = m_request.value(u"from"_s, topic);
    const DraftOrigin origin{source, m_request.value(u"partition"_s).toInt(&hasPartition),
                             m_request.value(u"offset"_s).toLongLong(&hasOffset), source != topic};
    const bool wantsMessage = hasPartition && hasOffset && origin.partition >= 0 && origin.offset >= 0;
    if (wantsMessage && (m_services.session->state() != SessionState::Connected ||
                         (m_services.masks != nullptr && !m_services.masks->isLoaded())))
        return;
    if (m_request.contains(sent) && !m_library->isLoaded())
        return;
    const auto request = std::exchange(m_request, {});
    if (wantsMessage) {
        const bool isOpen = m_composer->draft().origin == origin && m_composer->current().hasUnsentChanges();
        if (!isOpen && !movesToNewTab({m_services.session->key(), u"send"_s, topic, request}))
            openMessage(origin, purposeOf(request));
    } else if (request.contains(sent)) {
        openSent(request.value(sent).toLongLong());
    } else if (request.contains(u"subject"_s) &&
               !movesToNewTab({m_services.session->key(), u"send"_s, topic, request})) {
        openSubject(request.value(u"subject"_s), request.value(u"version"_s, u"-1"_s).toInt());
    }
    emit locationChanged();
}

bool ComposePage::movesToNewTab(const shell::Location& request) {
    const auto kept = m_composer->draftFor(request.name);
    if (!kept || !kept->hasUnsentChanges())
        return false;
    QTimer::singleShot(0, this,
                       [this, request] { context().goInNewTab(request); }); // The tab may be opening this page.
    return true;
}

void ComposePage::openMessage(const DraftOrigin& origin, Purpose purpose) {
    const QString topic = m_composer->draft().topic;
    if (purpose != Purpose::Update) // An update keeps the typed key until its message has been read.
        m_composer->startBlank(topic);
    if (!m_composer->isMasked(origin, topic))
        return m_composer->editMessage(origin, purpose);
    // The audit log is not translated.
    const QString what = u"partition %1, offset %2"_s.arg(origin.partition).arg(origin.offset);
    masking::askToShowOriginals(m_services.masks, origin.topic, what, this,
                                [this, origin, purpose, number = m_composer->draftNumber()] {
                                    if (number == m_composer->draftNumber())
                                        m_composer->editMessage(origin, purpose);
                                });
}

void ComposePage::editLatest(int partition, qint64 offset) {
    const auto& open = m_composer->current();
    const bool hasOnlyKey = open.isValueUntouched && open.draft.headers.isEmpty();
    auto view = placeView(partition, offset);
    view.insert(u"timestamp"_s, u"now"_s);
    if (!hasOnlyKey && movesToNewTab({m_services.session->key(), u"send"_s, open.draft.topic, view}))
        return;
    m_card->focusValue();
    openMessage({open.draft.topic, partition, offset}, Purpose::Update);
}

void ComposePage::showStored(const QString& topic, int partition, qint64 offset) {
    context().goInNewTab({m_services.session->key(), u"messages"_s, topic, placeView(partition, offset)});
}

void ComposePage::openSubject(const QString& subject, int version) {
    const bool ofKey = subject.endsWith(u"-key");
    m_composer->startBlank(m_composer->draft().topic);
    m_composer->chooseSchema(ofKey, {.subject = subject, .version = version > 0 ? version : -1});
    m_composer->editOpen([](OpenDraft& open) { open.settled = open.draft; });
}

shell::Location ComposePage::placeToSave() const {
    const auto& open = m_composer->current();
    shell::Location place = location();
    place.view = models::saved::contentOf(
        {.name = open.name, .messages = {models::saved::Message::of(open.draft, open.isSeedChosen)}});
    return place;
}

QString ComposePage::saveRefusal() const {
    return m_composer->current().holdsOriginals ? tr("This draft holds masked fields, so it cannot be saved.")
                                                : QString();
}

void ComposePage::noteSaved(const QString& name) {
    m_composer->editOpen([&name](OpenDraft& open) {
        open.name = name;
        open.settled = open.draft;
    });
}

void ComposePage::openSaved(const shell::Location& place) {
    auto message = models::saved::messageOf(place.view);
    if (!message.keepsSeed) // Otherwise each use would send the same IDs.
        message.draft.seed = models::compose::newSeed();
    auto open = OpenDraft::of(message.draft);
    open.name = place.view.value(u"name"_s);
    open.isSeedChosen = message.keepsSeed;
    m_leftTopic.clear();
    m_composer->replace(open);
    followCluster();
}

void ComposePage::openSent(qint64 id) {
    const auto saved = m_library->historyDraft(id);
    if (!saved)
        return context().notify(
            {tr("This draft cannot be opened, because it was deleted or was too large to keep."), theme::Tone::Warn});
    const auto& draft = saved->draft;
    if (movesToNewTab({m_services.session->key(), u"send"_s, draft.topic, {{u"history"_s, QString::number(id)}}}))
        return;
    const auto show = [this, saved](bool holdsOriginals) {
        OpenDraft open = *saved;
        open.holdsOriginals = holdsOriginals;
        m_leftTopic.clear();
        m_composer->replace(open);
        followCluster();
    };
    if (!m_composer->isMasked(draft))
        return show(false);
    // The audit log is not translated.
    const auto& origin = draft.origin;
    const QString what =
        origin ? u"partition %1, offset %2"_s.arg(origin->partition).arg(origin->offset) : u"a sent message"_s;
    masking::askToShowOriginals(m_services.masks, origin ? origin->topic : draft.topic, what, this,
                                [show] { show(true); });
}

bool ComposePage::isTopicMissing() const {
    const auto& topics = m_services.session->topics();
    // A topic that was just created can be loaded before the session lists it.
    const bool mayBeNew = !m_wasTopicListed && !m_composer->loadError();
    return topics && topics->find(m_composer->draft().topic) == nullptr && !mayBeNew &&
           m_services.session->state() == SessionState::Connected;
}

void ComposePage::refresh() {
    refreshState();
    refreshNote();
    refreshActions();
    const QString topic = m_composer->draft().topic;
    const QStringList now = QStringList{topic, tabTitle(), workInProgress()} + status();
    const QStringList before = std::exchange(m_lastHeader, now);
    if (before.value(0) != topic)
        emit locationChanged();
    if (before != now)
        emit headerChanged();
}

void ComposePage::refreshState() {
    const auto& session = *m_services.session;
    const bool hasTopic = !m_composer->draft().topic.isEmpty();
    if (hasTopic || (session.state() == SessionState::Connected && !writableTopics(session).isEmpty()))
        return m_stack->showContent();
    auto* state = m_stack->state();
    if (!session.topics() || session.state() != SessionState::Connected)
        shell::showNoAnswerYet(state, context().actions(), session, tr("Loading the topics of %1").arg(session.name()),
                               m_reload);
    else if (!shell::showHiddenByAcls(state, session))
        state->showEmpty(tr("No topics yet"), tr("Create a topic first."), m_topics, u"message"_s);
    m_stack->showState();
}

QString ComposePage::originText() const {
    const auto& origin = *m_composer->draft().origin;
    const QString text = origin.isDeadLetter ? tr("From %1, partition %2, offset %3, without its failure headers.")
                                             : tr("From %1, partition %2, offset %3.");
    return text.arg(origin.topic, QString::number(origin.partition), models::format::count(origin.offset));
}

void ComposePage::refreshNote() {
    const auto& session = *m_services.session;
    const auto& draft = m_composer->draft();
    const auto& original = m_composer->original();
    const auto destination = m_composer->destination();
    QStringList lines;
    auto ink = theme::Ink::Secondary;
    const auto warn = [&](const QString& line, theme::Ink level = theme::Ink::Warn) {
        lines.append(line);
        ink = ink == theme::Ink::Bad ? ink : level;
    };
    bool canRetry = false;
    if (session.state() != SessionState::Connected) {
        warn(session.state() == SessionState::Idle && session.config().local
                 ? tr("%1 is stopped. Your draft is kept.").arg(session.name())
                 : tr("%1 is not connected. Your draft is kept.").arg(session.name()));
    } else if (draft.topic.isEmpty()) {
        warn(tr("Choose the topic to send to."), theme::Ink::Primary);
    } else if (isTopicMissing()) {
        warn(tr("The topic %1 does not exist. Create it, or choose another.").arg(draft.topic), theme::Ink::Bad);
    } else if (const auto& error = m_composer->loadError()) {
        warn(shell::failureSentence(*error), theme::Ink::Bad);
        canRetry = true;
    } else if (m_composer->isSlow()) {
        warn(tr("The schema registry or the brokers are slow to answer. You can keep writing."));
    } else if (destination && destination->profile.registryError) {
        warn(tr("The schema registry could not be read, so the topic's schema is unknown: %1")
                 .arg(destination->profile.registryError->why));
        canRetry = true;
    } else if (destination) {
        canRetry = destination->value.error || destination->key.error;
        if (canRetry)
            warn(tr("The schema could not be loaded."));
    }

    if (draft.origin)
        lines.append(originText());
    else if (m_composer->isReadingOriginal())
        lines.append(tr("Reading the message\u2026"));
    if (original && !original->problem.isEmpty() && draft.origin)
        warn(tr("Your changes cannot be listed. %1").arg(original->problem));
    else if (original && !original->problem.isEmpty())
        warn(original->problem, theme::Ink::Bad);
    if (original && draft.origin && original->sentBackMs >= 0)
        warn(tr("It was sent again at %1. Sending it once more creates a duplicate.")
                 .arg(models::format::dateTime(original->sentBackMs)));
    if (original && draft.origin && !original->whyOnlyBytes.isEmpty() && draft.value.format != PartFormat::Edited)
        warn(tr("The value cannot be edited field by field. %1").arg(original->whyOnlyBytes));

    const auto left = m_composer->draftFor(m_leftTopic);
    const bool canMove = left && left->hasUnsentChanges() && m_composer->current().isBlank &&
                         m_leftTopic != draft.topic && !m_composer->isReadingOriginal();
    if (canMove)
        lines.append(tr("Your draft for %1 is kept in this tab.").arg(m_leftTopic));
    m_note->setText(lines.join(u'\n'));
    m_note->setInk(ink);
    m_retryButton->setVisible(canRetry);
    m_moveButton->setVisible(canMove);
    m_noteRow->setVisible(!lines.isEmpty());
}

shell::PageHeader ComposePage::header() const {
    shell::PageHeader header{tr("Send")};
    if (!m_composer->draft().topic.isEmpty())
        header.actions = header.quiet = m_more;
    return header;
}

QStringList ComposePage::status() const {
    const auto& open = m_composer->current();
    if (open.holdsOriginals)
        return {tr("This draft holds masked fields, so it is not saved when you quit.")};
    if (open.isBlank || open.draft.topic.isEmpty())
        return {};
    if (!m_composer->storesContent())
        return {tr("Drafts of a production or masked cluster are not saved when you quit.")};
    return m_composer->savedMs() > 0 ? QStringList{tr("Draft saved")} : QStringList();
}

shell::Location ComposePage::location() const {
    return {m_services.session->key(), u"send"_s, m_composer->draft().topic, m_request};
}

QWidget* ComposePage::firstFocus() {
    return m_stack->showsContent() ? m_card->firstField() : nullptr;
}

QString ComposePage::tabTitle() const {
    const auto& open = m_composer->current();
    if (!open.name.isEmpty() || open.draft.topic.isEmpty())
        return open.name;
    return tr("Send to %1").arg(open.draft.topic);
}

QString ComposePage::workInProgress() const {
    return m_composer->hasUnsentDraft() ? tr("draft") : QString();
}

} // namespace ui::compose
