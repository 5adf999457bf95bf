#include "ui/deadletters/dead_letters_page.h"

#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/deadletters/dead_letter_topics.h"
#include "ui/changes/reproduce.h"
#include "ui/deadletters/causes_card.h"
#include "ui/deadletters/letter_details.h"
#include "ui/deadletters/letter_feed.h"
#include "ui/deadletters/letter_list.h"
#include "ui/deadletters/resend_view.h"
#include "ui/messages/fetching_inspector.h"
#include "ui/messages/stored_decoding.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QJsonDocument>
#include <QMenu>
#include <QSplitter>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using models::deadletters::Depth;
using models::deadletters::Letter;
using models::session::ClusterSession;
using models::session::SessionState;
namespace format = models::format;

namespace {

constexpr int kPlanBesideWidthMin = 960;
constexpr QLatin1StringView kColumnsKey("outcomes");

QString registryUrlOf(const ClusterSession& session) {
    return session.config().client.properties.value(u"schema.registry.url"_s);
}

Ranges lettersToSend(const Listing& listing) {
    Ranges letters;
    for (const auto& row : listing.rows)
        if (row.needsSending())
            addLetter(letters, row.letter.partition, row.letter.offset);
    return models::replay::joined(letters);
}

} // namespace

DeadLettersPage::DeadLettersPage(shell::PageContext& context, ClusterSession* session, DeadLettersTools tools,
                                 QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_tools(std::move(tools))
    , m_flow(new changes::ChangeFlow(m_tools.changes, context, this))
    , m_feed(new LetterFeed(session, m_tools.jobs, m_tools.database, this))
    , m_resending(new Resending(context, {session, m_tools.changes, m_tools.masks}, m_tools.database, this)) {
    makeActions();
    makeCards();
    connect(m_feed, &LetterFeed::changed, this, &DeadLettersPage::takeListing);
    connect(m_causes, &CausesCard::selectionChanged, this,
            [this] { m_list->setListing(m_listing, m_causes->selectedGroups()); });
    connect(m_causes, &CausesCard::picked, this, [this] {
        if (m_resending->stage() != Resending::Stage::Ended)
            return;
        m_resending->close();
        m_causes->setFocus(); // Closing has moved the focus to the list.
    });
    connect(m_list, &LetterList::selectionChanged, this, [this] {
        if (!m_list->selectedKey().isEmpty())
            m_wantedLetter.clear();
        showDetails();
    });
    connect(m_list, &LetterList::ticksChanged, this, [this] {
        if (m_resending->stage() != Resending::Stage::Closed)
            m_resending->setLetters(m_list->ticked());
        updateActions();
    });
    connect(m_resending, &Resending::changed, this, &DeadLettersPage::followPlan);
    connect(m_resending, &Resending::ended, this, [this](const QString& topic, const Ranges& done) {
        if (topic != m_topic)
            return;
        m_list->setTicked(done, false);
        m_list->showAll();
    });
    followCluster();
    arrangeSide();
    showState();
}

void DeadLettersPage::makeCards() {
    auto* content = new QWidget(this);
    m_causes = new CausesCard(content);
    auto* below = new QSplitter(Qt::Horizontal, content);
    below->setChildrenCollapsible(false);
    below->setHandleWidth(theme::kCardGap);
    m_list = new LetterList(m_send, m_ticket, m_include, below);
    makeDetails(below);
    below->setSizes({6400, 3600}); // Only the proportion counts.
    auto* column = widgets::pageLayout(content);
    column->addWidget(m_causes);
    column->addWidget(below, 1);
    m_stack = new widgets::StateStack(content, this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);

    auto* table = m_list->table();
    table->setRowMenu([this, table](QMenu* menu, const QString&) {
        menu->addActions({m_edit, m_open, m_copy});
        menu->addAction(m_ticket->text(), this, [this, table] { copyForTicket(table->selectedKeys()); });
    });
    connect(table, &widgets::TableView::rowActivated, m_open, &QAction::trigger);
    connect(table, &widgets::TableView::stateChanged, this, [this, table] {
        context().setState({m_place.cluster, m_place.kind, {}, {}}, kColumnsKey,
                           QJsonDocument(table->saveState()).toJson(QJsonDocument::Compact));
    });
}

void DeadLettersPage::makeDetails(QWidget* parent) {
    m_side = new QWidget(parent);
    m_details = new LetterDetails(m_copy, m_side);
    m_details->addButton(m_reproduce->makeButton(m_details));
    m_inspector = new messages::FetchingInspector(context(), m_session, m_tools.masks, m_side,
                                                  messages::FetchingInspector::Subject::DeadLetter);
    m_inspector->addTool(m_open, {}, theme::ButtonKind::Quiet);
    m_inspector->addTool(m_edit, {}, theme::ButtonKind::Normal);
    m_inspector->clear();
    m_copy->setRefusal(tr("Select a single message first"));
    auto* column = new QVBoxLayout(m_side);
    column->setContentsMargins({});
    column->setSpacing(theme::kCardGap);
    column->addWidget(m_details);
    column->addWidget(m_inspector, 1);
    connect(m_details, &LetterDetails::partChosen, this, &DeadLettersPage::arrangeSide);
    connect(m_details, &LetterDetails::letterChosen, this, &DeadLettersPage::showLetter);
    connect(m_inspector, &messages::FetchingInspector::failureShown, this,
            [this](const std::optional<models::deadletters::DeadLetter>& failure) {
                m_failure = failure;
                offerReproduction();
                m_details->showLetter(failure.value_or(models::deadletters::DeadLetter()));
                m_copy->setRefusal(!failure                           ? tr("Select a single message first")
                                   : m_details->traceText().isEmpty() ? tr("There is no stack trace")
                                                                      : QString());
                arrangeSide();
            });
}

void DeadLettersPage::followCluster() {
    connect(m_session, &ClusterSession::groupsChanged, this, &DeadLettersPage::offerReproduction);
    connect(m_session, &ClusterSession::stateChanged, this, &DeadLettersPage::catchUp);
    connect(m_session, &ClusterSession::topicsChanged, this, [this] {
        // A local cluster's registry starts after its brokers.
        const bool hasNewRegistry = isVisible() && m_feed->hasRead() && m_registryUrl != registryUrlOf(*m_session);
        if (hasNewRegistry)
            forget();
        if (hasNewRegistry || m_topic != topicToList())
            catchUp();
        else if (isVisible() && !m_stack->showsContent() && !m_feed->isReading())
            showState();
    });
    // A replay may have finished, or failure headers may have been named, here or in another tab.
    connect(m_tools.changes, &models::changes::ChangeService::applied, m_feed, &LetterFeed::refresh);
    if (m_tools.masks != nullptr)
        connect(m_tools.masks, &models::masking::ClusterMasks::changed, this, [this] {
            if (m_tools.masks->current() == m_feed->source().masks && !m_feed->source().topic.isEmpty())
                return;
            forget();
            catchUp();
        });
}

void DeadLettersPage::open(const shell::Location& place) {
    const bool isOther = place.name != m_place.name;
    if (m_place.isEmpty())
        m_list->table()->restoreState(
            QJsonDocument::fromJson(context().state({place.cluster, place.kind, {}, {}}, kColumnsKey).toByteArray())
                .object());
    m_place = place;
    {
        const QSignalBlocker halfOpened(this);
        if (isOther) {
            m_readsAll = false;
            forget();
        }
        if (isOther || place.view.contains(u"selected"_s))
            m_list->clearFilter();
        m_wantedLetter = place.view.value(u"selected"_s);
        m_wantedTopic = place.view.value(u"in"_s, place.name);
        const QString selection = m_place.view.take(u"selection"_s);
        m_wantedSelection = m_tools.selections != nullptr ? m_tools.selections->find(selection) : std::nullopt;
        if (!m_wantedLetter.isEmpty() || m_wantedSelection)
            m_readsAll = m_wantedTopic == place.name;
        catchUp();
        takeListing();
    }
    emit headerChanged();
}

shell::Location DeadLettersPage::location() const {
    auto place = m_place;
    place.view.remove(u"selected"_s);
    place.view.remove(u"in"_s);
    const bool isWaiting = !m_wantedLetter.isEmpty();
    if (const QString& letter = isWaiting ? m_wantedLetter : m_inspectedLetter; !letter.isEmpty()) {
        place.view.insert(u"selected"_s, letter);
        if (const QString& topic = isWaiting ? m_wantedTopic : m_topic; topic != place.name)
            place.view.insert(u"in"_s, topic);
    }
    return place;
}

void DeadLettersPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    catchUp();
    fitPlanView();
}

void DeadLettersPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    fitPlanView();
    arrangeSide();
}

void DeadLettersPage::fitPlanView() {
    if (m_planView && isVisible() && isNarrow() == isAncestorOf(m_planView->frame()))
        showPlanView();
}

bool DeadLettersPage::isNarrow() const {
    return width() < theme::scaled(this, kPlanBesideWidthMin);
}

QString DeadLettersPage::topicToList() const {
    auto names = relatedTopics();
    names.removeIf([this](const QString& name) { return !models::isDeadLetterTopicOf(name, m_place.name); });
    const bool listsItself = m_readsAll || models::isNamedForDeadLetters(m_place.name) || names.size() != 1;
    return listsItself ? m_place.name : names.first();
}

void DeadLettersPage::catchUp() {
    if (const QString topic = topicToList(); std::exchange(m_topic, topic) != topic)
        forget();
    if (isVisible() && !m_feed->isReading() && !m_feed->hasRead())
        read();
    showState();
}

void DeadLettersPage::forget() {
    m_resending->close();
    m_list->table()->selectionModel()->clear();
    m_feed->clear();
}

/// The payload is decoded as the Messages sub-tab was told to decode this topic.
void DeadLettersPage::read() {
    const bool waitsForMasks = m_tools.masks != nullptr && !m_tools.masks->isLoaded();
    if (m_topic.isEmpty() || m_session->state() != SessionState::Connected || waitsForMasks)
        return;
    models::messages::TopicDecoding decoding;
    messages::openAsStored(decoding, m_topic, context(), *m_session);
    m_registryUrl = registryUrlOf(*m_session);
    // Every topic has this sub-tab, so a click on it must not read a large ordinary topic from its start.
    const bool readsWhole = m_readsAll || models::deadletters::isNamedForFailures(m_topic);
    m_feed->read({m_topic, m_tools.masks != nullptr ? m_tools.masks->current() : models::masking::Masks(),
                  decoding.decoder(true), decoding.decoder(false)},
                 readsWhole ? Depth::Whole : Depth::NewestFirst);
}

void DeadLettersPage::takeListing() {
    const ListingPtr before = std::exchange(m_listing, m_feed->listing());
    m_causes->setListing(*m_listing, m_feed->hasRead() && certainty().kind != models::Certainty::Kind::AtLeast);
    if (m_wantedTopic == m_topic && m_listing->messageOf(m_wantedLetter) >= 0)
        showLetter(std::exchange(m_wantedLetter, {}));
    showDetails();
    showState();
    if (before != m_listing) {
        untickSentSince(*before);
        m_resending->readOutcomes();
    }
    if (m_wantedSelection && m_feed->hasRead())
        planSelection(*std::exchange(m_wantedSelection, std::nullopt));
    if (!m_wantedRepair.isEmpty() && m_feed->hasRead())
        planWantedRepair();
}

/// An open plan follows the ticks, so it drops what a colleague has sent meanwhile.
void DeadLettersPage::untickSentSince(const Listing& before) {
    if (m_listing->rows.isEmpty() || m_resending->hasUnfinishedRun())
        return;
    if (const Ranges sent = models::replay::without(lettersToSend(before), lettersToSend(*m_listing)); !sent.isEmpty())
        m_list->setTicked(sent, false);
}

void DeadLettersPage::showLetter(const QString& place) {
    const qsizetype message = m_listing->messageOf(place);
    if (message < 0)
        return;
    m_chosenLetter = place;
    const LetterRow& row = m_listing->rows[message];
    if (m_list->selectedKey() != row.key) {
        m_causes->selectGroup(row.letter.group);
        m_list->table()->selectKey(row.key);
    }
    showDetails();
}

std::optional<Letter> DeadLettersPage::current() const {
    const qsizetype message = m_listing->messageOf(m_list->selectedKey());
    if (message < 0)
        return std::nullopt;
    const auto letters = m_listing->lettersOf(message);
    const auto chosen = std::ranges::find(letters, m_chosenLetter, placeOf);
    return chosen != letters.end() ? *chosen : m_listing->rows[message].letter;
}

void DeadLettersPage::showDetails() {
    const auto letter = current();
    const QString place = letter ? placeOf(*letter) : QString();
    m_details->showFailures(m_listing->lettersOf(m_listing->messageOf(place)), place);
    if (std::exchange(m_inspectedLetter, place) == place)
        return;
    if (letter)
        m_inspector->showMessage(m_topic, letter->partition, letter->offset);
    else
        m_inspector->clear();
    arrangeSide();
    updateActions();
    emit locationChanged();
}

/// Without a letter, the inspector says why there is none. A narrow window has no room for that.
void DeadLettersPage::arrangeSide() {
    const bool showsPlan = m_planView && isAncestorOf(m_planView->frame());
    m_details->setVisible(!showsPlan && m_failure);
    m_inspector->setVisible(!showsPlan && (!m_failure || !m_details->showsTrace()));
    m_side->setVisible(!isNarrow() || !m_inspectedLetter.isEmpty());
}

void DeadLettersPage::showState() {
    updateActions();
    auto* state = m_stack->state();
    const auto& error = m_feed->error();
    const bool hasLetters = !m_listing->causes.isEmpty();
    if (hasLetters)
        m_stack->showContent();
    else if (m_place.name.isEmpty())
        shell::showNoTopic(state, context().actions());
    else if (error)
        state->showFailed(tr("Could not read the dead letters"), shell::whatFailed(*error), shell::nextStep(*error),
                          m_again);
    else if (m_session->state() != SessionState::Connected)
        shell::showNoAnswerYet(state, context().actions(), *m_session, tr("Connecting to %1").arg(m_session->name()),
                               m_again);
    else if (m_feed->hasRead() && !m_feed->isReading())
        showNoLetters();
    else
        state->showLoading(tr("Reading %1").arg(m_topic));
    if (!hasLetters)
        m_stack->showState();
    emit headerChanged();
}

void DeadLettersPage::showNoLetters() {
    auto* state = m_stack->state();
    const auto& letters = m_listing->failures.read;
    if (letters.withheld > 0)
        return state->showEmpty(tr("The dead letters are withheld"),
                                tr("They could not be masked, or the masking rules cover their failure headers. %1")
                                    .arg(m_feed->source().masks.problem)
                                    .trimmed(),
                                nullptr, u"masked"_s);
    if (!letters.unread.isEmpty())
        return state->showEmpty(tr("No dead letters in the part that could be read"), banner().text, m_again,
                                u"warning"_s);
    const QStringList related = m_topic == m_place.name ? relatedTopics() : QStringList();
    if (!related.isEmpty()) {
        state->showEmpty(tr("Look for the dead letters of %1 in another topic").arg(m_topic),
                         tr("They probably go to %1.").arg(QLocale().createSeparatedList(related.mid(0, 6))), m_related,
                         u"message"_s);
    } else if (letters.others == 0) {
        state->showEmpty(tr("No dead letters in %1").arg(m_topic), tr("New ones will appear here."),
                         m_readAll->isEnabled() ? m_readAll : nullptr, u"message"_s);
    } else {
        const QString found = letters.sampled
                                  ? tr("None of its newest %1 messages has failure headers that Samsa knows.")
                                        .arg(format::count(letters.others))
                                  : tr("None of its messages has failure headers that Samsa knows.");
        state->showEmpty(
            (letters.sampled ? tr("No recent dead letters in %1") : tr("No dead letters in %1")).arg(m_topic),
            found + u' ' +
                tr("If your application writes its own, name them. Kafka Connect writes them only with "
                   "errors.deadletterqueue.context.headers.enable=true."),
            m_nameHeaders, u"message"_s);
    }
    if (letters.others > 0 && m_readAll->isEnabled())
        state->setOther(m_readAll);
}

shell::PageHeader DeadLettersPage::header() const {
    shell::PageHeader header;
    header.title = m_place.name;
    header.actions = {m_again, m_nameHeaders};
    if (m_topic != m_place.name)
        header.actions << m_readAll;
    header.quiet = header.actions;
    if (const qint64 withheld = m_listing->failures.read.withheld; withheld > 0)
        header.pills.append({tr("%1 withheld").arg(format::count(withheld)), theme::Tone::Warn,
                             tr("These dead letters could not be masked, so they are not listed.")});
    return header;
}

models::Certainty DeadLettersPage::certainty() const {
    return m_listing->causes.isEmpty() && m_feed->error() ? models::Certainty() : m_feed->certainty();
}

shell::Pill DeadLettersPage::banner() const {
    if (!m_listing->failures.read.unread.isEmpty())
        return {tr("Dead letters may be missing, because %1.").arg(certainty().reason), theme::Tone::Warn};
    if (m_listing->failures.counts.needSending() > 0 && !m_listing->failures.doubt.isEmpty())
        return {m_listing->failures.doubt, theme::Tone::Warn};
    return {};
}

QStringList DeadLettersPage::status() const {
    const auto& letters = m_listing->failures.read;
    QStringList parts;
    if (letters.count > 0)
        parts << (letters.count == 1 ? tr("%1 dead letter in %2") : tr("%1 dead letters in %2"))
                     .arg(format::count(letters.count), m_topic);
    if (letters.count > 0 && letters.others > 0)
        parts << (letters.others == 1 ? tr("%1 other message") : tr("%1 other messages"))
                     .arg(format::count(letters.others));
    if (m_feed->isReading())
        parts << tr("reading…");
    return parts;
}

QWidget* DeadLettersPage::firstFocus() {
    return m_causes;
}

} // namespace ui::deadletters
