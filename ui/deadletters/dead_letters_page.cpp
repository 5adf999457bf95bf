#include "ui/deadletters/dead_letters_page.h"

#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/base/task.h"
#include "models/deadletters/dead_letter_topics.h"
#include "models/masking/cluster_masks.h"
#include "models/masking/mask_column.h"
#include "models/session/cluster_session.h"
#include "ui/deadletters/letter_details.h"
#include "ui/messages/cell_text.h"
#include "ui/messages/fetching_inspector.h"
#include "ui/messages/stored_decoding.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_delegate.h"
#include "ui/widgets/table_view.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QSet>
#include <QSplitter>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using models::deadletters::Depth;
using models::deadletters::Letter;
using models::deadletters::Letters;
using models::replay::SentBack;
using models::session::SessionState;
namespace format = models::format;

namespace {

struct Found {
    Letters letters;
    QList<SentBack> sent;
};

models::Result<QList<SentBack>> sentOf(const std::shared_ptr<models::store::Database>& database,
                                       const models::client::ClientConfig& config, const QString& topic) {
    if (!database)
        return QList<SentBack>();
    models::replay::ReplayStore store(database);
    return models::replay::sentBackFrom(store, config, topic);
}

QString registryUrlOf(const models::session::ClusterSession& session) {
    return session.config().client.properties.value(u"schema.registry.url"_s);
}

} // namespace

DeadLettersPage::DeadLettersPage(shell::PageContext& context, models::session::ClusterSession* session,
                                 DeadLettersTools tools, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_tools(std::move(tools))
    , m_groups(new GroupTable(this))
    , m_rows(new LetterTable(this)) {
    makeActions();
    auto* content = new QWidget(this);
    auto* split = new QSplitter(Qt::Vertical, content);
    widgets::pageLayout(content)->addWidget(split, 1);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);
    auto* groups = new widgets::Card(split);
    m_groupView = new widgets::TableView(groups);
    m_groupView->setSource(m_groups);
    m_groupView->setAccessibleName(tr("What went wrong"));
    m_groupView->sortByColumn(GroupTable::CountColumn, Qt::DescendingOrder);
    m_groupView->setInitialWidths({{QStringLiteral("exception"), 280},
                                   {QStringLiteral("topic"), 160},
                                   {QStringLiteral("consumer"), 150},
                                   {QStringLiteral("count"), 90},
                                   {QStringLiteral("sent"), 100},
                                   {QStringLiteral("first"), 190},
                                   {QStringLiteral("last"), 190}},
                                  QStringLiteral("exception"));
    groups->fill(m_groupView);
    split->addWidget(groups);

    auto* below = new QSplitter(Qt::Horizontal, split);
    below->setChildrenCollapsible(false);
    below->setHandleWidth(theme::kCardGap);
    makeLetterList(below);
    fitColumns(false);
    makeDetails(below);
    below->setSizes({680, 420});
    below->setStretchFactor(0, 3);
    below->setStretchFactor(1, 2);
    split->addWidget(below);
    split->setStretchFactor(0, 1);
    split->setStretchFactor(1, 3);
    split->setSizes({170, 560});
    m_stack = new widgets::StateStack(content, this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);

    const auto keep = [this](widgets::TableView* view, const QString& name) {
        connect(view, &widgets::TableView::stateChanged, this, [this, view, name] {
            this->context().setState({m_place.cluster, m_place.kind, {}, {}}, name,
                                     QJsonDocument(view->saveState()).toJson(QJsonDocument::Compact));
        });
    };
    keep(m_groupView, QStringLiteral("groups"));
    keep(m_letterView, QStringLiteral("letters"));
    connect(m_groupView->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] { fillLetters(); });
    connect(m_letterView->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (!m_letterView->selectedKeys().isEmpty())
            m_wantedLetter.clear();
        showDetails();
        refresh();
        emit locationChanged();
    });
    connect(m_rows, &LetterTable::rowsUpdated, this, [this] { // long lists come a moment later
        showDetails();
        refresh();
    });
    connect(m_letterView, &widgets::TableView::rowActivated, this, [this] { m_open->trigger(); });
    connect(session, &models::session::ClusterSession::stateChanged, this, [this] {
        if (m_session->state() == SessionState::Connected)
            catchUp();
        refresh();
    });
    connect(session, &models::session::ClusterSession::topicsChanged, this, [this] {
        const qsizetype before = std::exchange(m_leaderless, leaderlessCount());
        if (m_topic != topicToList()) {
            catchUp();
        } else if (m_leaderless < before && !m_letters.unread.isEmpty()) {
            m_read.clear();
            catchUp();
        } else if (isVisible() && !m_reading && !m_read.isEmpty() && m_registryUrl != registryUrlOf(*m_session)) {
            forget(); // A local cluster's registry starts after its brokers.
            read();
        } else if (isVisible() && !m_stack->showsContent() && !m_reading) {
            refresh();
        }
    });
    if (m_tools.masks != nullptr)
        connect(m_tools.masks, &models::masking::ClusterMasks::changed, this, [this] {
            if (m_tools.masks->current() == m_source.masks && !m_source.topic.isEmpty())
                return;
            forget();
            if (isVisible())
                read();
        });
    showDetails();
    refresh();
}

void DeadLettersPage::makeLetterList(QWidget* parent) {
    auto* card = new widgets::Card(parent);
    auto* content = new QWidget(card);
    auto* filter = new widgets::SearchField(tr("Filter by key, value or error"), content);
    m_filter = filter;
    m_letterView = new widgets::TableView(content);
    m_letterView->setSource(m_rows);
    m_letterView->setAccessibleName(tr("Failed messages"));
    m_letterView->setInitialWidths({{u"partition"_s, 84},
                                    {u"offset"_s, 76},
                                    {u"time"_s, 120},
                                    {u"key"_s, 100},
                                    {u"value"_s, 200},
                                    {u"sent"_s, 120}},
                                   u"said"_s);
    m_letterView->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() != LetterTable::MessageColumn)
            look.face = theme::Face::Mono;
        if (index.column() == LetterTable::SentColumn)
            look.ink = theme::Ink::Good;
        else if (index.data(models::StateRole).toString() == u"sent" || index.column() < LetterTable::KeyColumn)
            look.ink = theme::Ink::Secondary;
        return look;
    });
    m_letterView->setRowMenu([this](QMenu* menu, const QString&) {
        for (auto* action : {m_edit, m_send, m_open, m_copy})
            menu->addAction(action);
    });
    auto* top = new QHBoxLayout;
    top->setContentsMargins(theme::kGap, theme::kGap, theme::kGap, 0);
    top->setSpacing(theme::kGap);
    top->addWidget(filter, 1);
    top->addWidget(new widgets::Button(m_send, theme::ButtonKind::Primary, content));
    setTabOrder(filter, m_letterView);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(top);
    column->addWidget(m_letterView, 1);
    card->fill(content);
    // The filter applies without the usual delay, because Send again takes the letters that are listed.
    connect(filter, &QLineEdit::textChanged, this, [this] { fillLetters(); });
    connect(filter, &widgets::SearchField::leftDown, m_letterView, qOverload<>(&QWidget::setFocus));
}

void DeadLettersPage::makeDetails(QWidget* parent) {
    auto* side = new QWidget(parent);
    m_details = new LetterDetails(m_copy, side);
    m_inspector = new messages::FetchingInspector(context(), m_session, m_tools.masks, side,
                                                  messages::FetchingInspector::Subject::DeadLetter);
    m_inspector->addTool(m_open, {}, theme::ButtonKind::Quiet);
    m_inspector->addTool(m_edit, {}, theme::ButtonKind::Normal);
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins({});
    column->setSpacing(theme::kCardGap);
    column->addWidget(m_details);
    column->addWidget(m_inspector, 1);
    connect(m_details, &LetterDetails::partChosen, this, &DeadLettersPage::arrangeDetails);
    connect(m_inspector, &messages::FetchingInspector::failureShown, this,
            [this](const std::optional<models::deadletters::DeadLetter>& failure) {
                m_showsFailure = failure.has_value();
                m_details->showLetter(failure.value_or(models::deadletters::DeadLetter()));
                m_copy->setRefusal(!failure                           ? tr("Select a single message first")
                                   : m_details->traceText().isEmpty() ? tr("There is no stack trace")
                                                                      : QString());
                arrangeDetails();
            });
}

/// Without a letter, the inspector says why there is none.
void DeadLettersPage::arrangeDetails() {
    m_details->setVisible(m_showsFailure);
    m_inspector->setVisible(!m_showsFailure || !m_details->showsTrace());
}

/// In a narrow window, a column of marks that is still empty goes first. The errors are shown whole or not at all,
/// because the inspector has the error of the selected letter.
void DeadLettersPage::fitColumns(bool anyWasSent) {
    const QStringList unused = anyWasSent ? QStringList() : QStringList(u"sent"_s);
    m_groupView->setNarrow({{u"exception"_s, 180}, {u"topic"_s, 110}, {u"first"_s, 190}, {u"last"_s, 190}},
                           unused + QStringList{u"first"_s, u"last"_s});
    // The oldest time is the longest, because it may need its day. A time that is cut says nothing.
    qint64 oldestMs = QDateTime::currentMSecsSinceEpoch();
    for (const auto& group : std::as_const(m_letters.groups))
        oldestMs = std::min(oldestMs, group.firstMs);
    const theme::Theme& theme = theme::of(this);
    const auto widthOf = [&theme](const QString& text, theme::Face face) {
        return static_cast<int>((theme::textWidth(theme.font(face), text) + 3 * widgets::TableDelegate::kCellPad) /
                                std::max(1.0, theme.textScale));
    };
    const int time = widthOf(messages::timeText(oldestMs), theme::Face::Mono);
    constexpr int kErrorWidthMax = 340;
    const auto longest =
        std::ranges::max_element(m_letters.letters, {}, [](const Letter& each) { return each.message.size(); });
    const int error =
        longest == m_letters.letters.end() ? 0 : widthOf(longest->message.left(kErrorWidthMax), theme::Face::Text);
    m_letterView->setNarrow({{u"partition"_s, 80},
                             {u"offset"_s, 70},
                             {u"time"_s, time},
                             {u"key"_s, 80},
                             {u"value"_s, 180},
                             {u"said"_s, std::min(error, kErrorWidthMax)},
                             {u"sent"_s, time}},
                            unused + QStringList{models::masking::kMaskColumn, u"fromPartition"_s, u"fromOffset"_s,
                                                 u"partition"_s, u"offset"_s, u"time"_s, u"said"_s});
}

qsizetype DeadLettersPage::leaderlessCount() const {
    const auto topics = m_session->topics();
    const auto* topic = topics ? topics->find(m_topic) : nullptr;
    return topic == nullptr
               ? 0
               : std::ranges::count_if(topic->partitions, [](const auto& each) { return each.leader < 0; });
}

DeadLettersPage::~DeadLettersPage() {
    if (m_job)
        m_job->cancel();
}

void DeadLettersPage::open(const shell::Location& place) {
    const bool other = place.name != m_place.name;
    if (m_place.isEmpty())
        for (const auto& [view, name] : {std::pair{m_groupView, u"groups"_s}, std::pair{m_letterView, u"letters"_s}})
            view->restoreState(
                QJsonDocument::fromJson(context().state({place.cluster, place.kind, {}, {}}, name).toByteArray())
                    .object());
    m_place = place;
    {
        const QSignalBlocker halfOpened(this);
        if (other) {
            m_readsAll = false;
            forget();
        }
        if (other || place.view.contains(u"selected"_s))
            m_filter->clear();
        m_wantedLetter = place.view.value(u"selected"_s);
        m_wantedTopic = place.view.value(u"in"_s, place.name);
        if (!m_wantedLetter.isEmpty())
            m_readsAll = m_wantedTopic == place.name;
        catchUp();
    }
    emit headerChanged();
}

shell::Location DeadLettersPage::location() const {
    auto place = m_place;
    place.view.remove(u"selected"_s);
    if (const auto* letter = current(); letter != nullptr || !m_wantedLetter.isEmpty())
        place.view.insert(u"selected"_s, m_wantedLetter.isEmpty() ? LetterTable::keyOf(*letter) : m_wantedLetter);
    place.view.remove(u"in"_s);
    if (const QString& topic = m_wantedLetter.isEmpty() ? m_topic : m_wantedTopic;
        place.view.contains(u"selected"_s) && topic != place.name)
        place.view.insert(u"in"_s, topic);
    return place;
}

void DeadLettersPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    catchUp();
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
    if (!isVisible() || m_reading || m_place.name.isEmpty())
        refresh();
    else if (m_read != m_topic || m_error)
        read();
    else
        readMarks(); // Another tab may have sent some again.
}

void DeadLettersPage::forget() {
    if (m_job)
        m_job->cancel();
    ++m_run;
    m_reading = false;
    m_read.clear();
    m_error.reset();
    m_source = {};
    m_letterView->selectionModel()->clear();
    m_groupView->selectionModel()->clear();
    setLetters({}, {});
    showDetails();
}

/// The payload is decoded as the Messages sub-tab was told to decode this topic.
models::deadletters::LetterSource DeadLettersPage::sourceNow() const {
    models::messages::TopicDecoding decoding;
    messages::openAsStored(decoding, m_topic, context(), *m_session);
    return {m_topic, m_tools.masks != nullptr ? m_tools.masks->current() : models::masking::Masks(),
            decoding.decoder(true), decoding.decoder(false)};
}

bool DeadLettersPage::waitsForMasks() const {
    return m_tools.masks != nullptr && !m_tools.masks->isLoaded();
}

void DeadLettersPage::read() {
    if (m_job)
        m_job->cancel();
    m_error.reset();
    const quint64 number = ++m_run;
    m_reading = m_tools.jobs != nullptr && !m_place.name.isEmpty() && m_session->state() == SessionState::Connected &&
                !waitsForMasks();
    if (!m_reading) {
        refresh();
        return;
    }
    const QString topic = m_topic;
    m_source = sourceNow();
    m_leaderless = leaderlessCount();
    m_registryUrl = registryUrlOf(*m_session);
    // Every topic has this sub-tab, so a click on it must not read a large ordinary topic from its start.
    const auto depth = m_readsAll || models::deadletters::isNamedForFailures(topic) ? Depth::Whole : Depth::NewestFirst;
    m_stack->state()->showLoading(tr("Reading %1").arg(topic));
    const QPointer<DeadLettersPage> self(this);
    m_job = m_tools.jobs->start<Found>(
        tr("Read the dead letters in %1").arg(topic),
        [self, number, topic, depth, source = m_source, config = m_session->config().client,
         database = m_tools.database](models::JobControl& control) -> models::Result<Found> {
            const auto sent = TRY(sentOf(database, config, topic));
            const auto tell = [self, number, sent](const Letters& letters) {
                QMetaObject::invokeMethod(
                    QCoreApplication::instance(),
                    [self, number, letters, sent] {
                        if (self && self->m_run == number && self->m_reading)
                            self->setLetters(letters, sent);
                    },
                    Qt::QueuedConnection);
            };
            auto letters = TRY(models::deadletters::readLetters(config, source, depth, control, tell));
            return Found{std::move(letters), sent};
        },
        this,
        [this, topic, number](const models::Result<Found>& found) {
            if (number != m_run)
                return;
            m_reading = false;
            m_read = topic;
            if (found)
                setLetters(found->letters, found->sent);
            else
                m_error = found.error();
            refresh();
        });
    refresh();
}

void DeadLettersPage::readMarks() {
    models::task::run(
        this,
        [database = m_tools.database, config = m_session->config().client, topic = m_topic] {
            return sentOf(database, config, topic);
        },
        [this, number = m_run](const models::Result<QList<SentBack>>& sent) {
            if (number == m_run && sent) // After a failure, the marks that are known stay.
                setLetters(Letters(m_letters), *sent);
        });
}

void DeadLettersPage::setLetters(const Letters& letters, const QList<SentBack>& sent) {
    m_letters = letters;
    m_marks = SentMarks(sent);
    QList<GroupRow> rows;
    for (int i = 0; i < letters.groups.size(); ++i)
        rows.append({i, letters.groups[i], 0});
    for (const auto& letter : letters.letters)
        rows[letter.group].sent += m_marks.whenMs(letter) >= 0 ? 1 : 0;
    m_groups->setRows(rows);
    // Exported and copied rows take this column along, so that an import recognizes masked values.
    const bool isMasked =
        std::ranges::any_of(letters.letters, [](const Letter& each) { return !each.maskedFields.isEmpty(); });
    m_letterView->setColumnHidden(LetterTable::MaskColumn, !isMasked);
    QStringList noMatch{tr("No dead letter matches.")};
    if (isMasked)
        noMatch.append(tr("The filter cannot see the original values of masked fields."));
    if (letters.cutValues > 0)
        noMatch.append(tr("Only the start of long values is searched."));
    m_letterView->setEmptyText(noMatch.join(u' '));
    fitColumns(std::ranges::any_of(rows, [](const GroupRow& row) { return row.sent > 0; }));
    const auto wanted = m_wantedLetter.isEmpty() || m_wantedTopic != m_topic
                            ? letters.letters.end()
                            : std::ranges::find(letters.letters, m_wantedLetter,
                                                [](const Letter& letter) { return LetterTable::keyOf(letter); });
    const QString wantedKey = m_wantedLetter;
    if (wanted != letters.letters.end())
        m_groupView->selectKey(QString::number(wanted->group));
    else if (!rows.isEmpty() && m_groupView->selectedKeys().isEmpty())
        m_groupView->selectKey(m_groupView->model()->index(0, 0).data(models::KeyRole).toString());
    fillLetters();
    if (wanted != letters.letters.end()) {
        m_wantedLetter.clear();
        m_letterView->selectKey(wantedKey);
    }
    refresh();
}

void DeadLettersPage::fillLetters() {
    const QStringList groups = m_groupView->selectedKeys();
    QSet<int> wanted;
    for (const auto& key : groups)
        wanted.insert(key.toInt());
    // A filter looks through all failures, because the user may not know how a message failed.
    const QString filter = m_filter->text().trimmed();
    QList<LetterRow> rows;
    for (const auto& letter : m_letters.letters)
        if (filter.isEmpty() ? wanted.contains(letter.group)
                             : letter.key.contains(filter, Qt::CaseInsensitive) ||
                                   letter.message.contains(filter, Qt::CaseInsensitive) ||
                                   letter.value.contains(filter, Qt::CaseInsensitive))
            rows.append({letter, m_marks.whenMs(letter)});
    m_rows->setRows(rows);
}

const Letter* DeadLettersPage::current() const {
    const QStringList keys = m_letterView->selectedKeys();
    const int row = keys.size() == 1 ? m_rows->rowOfKey(keys.first()) : -1;
    return row < 0 ? nullptr : &m_rows->rowAt(row).letter;
}

QList<Letter> DeadLettersPage::chosen() const {
    const auto selected = m_letterView->selectedKeys();
    const QSet<QString> keys(selected.begin(), selected.end());
    QList<Letter> letters;
    for (const auto& row : m_rows->rows())
        if (keys.isEmpty() ? row.sentMs < 0 : keys.contains(LetterTable::keyOf(row.letter)))
            letters.append(row.letter);
    return letters;
}

void DeadLettersPage::showDetails() {
    if (const auto* letter = current())
        m_inspector->showMessage(m_topic, letter->partition, letter->offset);
    else
        m_inspector->clear();
}

void DeadLettersPage::refresh() {
    const auto count = chosen().size();
    const bool none = current() == nullptr;
    const QString select = tr("Select a single message first");
    m_send->setText(count > 0 ? tr("Send %1 again…").arg(format::count(count)) : tr("Send again…"));
    m_send->setRefusal(
        m_tools.selections == nullptr || m_rows->rowCount() == 0 ? tr("There are no messages to send again")
        : count == 0 ? tr("All of these have been sent again. Select any that you want to send once more.")
                     : QString());
    m_edit->setRefusal(none ? select : QString());
    m_open->setRefusal(none ? select : QString());
    const auto related = relatedTopics();
    m_related->setText(related.size() == 1 ? tr("Open %1").arg(related.first()) : tr("Open a dead-letter topic"));
    m_related->setRefusal(related.isEmpty() ? tr("No topic has a name that marks it as this topic's dead-letter topic")
                                            : QString());
    const bool listsOther = m_topic != m_place.name;
    m_readAll->setText(listsOther ? tr("Look in %1 itself").arg(m_place.name) : tr("Read the whole topic"));
    m_readAll->setRefusal(listsOther || (m_letters.sampled && !m_reading) ? QString()
                                                                          : tr("The whole topic has been read"));
    auto* state = m_stack->state();
    if (!m_letters.groups.isEmpty()) {
        m_stack->showContent();
    } else if (m_place.name.isEmpty()) {
        shell::showNoTopic(state, context().actions());
        m_stack->showState();
    } else if (m_error) {
        state->showFailed(tr("Could not read the dead letters"), shell::whatFailed(*m_error), shell::nextStep(*m_error),
                          m_again);
        m_stack->showState();
    } else if (m_session->state() != SessionState::Connected) {
        shell::showNoAnswerYet(state, context().actions(), *m_session, tr("Connecting to %1").arg(m_session->name()),
                               m_again);
        m_stack->showState();
    } else {
        if (m_read == m_topic && !m_reading && !m_read.isEmpty())
            showNoLetters(m_topic == m_place.name ? related : QStringList());
        else if (!m_reading)
            state->showLoading(tr("Reading %1").arg(m_topic));
        m_stack->showState();
    }
    emit headerChanged();
}

void DeadLettersPage::showNoLetters(const QStringList& related) {
    auto* state = m_stack->state();
    if (m_letters.withheld > 0) {
        state->showEmpty(tr("The dead letters are withheld"),
                         tr("They could not be masked, or the masking rules cover their error headers. %1")
                             .arg(m_source.masks.problem)
                             .trimmed(),
                         nullptr, u"masked"_s);
        return;
    }
    if (!m_letters.unread.isEmpty())
        return state->showEmpty(tr("No dead letters in what could be read"), banner().text, m_again, u"warning"_s);
    QString text =
        m_letters.sampled
            ? tr("None of its newest %1 messages has the error headers of a dead letter. Older ones were not read.")
                  .arg(format::count(m_letters.others))
            : tr("No message in %1 has the error headers of Spring, Quarkus, Kafka Connect, Kafka Streams or a share "
                 "group.")
                  .arg(m_topic);
    if (!related.isEmpty())
        text += u' ' + tr("Judging by the names, its failed messages go to %1.")
                           .arg(QLocale().createSeparatedList(related.mid(0, 6)));
    const QString title = !related.isEmpty()  ? tr("Look for the dead letters of %1 in another topic")
                          : m_letters.sampled ? tr("No recent dead letters in %1")
                                              : tr("No dead letters in %1");
    state->showEmpty(title.arg(m_topic), text,
                     !related.isEmpty()       ? m_related
                     : m_readAll->isEnabled() ? m_readAll
                                              : nullptr,
                     u"message"_s);
    if (!related.isEmpty() && m_letters.sampled)
        state->setOther(m_readAll);
}

shell::PageHeader DeadLettersPage::header() const {
    shell::PageHeader header;
    header.title = m_place.name;
    header.actions = header.quiet = m_topic != m_place.name ? QList{m_again, m_readAll} : QList{m_again};
    if (m_letters.withheld > 0)
        header.pills.append({tr("%1 withheld").arg(format::count(m_letters.withheld)), theme::Tone::Warn,
                             tr("These dead letters could not be masked, so they are not listed.")});
    if (m_letters.groups.isEmpty())
        return header;
    if (m_letters.count > 0)
        header.pills.append({tr("%1 dead letter(s)", nullptr, widgets::many(m_letters.count))
                                 .arg(models::qualified(format::count(m_letters.count), certainty()))});
    qint64 sent = 0;
    for (int i = 0; i < m_groups->rowCount(); ++i)
        sent += m_groups->rowAt(i).sent;
    if (sent > 0)
        header.pills.append({tr("%1 sent again").arg(format::count(sent)), theme::Tone::Good});
    return header;
}

models::Certainty DeadLettersPage::certainty() const {
    const auto& unread = m_letters.unread;
    if (unread.isEmpty())
        return {};
    const QString first =
        tr("partition %1 of %2 could not be read (%3)").arg(unread.firstKey()).arg(m_topic, unread.first());
    return models::Certainty::atLeast(
        unread.size() == 1 ? first : tr("%1, nor could %2 more").arg(first, format::count(unread.size() - 1)));
}

shell::Pill DeadLettersPage::banner() const {
    if (m_letters.unread.isEmpty())
        return {};
    return {tr("Dead letters may be missing, because %1.").arg(certainty().reason), theme::Tone::Warn};
}

QStringList DeadLettersPage::status() const {
    QStringList parts;
    if (m_topic != m_place.name)
        parts << tr("These are the dead letters in %1.").arg(m_topic);
    if (m_reading)
        parts << tr("reading…");
    if (m_letters.count > m_letters.letters.size())
        parts << tr("The first %1 are listed.").arg(format::count(m_letters.letters.size()));
    if (m_letters.cutValues > 0)
        parts << tr("Long values that are cut short in the list and for the filter: %1")
                     .arg(format::count(m_letters.cutValues));
    if (m_letters.others > 0 && m_letters.count > 0)
        parts
            << tr("%1 other message(s)", nullptr, widgets::many(m_letters.others)).arg(format::count(m_letters.others));
    return parts;
}

QWidget* DeadLettersPage::firstFocus() {
    return m_groupView;
}

} // namespace ui::deadletters
