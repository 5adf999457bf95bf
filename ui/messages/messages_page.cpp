#include "ui/messages/messages_page.h"

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/messages/message_window.h"
#include "models/messages/topic_decoding.h"
#include "models/messages/transaction_marks.h"
#include "models/session/cluster_session.h"
#include "models/session/first_topic.h"
#include "ui/messages/message_view.h"
#include "ui/messages/record_panes.h"
#include "ui/messages/search_panel.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"

#include <QComboBox>
#include <QDateTime>
#include <QJsonDocument>
#include <QLineEdit>
#include <QRegularExpression>
#include <QSplitter>
#include <QStackedWidget>

namespace ui::messages {

using models::messages::MessageWindow;
using models::messages::OpenAt;
using models::messages::Order;
using models::session::SessionState;
namespace format = models::format;

namespace {
const QString kCommittedKey = QStringLiteral("committed");
const QString kTopicKey = QStringLiteral("topic");
enum From { FromEnd, FromBeginning, FromHour, FromOffset, FromTime };

/// Whether a row is more than a second older than the one above it. Less than that is usual among several producers.
bool hasRowsOutOfOrder(const models::messages::MessageWindow& window) {
    for (int row = 1; row < window.rowCount(); ++row)
        if (const qint64 above = window.row(row - 1).timestampMs;
            above > 0 && window.row(row).timestampMs < above - 1000)
            return true;
    return false;
}

/// "42", or "3:42" for offset 42 of partition 3.
bool offsetOf(const QString& text, OpenAt& at) {
    static const QRegularExpression form(QStringLiteral("^\\s*(?:(\\d{1,9})\\s*:\\s*)?(\\d[\\d,]*)\\s*$"));
    const auto match = form.match(text);
    if (!match.hasMatch())
        return false;
    bool good = false;
    at.offset = match.captured(2).remove(u',').toLongLong(&good);
    if (!match.captured(1).isEmpty())
        at.partition = match.captured(1).toInt();
    return good;
}

} // namespace

MessagesPage::MessagesPage(shell::PageContext& context, models::session::ClusterSession* session, MessagesTools tools,
                           QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_tools(tools)
    , m_window(new MessageWindow(this))
    , m_decoding(new models::messages::TopicDecoding(this))
    , m_marks(new models::messages::TransactionMarks(this)) {
    auto* page = widgets::pageLayout(this);
    auto* bar = new widgets::FlowLayout(theme::kGap);
    m_topics = new widgets::ChoiceBox(this);
    m_topics->setAccessibleName(tr("Topic"));
    m_topics->setMinimumWidth(200);
    bar->addWidget(m_topics);
    m_from = new QComboBox(this);
    m_from->setAccessibleName(tr("Start from"));
    m_from->addItems({tr("From the newest"), tr("From the beginning"), tr("From an hour ago"), tr("From offset"), tr("From time")});
    bar->addWidget(m_from);
    m_where = new QLineEdit(this);
    m_where->setMaximumWidth(190);
    widgets::setMono(m_where);
    m_where->hide();
    bar->addWidget(m_where);
    m_partitions = new QComboBox(this);
    m_partitions->setAccessibleName(tr("Partitions"));
    m_partitions->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    bar->addWidget(m_partitions);
    m_order = new QComboBox(this);
    m_order->setAccessibleName(tr("Order"));
    m_order->addItems({tr("By time"), tr("By partition")});
    bar->addWidget(m_order);
    m_isolation = new QComboBox(this);
    m_isolation->setAccessibleName(tr("Transactions"));
    m_isolation->setToolTip(
        tr("“Include uncommitted” also shows messages of open and aborted transactions, and marks them. “Committed "
           "only” shows what a consumer with isolation.level=read_committed gets. This also applies to searches."));
    m_isolation->addItems({tr("Include uncommitted"), tr("Committed only")});
    bar->addWidget(m_isolation);
    m_problem = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Bad);
    m_problem->setWordWrap(true);
    m_problem->hide();
    page->addLayout(bar);
    page->addWidget(m_problem);
    m_search = new SearchPanel(context, session, this);
    page->addWidget(m_search);

    auto* split = new QSplitter(Qt::Vertical, this);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);
    m_lists = new QStackedWidget(split);
    m_card = new widgets::Card(m_lists);
    m_lists->addWidget(m_card);
    m_view = new MessageView(m_window, m_card);
    m_stack = new widgets::StateStack(m_view, m_card);
    m_card->fill(m_stack);
    split->addWidget(m_lists);
    m_panes = new RecordPanes(split);
    split->addWidget(m_panes);
    split->setStretchFactor(0, 3);
    split->setStretchFactor(1, 2);
    page->addWidget(split, 1);
    makeSearch();
    makeDecoding();
    makeActions();
    makeSelectionActions();
    followSelection(m_view);
    followSelection(m_found);
    auto* live = new widgets::Button(m_live, tr("Live"), theme::ButtonKind::Normal, this);
    bar->addWidget(live);
    auto* newest = new widgets::Button(m_newest, theme::ButtonKind::Normal, this);
    bar->addWidget(newest);
    bar->addWidget(new widgets::Button(m_letters, theme::ButtonKind::Normal, this));
    m_letters->setVisible(false); // until a message says that it failed

    connect(m_topics, &QComboBox::activated, this, [this] {
        this->context().go({m_place.cluster, QStringLiteral("messages"), m_topics->currentText(), {}});
    });
    connect(m_from, &QComboBox::activated, this, [this](int index) {
        const bool asks = index == FromOffset || index == FromTime;
        m_where->setVisible(asks);
        m_where->setAccessibleName(index == FromTime ? tr("Time") : tr("Offset"));
        m_where->setPlaceholderText(index == FromTime ? tr("yesterday 14:00") : tr("0"));
        m_where->setToolTip(index == FromTime
                                ? tr("The list starts at the first message at or after this time. A message that was "
                                     "written later with an older timestamp is further down. A search with From and "
                                     "Until finds every message of a time range.")
                                : tr("An offset, or 3:42 for offset 42 of partition 3"));
        m_where->selectAll();
        if (asks)
            m_where->setFocus();
        else
            read();
    });
    connect(m_where, &QLineEdit::returnPressed, this, [this] { read(); });
    connect(m_partitions, &QComboBox::activated, this, [this] {
        m_window->setPartitions(chosenPartitions());
        m_search->setPartitions(chosenPartitions());
        emit locationChanged();
    });
    connect(m_order, &QComboBox::activated, this, [this](int index) { m_window->setOrder(index == 0 ? Order::Merged : Order::ByPartition); });
    connect(m_isolation, &QComboBox::activated, this, [this](int index) {
        setCommitted(index == 1);
        this->context().setState({m_place.cluster, m_place.kind, {}, {}}, kCommittedKey, index == 1);
    });
    connect(m_window, &MessageWindow::heldBackChanged, this, &MessagesPage::headerChanged);
    connect(m_window, &MessageWindow::stateChanged, this, [this] {
        showWanted();
        refresh();
    });
    connect(m_window, &MessageWindow::reset, this, [this] {
        showWanted();
        learnNames();
        refresh();
    });
    connect(m_window, &MessageWindow::rowsInserted, this, [this] {
        if (!m_stack->showsContent())
            refresh();
    });
    connect(m_window, &MessageWindow::topicRecreated, m_marks, &models::messages::TransactionMarks::forget);
    connect(m_window, &MessageWindow::newCountChanged, this, [this] { refresh(); });
    connect(m_view, &MessageView::currentChanged, this, [this] {
        if (shownView() != m_view)
            return;
        showCurrent();
        emit locationChanged();
    });
    connect(session, &models::session::ClusterSession::topicsChanged, this, [this] {
        fillTopics();
        fillPartitions();
        followTopic();
        emit headerChanged();
    });
    connect(session, &models::session::ClusterSession::stateChanged, this, [this] {
        if (m_session->state() == SessionState::Connected && m_window->state() == MessageWindow::State::Idle && !m_place.name.isEmpty())
            read();
        refresh();
    });
}

MessagesPage::~MessagesPage() {
    delete m_foundCard; // before the rows that it shows
    m_window->close();
}

void MessagesPage::makeActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("messages");
    m_live = actions.add({.id = QStringLiteral("messages.live"),
                          .text = tr("Follow live"),
                          .key = QKeySequence(tr("Ctrl+L")),
                          .context = here,
                          .explanation = tr("Show new messages as they arrive"),
                          .run =
                              [this] {
                                  m_window->setLive(m_live->isChecked());
                                  if (m_live->isChecked())
                                      m_window->goToEnd();
                                  refresh();
                              }},
                         this);
    m_live->setCheckable(true);
    m_newest = actions.add({.id = QStringLiteral("messages.newest"), .text = tr("Newest message"), .key = QKeySequence(tr("Ctrl+End")), .context = here,
                               .explanation = tr("Go to the newest message"),
                               .run =
                                   [this] {
                                       m_window->goToEnd();
                                       m_view->goToEnd();
                                   }},
        this);
    m_again = actions.add({.id = QStringLiteral("messages.again"),
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = here,
                           .explanation = tr("Reload from the chosen start"),
                           .run =
                               [this] {
                                   if (m_session->state() == SessionState::Failed)
                                       m_session->refresh();
                                   else
                                       read();
                               }},
                          this);
    m_copy = actions.add({.id = QStringLiteral("messages.copy"),
                          .text = tr("Copy message"),
                          .key = QKeySequence(tr("Ctrl+Shift+C")),
                          .context = here,
                          .explanation = tr("Copy the key and value of the selected message"),
                          .run =
                              [this] {
                                  shownView()->withTextOfCurrent(
                                      [this](const QString& text) { context().copy(text, tr("the message")); });
                              }},
                         this);
    m_copy->setRefusal(tr("Select a message first"));
    m_edit = actions.add({.id = QStringLiteral("messages.edit"),
                          .text = tr("Edit and send again"),
                          .key = QKeySequence(tr("Ctrl+E")),
                          .context = here,
                          .explanation = tr("Edit a copy of the selected message and send it"),
                          .run =
                              [this] {
                                  if (const auto* record = shownView()->current(); record != nullptr)
                                      context().go({m_place.cluster,
                                                    QStringLiteral("send"),
                                                    shownTopic(),
                                                    {{QStringLiteral("partition"), QString::number(record->partition)},
                                                     {QStringLiteral("offset"), QString::number(record->offset)}}});
                              }},
                         this);
    m_edit->setRefusal(tr("Select a message first"));
    m_link = actions.add(
        {.id = QStringLiteral("messages.link"),
         .text = tr("Copy link to message"),
         .context = here,
         .explanation = tr("A link that opens the topic at this message; it can be pasted into the palette"),
         .run =
             [this] {
                 if (const auto* record = shownView()->current(); record != nullptr)
                     context().copy(linkTo(*record).toText(), tr("a link to this message"));
             }},
        this);
    m_link->setRefusal(tr("Select a message first"));
    m_letters = actions.add(
        {.id = QStringLiteral("messages.letters"),
         .text = tr("Dead letters"),
         .key = QKeySequence(tr("Ctrl+Shift+X")),
         .context = here,
         .explanation = tr("Show why these messages failed, repair them and send them back"),
         .run = [this] { context().go({m_place.cluster, QStringLiteral("deadletters"), m_window->topic(), {}}); }},
        this);
    actions.add({.id = QStringLiteral("messages.send"),
                 .text = tr("Send or replay"),
                 .context = here,
                 .explanation = tr("Send a new message, or copy messages to another topic"),
                 .run = [this] { context().go({m_place.cluster, QStringLiteral("send"), m_place.name, {}}); }},
                this);
}

void MessagesPage::open(const shell::Location& place) {
    const bool other = place.name != m_place.name || m_place.isEmpty();
    if (m_place.isEmpty()) {
        const shell::Location all{place.cluster, place.kind, {}, {}};
        for (auto* view : {m_view, m_found})
            view->restoreState(QJsonDocument::fromJson(this->context().state(all, QStringLiteral("columns")).toByteArray()).object());
        setCommitted(this->context().state(all, kCommittedKey).toBool());
    }
    if (other)
        leaveTopic();
    m_place = place;
    const shell::Location all{place.cluster, place.kind, {}, {}};
    if (const auto topics = m_session->topics(); m_place.name.isEmpty() && topics)
        m_place.name = models::session::firstTopic(*topics, context().state(all, kTopicKey).toString());
    fillTopics();
    if (!m_place.name.isEmpty())
        context().setState(all, kTopicKey, m_place.name);
    m_topics->setCurrentText(m_place.name);
    fillPartitions();
    const int partition = place.view.contains(QStringLiteral("partition")) ? place.view.value(QStringLiteral("partition")).toInt() : -1;
    const bool around = place.view.value(QStringLiteral("partitions")) == QLatin1String("all");
    if (partition >= 0 && partition + 1 < m_partitions->count() && !around)
        m_partitions->setCurrentIndex(partition + 1);
    const bool searches = place.view.contains(QStringLiteral("text")) || place.view.contains(QStringLiteral("regex")) ||
                          place.view.contains(QStringLiteral("where"));
    if (searches && partition < 0 && m_partitions->currentIndex() > 0) { // it means all of them
        m_partitions->setCurrentIndex(0);
        m_window->setPartitions({});
    }
    m_wanted.reset();
    if (bool good = false; place.view.contains(QStringLiteral("offset"))) {
        const qint64 offset = place.view.value(QStringLiteral("offset")).toLongLong(&good);
        if (good && partition >= 0)
            m_wanted = {partition, offset};
        m_from->setCurrentIndex(FromOffset);
        m_where->setVisible(true);
        m_where->setText(partition >= 0 && around ? QStringLiteral("%1:%2").arg(partition).arg(offset)
                                                  : place.view.value(QStringLiteral("offset")));
    }
    const auto time = models::parseMoment(place.view.value(QStringLiteral("time")));
    const bool elsewhen = time && (m_from->currentIndex() != FromTime || m_timeMs != *time);
    if (elsewhen) {
        m_from->setCurrentIndex(FromTime);
        m_where->setVisible(true);
        m_where->setText(format::dateTime(*time));
    }
    loadFieldColumns();
    m_search->setPlace(m_place);
    m_search->setPartitions(chosenPartitions());
    // A link may lead to another message of the topic that is open.
    if (other || elsewhen || m_reading != m_place.name ||
        (m_wanted && !m_view->choose(m_wanted->first, m_wanted->second)))
        read();
    else
        m_wanted.reset();
    m_search->takeUp(place.view);
    refreshSelection(); // another page may have kept a message
    refresh();
}

QSet<int> MessagesPage::chosenPartitions() const {
    return m_partitions->currentIndex() <= 0 ? QSet<int>() : QSet<int>{m_partitions->currentIndex() - 1};
}

void MessagesPage::leaveTopic() {
    m_reading.clear();
    m_topicId.reset();
    m_topicGone = false;
    m_window->close();
    m_view->clearSelection();
    m_partitions->setCurrentIndex(0);
    // A time means the same in every topic, an offset does not.
    if (m_from->currentIndex() == FromOffset ||
        (m_from->currentIndex() == FromTime && !models::parseMoment(m_where->text()))) {
        m_from->setCurrentIndex(FromEnd);
        m_where->clear();
        m_where->hide();
    }
}

void MessagesPage::followTopic() {
    const auto topics = m_session->topics();
    if (!topics || m_place.name.isEmpty())
        return;
    const auto* topic = topics->find(m_place.name);
    const bool gone = topic == nullptr && m_topicId;
    const bool recreated =
        topic != nullptr &&
        (m_topicGone || (m_topicId && !m_topicId->isEmpty() && !topic->id.isEmpty() && topic->id != *m_topicId));
    if (!gone && !recreated) {
        if (topic != nullptr && (!m_topicId || !topic->id.isEmpty()))
            m_topicId = topic->id;
        return;
    }
    leaveTopic();
    m_wanted.reset();
    m_search->clearResults();
    m_search->setPartitions({});
    m_marks->setTopic(m_session->config().client, {});
    m_topicGone = gone;
    if (recreated)
        read();
    refresh();
}

void MessagesPage::fillTopics() {
    const auto topics = m_session->topics();
    QStringList names = topics ? topics->names(true) : QStringList();
    if (!m_place.name.isEmpty() && !names.contains(m_place.name))
        names.prepend(m_place.name);
    m_topics->setChoices(names);
    m_topics->setCurrentText(m_place.name);
    if (m_place.name.isEmpty() && !names.isEmpty() && isVisible())
        open({m_place.cluster, QStringLiteral("messages"), {}, {}});
}

void MessagesPage::fillPartitions() {
    const auto topics = m_session->topics();
    const auto* topic = topics ? topics->find(m_place.name) : nullptr;
    const int count = topic != nullptr ? static_cast<int>(topic->partitions.size()) : 0;
    if (m_partitions->count() == count + 1)
        return;
    const int before = m_partitions->currentIndex();
    m_partitions->clear();
    m_partitions->addItem(tr("All partitions"));
    for (int i = 0; i < count; ++i)
        m_partitions->addItem(tr("Partition %1").arg(i));
    if (before > 0 && before <= count)
        m_partitions->setCurrentIndex(before);
}

void MessagesPage::setCommitted(bool committed) {
    m_isolation->setCurrentIndex(committed ? 1 : 0);
    m_window->setCommitted(committed);
    m_search->setCommitted(committed);
    emit headerChanged();
}

void MessagesPage::read() {
    if (m_place.name.isEmpty() || m_session->handle() == nullptr)
        return;
    OpenAt at;
    QString problem;
    switch (m_from->currentIndex()) {
    case FromBeginning: at.kind = OpenAt::Kind::Beginning; break;
    case FromHour:
        at.kind = OpenAt::Kind::Time;
        at.timestampMs = QDateTime::currentMSecsSinceEpoch() - 3600 * 1000;
        break;
    case FromOffset:
        at.kind = OpenAt::Kind::Offset;
        at.partition = m_partitions->currentIndex() - 1;
        if (!offsetOf(m_where->text(), at))
            problem = tr("Enter an offset like 42, or 3:42 for offset 42 of partition 3.");
        break;
    case FromTime: {
        at.kind = OpenAt::Kind::Time;
        const auto when = models::parseMoment(m_where->text());
        at.timestampMs = m_timeMs = when.value_or(-1);
        if (!when)
            problem = when.error().why;
        break;
    }
    default: at.kind = OpenAt::Kind::End; break;
    }
    showProblem(problem);
    widgets::setFieldState(m_where, problem.isEmpty() ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
    if (!problem.isEmpty())
        return;
    readAt(at);
}

void MessagesPage::readAt(const OpenAt& at) {
    m_reading = m_place.name;
    m_topicGone = false;
    const auto topics = m_session->topics();
    if (const auto* topic = topics ? topics->find(m_place.name) : nullptr)
        m_topicId = topic->id;
    openDecoding();
    m_marks->setTopic(m_session->config().client, m_place.name);
    m_window->setPartitions(chosenPartitions());
    m_window->open(m_session->config().client, m_place.name, at);
    m_window->setLive(m_live->isChecked());
    refresh();
}

void MessagesPage::showWanted() {
    if (!m_wanted || m_window->isLoading() ||
        (m_window->rowCount() == 0 && m_window->state() != MessageWindow::State::Ready))
        return;
    const auto [partition, offset] = *m_wanted;
    m_wanted.reset();
    if (!m_view->choose(partition, offset))
        showProblem(tr("Partition %1 has no message at offset %2: it was deleted or compacted. The list starts at the "
                       "next one.")
                        .arg(partition)
                        .arg(format::count(offset)));
}

void MessagesPage::showProblem(const QString& problem) {
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
}

void MessagesPage::refresh() {
    const auto fresh = m_window->newCount();
    // Opened before anything was written: what came since is what the reader came for.
    if (fresh > 0 && m_window->rowCount() == 0 && m_window->state() == MessageWindow::State::Ready && !m_window->isLoading())
        QMetaObject::invokeMethod(m_window, [window = m_window] { if (window->rowCount() == 0) window->goToEnd(); }, Qt::QueuedConnection);
    m_newest->setText(fresh > 0 && !m_search->isShown() ? tr("%1 newer").arg(format::countShort(double(fresh)))
                                                        : tr("Newest message"));
    auto* state = m_stack->state();
    if (m_place.name.isEmpty()) {
        if (!m_session->topics())
            shell::showNoAnswerYet(state, context().actions(), *m_session,
                                   tr("Loading the topics of %1").arg(m_session->name()), m_again);
        else if (!shell::showHiddenByAcls(state, *m_session))
            state->showEmpty(tr("No topics yet"), tr("Create a topic first."), nullptr, QStringLiteral("message"));
        m_stack->showState();
    } else if (m_topicGone) {
        if (m_session->hasLimitedAccess())
            state->showEmpty(tr("%1 is no longer visible").arg(m_place.name),
                             tr("The topic was deleted, or this login may no longer see it."), nullptr,
                             QStringLiteral("message"));
        else
            state->showEmpty(tr("%1 no longer exists").arg(m_place.name),
                             tr("If the topic is created again, its messages appear here."), nullptr,
                             QStringLiteral("message"));
        m_stack->showState();
    } else if (m_window->state() == MessageWindow::State::Failed) {
        state->showFailed(tr("Could not read the messages"), shell::whatFailed(m_window->error()),
                          shell::nextStep(m_window->error()), m_again);
        m_stack->showState();
    } else if (m_window->rowCount() > 0) {
        m_stack->showContent();
    } else if (const auto errors = m_window->partitionErrors(); !errors.isEmpty()) {
        state->showFailed(tr("Could not read the messages"), shell::whatFailed(errors.first()),
                          shell::nextStep(errors.first()), m_again);
        m_stack->showState();
    } else if (m_window->state() == MessageWindow::State::Ready) {
        state->showEmpty(tr("No messages"),
                         m_window->committed()
                             ? tr("%1 has no committed messages in this range. Messages of open and aborted "
                                  "transactions are not shown.")
                                   .arg(m_place.name)
                             : tr("%1 has no messages in this range. Turn on Live to see new ones as they arrive.")
                                   .arg(m_place.name),
                         nullptr, QStringLiteral("message"));
        m_stack->showState();
    } else {
        state->showLoading(tr("Reading %1").arg(m_place.name));
        m_stack->showState();
    }
    fitPanes();
    const auto failures = m_window->partitionErrors();
    if (!failures.isEmpty() && m_window->rowCount() > 0)
        showProblem(tr("Partition %1 could not be read: %2").arg(failures.firstKey()).arg(failures.first().why));
    emit headerChanged();
}

shell::PageHeader MessagesPage::header() const {
    shell::PageHeader header;
    header.title = m_place.name.isEmpty() ? tr("Messages") : m_place.name;
    if (!m_place.name.isEmpty()) {
        header.crumb = tr("Messages");
        header.crumbLocation = {m_place.cluster, QStringLiteral("topics"), {}, {}};
    }
    const auto topics = m_session->topics();
    if (const auto* topic = topics ? topics->find(m_place.name) : nullptr) {
        header.pills.append({tr("%n partition(s)", nullptr, static_cast<int>(topic->partitions.size()))});
        QString amount = tr("%1 message(s)", nullptr, widgets::many(topic->messages))
                             .arg(format::countShort(double(topic->messages)));
        if (topic->bytes >= 0)
            amount += QStringLiteral(", ") + format::bytes(topic->bytes);
        header.pills.append({topic->messages > 0 ? tr("up to %1").arg(amount) : amount, theme::Tone::Neutral,
                             tr("Counted from offsets, so transaction markers and compacted messages are included.")});
    }
    if (m_window->heldBack() > 0)
        header.pills.append(
            {tr("%1 behind an open transaction").arg(format::count(m_window->heldBack())), theme::Tone::Info});
    if (m_window->isLive() && !m_search->isShown()) // what was found does not move
        header.pills.append({tr("live"), theme::Tone::Good});
    header.actions = {m_export, m_replay, m_edit, m_copy, m_again};
    header.quiet = {m_export, m_replay, m_edit, m_copy};
    return header;
}

QStringList MessagesPage::status() const {
    QStringList parts;
    if (m_search->isShown()) {
        const auto* found = m_search->search()->results();
        parts << (found->isSorted() ? tr("%1 listed, by time") : tr("%1 listed, in the order found"))
                     .arg(format::count(found->rowCount()));
        parts << tr("%1 read").arg(format::bytes(m_search->search()->progress().bytes));
    } else if (m_window->rowCount() > 0) {
        parts << tr("%Ln message(s) loaded", nullptr, m_window->rowCount());
        parts << (m_window->order() != Order::Merged ? tr("sorted by partition")
                  : hasRowsOutOfOrder(*m_window)     ? tr("by time, but some timestamps are out of order")
                                                     : tr("sorted by time"));
        if (m_from->currentIndex() == FromTime)
            parts << tr("messages written late are further down");
    }
    if (m_window->isLoading())
        parts << tr("reading…");
    parts << ((m_search->isShown() ? m_search->search()->committed() : m_window->committed()) ? tr("read committed") : tr("read uncommitted"));
    return parts;
}

shell::Location MessagesPage::location() const {
    shell::Location place = m_place;
    place.view.clear();
    if (m_partitions->currentIndex() > 0)
        place.view[QStringLiteral("partition")] = QString::number(m_partitions->currentIndex() - 1);
    m_search->describe(place.view);
    if (m_from->currentIndex() == FromTime && m_timeMs >= 0)
        place.view[QStringLiteral("time")] = models::momentText(m_timeMs);
    if (const auto* record = m_view->current(); record != nullptr && m_partitions->currentIndex() > 0)
        place.view[QStringLiteral("offset")] = QString::number(record->offset);
    return place;
}

shell::Location MessagesPage::linkTo(const models::client::Record& record) const {
    shell::Location place{m_place.cluster, m_place.kind, shownTopic(), {}};
    place.view[QStringLiteral("partition")] = QString::number(record.partition);
    place.view[QStringLiteral("offset")] = QString::number(record.offset);
    if (m_partitions->currentIndex() <= 0)
        place.view[QStringLiteral("partitions")] = QStringLiteral("all");
    return place;
}

shell::Location MessagesPage::link() const {
    const auto* record = m_search->isShown() ? nullptr : m_view->current();
    return record == nullptr ? location() : linkTo(*record);
}

QWidget* MessagesPage::firstFocus() { return shownView(); }

} // namespace ui::messages
