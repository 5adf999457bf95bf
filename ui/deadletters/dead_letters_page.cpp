#include "ui/deadletters/dead_letters_page.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/replay/message_fetch.h"
#include "models/serdes/decode.h"
#include "models/session/cluster_session.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QPlainTextEdit>
#include <QSet>
#include <QSplitter>

namespace ui::deadletters {

using models::deadletters::Letter;
using models::deadletters::Letters;
using models::replay::SentBack;
using models::session::SessionState;
namespace format = models::format;

namespace {

constexpr qsizetype kTraceMax = 200'000; ///< characters
constexpr qsizetype kSaidMax = 600;
constexpr int kTabSpaces = 4;

struct Found {
    Letters letters;
    QList<SentBack> sent;
};

QList<SentBack> sentOf(const std::shared_ptr<models::store::Database>& database,
                       const models::client::ClientConfig& config, const QString& topic) {
    if (!database)
        return {};
    models::replay::ReplayStore store(database);
    return models::replay::sentBackFrom(store, config, topic).value_or(QList<SentBack>());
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
    auto* page = widgets::pageLayout(this);
    auto* split = new QSplitter(Qt::Vertical, this);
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
                                   {QStringLiteral("sent"), 90},
                                   {QStringLiteral("first"), 150},
                                   {QStringLiteral("last"), 150}},
                                  QStringLiteral("exception"));
    m_groupView->setNarrow({{QStringLiteral("exception"), 180},
                            {QStringLiteral("topic"), 110},
                            {QStringLiteral("first"), 150},
                            {QStringLiteral("last"), 150}},
                           {QStringLiteral("first"), QStringLiteral("consumer")});
    groups->fill(m_groupView);
    split->addWidget(groups);

    auto* below = new QSplitter(Qt::Horizontal, split);
    below->setChildrenCollapsible(false);
    below->setHandleWidth(theme::kCardGap);
    m_listCard = new widgets::Card(below);
    m_letterView = new widgets::TableView(m_listCard);
    m_letterView->setSource(m_rows);
    m_letterView->setAccessibleName(tr("Failed messages"));
    m_letterView->setInitialWidths({{QStringLiteral("place"), 90},
                                    {QStringLiteral("time"), 110},
                                    {QStringLiteral("from"), 90},
                                    {QStringLiteral("key"), 100},
                                    {QStringLiteral("sent"), 110}},
                                   QStringLiteral("said"));
    m_letterView->setNarrow({{QStringLiteral("said"), 120}}, {QStringLiteral("from"), QStringLiteral("time")});
    m_letterView->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == LetterTable::KeyColumn || index.column() == LetterTable::MessageColumn)
            look.face = theme::Face::Mono;
        if (index.column() == LetterTable::SentColumn)
            look.ink = theme::Ink::Good;
        else if (index.data(models::StateRole).toString() == u"sent")
            look.ink = theme::Ink::Secondary;
        return look;
    });
    m_letterView->setRowMenu([this](QMenu* menu, const QString&) {
        for (auto* action : {m_edit, m_send, m_open, m_copy})
            menu->addAction(action);
    });
    m_listCard->fill(m_letterView);
    below->addWidget(m_listCard);
    below->addWidget(makeDetails());
    below->setStretchFactor(0, 3);
    below->setStretchFactor(1, 2);
    split->addWidget(below);
    split->setStretchFactor(0, 1);
    split->setStretchFactor(1, 3);
    m_stack = new widgets::StateStack(split, this);
    m_stack->state()->asCard();
    page->addWidget(m_stack, 1);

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
        showDetails();
        refresh();
    });
    connect(m_rows, &LetterTable::rowsUpdated, this, [this] { // long lists come a moment later
        showDetails();
        refresh();
    });
    connect(m_letterView, &widgets::TableView::rowActivated, this, [this] { m_open->trigger(); });
    connect(session, &models::session::ClusterSession::stateChanged, this, [this] {
        if (m_session->state() == SessionState::Connected && m_read != m_place.name && !m_reading &&
            !m_place.name.isEmpty())
            read();
        refresh();
    });
    refresh();
}

DeadLettersPage::~DeadLettersPage() {
    if (m_job)
        m_job->cancel();
}

QWidget* DeadLettersPage::makeDetails() {
    auto* card = new widgets::Card(tr("Why it failed"), {}, this);
    card->head()->addWidget((new widgets::Button(m_copy, tr("Copy"), theme::ButtonKind::Quiet, card))->small());
    m_exception = new widgets::PlainLabel({}, card, theme::Face::Mono);
    m_exception->setWordWrap(true);
    m_exception->setAccessibleName(tr("Exception"));
    card->body()->addWidget(m_exception);
    m_said = new widgets::PlainLabel({}, card);
    m_said->setWordWrap(true);
    m_said->setAccessibleName(tr("Error message"));
    card->body()->addWidget(m_said);
    m_facts = new widgets::PlainLabel({}, card, theme::Face::Small, theme::Ink::Secondary);
    m_facts->setWordWrap(true);
    card->body()->addWidget(m_facts);
    m_trace = new QPlainTextEdit(card);
    m_trace->setReadOnly(true);
    m_trace->setTabChangesFocus(true);
    m_trace->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_trace->setAccessibleName(tr("Stack trace"));
    widgets::setMono(m_trace);
    m_trace->setTabStopDistance(kTabSpaces *
                                QFontMetricsF(theme::of(this).font(theme::Face::Mono)).horizontalAdvance(u' '));
    card->body()->addWidget(m_trace, 1);
    return card;
}

void DeadLettersPage::makeActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("deadletters");
    m_send =
        actions.add({.id = QStringLiteral("deadletters.send"),
                     .text = tr("Send back"),
                     .key = QKeySequence(tr("Ctrl+R")),
                     .context = here,
                     .explanation = tr(
                         "Send the selected messages back to their original topic and partition, unchanged or edited"),
                     .run = [this] { sendBack(); }},
                    this);
    m_edit = actions.add({.id = QStringLiteral("deadletters.edit"),
                          .text = tr("Edit and send"),
                          .key = QKeySequence(tr("Ctrl+E")),
                          .context = here,
                          .explanation = tr("Edit this message and send it back to its original topic"),
                          .run = [this] { editAndSend(); }},
                         this);
    m_open = actions.add({.id = QStringLiteral("deadletters.open"),
                          .text = tr("Show message"),
                          .key = QKeySequence(tr("Ctrl+M")),
                          .context = here,
                          .explanation = tr("Show the message with all its fields, and compare it with others"),
                          .run =
                              [this] {
                                  if (const auto* letter = current())
                                      context().go({m_place.cluster,
                                                    QStringLiteral("messages"),
                                                    m_place.name,
                                                    {{QStringLiteral("partition"), QString::number(letter->partition)},
                                                     {QStringLiteral("offset"), QString::number(letter->offset)},
                                                     {QStringLiteral("partitions"), QStringLiteral("all")}}});
                              }},
                         this);
    m_copy = actions.add(
        {.id = QStringLiteral("deadletters.copy"),
         .text = tr("Copy stack trace"),
         .key = QKeySequence(tr("Ctrl+Shift+C")),
         .context = here,
         .explanation = tr("Copy the exception, its message and the stack trace"),
         .run =
             [this] {
                 context().copy(QStringList{m_exception->text(), m_said->text(), m_trace->toPlainText()}.join(u'\n'),
                                tr("the stack trace"));
             }},
        this);
    m_again = actions.add({.id = QStringLiteral("deadletters.again"),
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = here,
                           .explanation = tr("Read the topic again"),
                           .run =
                               [this] {
                                   if (m_session->state() == SessionState::Failed)
                                       m_session->refresh();
                                   else
                                       read();
                               }},
                          this);
}

void DeadLettersPage::open(const shell::Location& place) {
    const bool other = place.name != m_place.name;
    if (m_place.isEmpty())
        for (const auto& [view, name] :
             {std::pair{m_groupView, QStringLiteral("groups")}, std::pair{m_letterView, QStringLiteral("letters")}})
            view->restoreState(
                QJsonDocument::fromJson(context().state({place.cluster, place.kind, {}, {}}, name).toByteArray())
                    .object());
    m_place = place;
    if (other || m_error)
        read();
    else
        readMarks(); // some may have been sent back meanwhile
    emit headerChanged();
}

void DeadLettersPage::read() {
    if (m_job)
        m_job->cancel();
    if (m_read != m_place.name) {
        m_letters = {};
        m_marks = SentMarks();
        m_groups->setRows({});
    }
    m_error.reset();
    const quint64 number = ++m_run;
    m_reading = m_tools.jobs != nullptr && !m_place.name.isEmpty() && m_session->state() == SessionState::Connected;
    if (!m_reading) {
        refresh();
        return;
    }
    const QString topic = m_place.name;
    const QPointer<DeadLettersPage> self(this);
    m_job = m_tools.jobs->start<Found>(
        tr("Read the dead letters in %1").arg(topic),
        [self, number, topic, config = m_session->config().client,
         database = m_tools.database](models::JobControl& control) -> models::Result<Found> {
            const auto sent = sentOf(database, config, topic);
            const auto tell = [self, number, sent](const Letters& letters) {
                QMetaObject::invokeMethod(
                    QCoreApplication::instance(),
                    [self, number, letters, sent] {
                        if (self && self->m_run == number && self->m_reading)
                            self->setLetters(letters, sent);
                    },
                    Qt::QueuedConnection);
            };
            auto letters = TRY(models::deadletters::readLetters(config, topic, control, tell));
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
        [database = m_tools.database, config = m_session->config().client, topic = m_place.name] {
            return sentOf(database, config, topic);
        },
        [this, topic = m_place.name](const QList<SentBack>& sent) {
            if (topic == m_place.name)
                setLetters(m_letters, sent);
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
    if (!rows.isEmpty() && m_groupView->selectedKeys().isEmpty())
        m_groupView->selectKey(m_groupView->model()->index(0, 0).data(models::KeyRole).toString());
    fillLetters();
}

void DeadLettersPage::fillLetters() {
    const QStringList groups = m_groupView->selectedKeys();
    QSet<int> wanted;
    for (const auto& key : groups)
        wanted.insert(key.toInt());
    QList<LetterRow> rows;
    for (const auto& letter : m_letters.letters)
        if (wanted.contains(letter.group))
            rows.append({letter, m_marks.whenMs(letter)});
    m_rows->setRows(rows);
}

const Letter* DeadLettersPage::current() const {
    const QStringList keys = m_letterView->selectedKeys();
    const QString key = keys.contains(m_letterView->currentKey()) ? m_letterView->currentKey() : keys.value(0);
    for (const auto& row : m_rows->rows())
        if (key.isEmpty() || LetterTable::keyOf(row.letter) == key)
            return &row.letter; // without a selection the first one speaks for its group
    return nullptr;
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
    const auto* letter = current();
    const quint64 number = ++m_request;
    if (letter == nullptr) {
        showLetter({});
        return;
    }
    models::replay::fetchMessage(m_session->config().client, m_place.name, letter->partition, letter->offset)
        .then(this, [this, number](const models::Result<models::client::Record>& record) {
            if (number != m_request)
                return;
            showLetter(record.value_or(models::client::Record()));
            if (!record)
                m_facts->setText(shell::whatFailed(record.error()));
        });
}

void DeadLettersPage::showLetter(const models::client::Record& record) {
    const auto letter = models::deadletters::deadLetterOf(record.headers).value_or(models::deadletters::DeadLetter());
    m_exception->setText(models::serdes::safeText(letter.exception));
    const QString said = models::serdes::safeText(letter.message, true);
    m_said->setText(said.size() <= kSaidMax ? said : said.left(kSaidMax) + QChar(0x2026));
    m_said->setToolTip(said.size() <= kSaidMax ? QString() : said.left(20 * kSaidMax).toHtmlEscaped());
    QStringList facts;
    if (!letter.topic.isEmpty()) {
        facts << tr("From %1").arg(models::serdes::safeText(letter.topic));
        if (letter.partition >= 0)
            facts << tr("partition %1").arg(letter.partition);
        if (letter.offset >= 0)
            facts << tr("offset %1").arg(format::count(letter.offset));
        if (letter.timestampMs > 0)
            facts << format::dateTime(letter.timestampMs);
        if (!letter.connector.isEmpty())
            facts << tr("connector %1").arg(models::serdes::safeText(letter.connector));
        else if (!letter.group.isEmpty())
            facts << tr("consumer group %1").arg(models::serdes::safeText(letter.group));
        if (letter.attempts > 0)
            facts << tr("%n attempt(s)", nullptr, letter.attempts);
        facts << tr("written by %1").arg(models::deadletters::nameOf(letter.source));
    }
    m_facts->setText(facts.join(QStringLiteral(", ")));
    m_trace->setPlainText(models::serdes::safeText(letter.stackTrace.left(kTraceMax), true));
    m_trace->setPlaceholderText(letter.topic.isEmpty() ? QString() : tr("The headers have no stack trace."));
    m_copy->setRefusal(letter.exception.isEmpty() && letter.stackTrace.isEmpty() ? tr("Select a message first")
                                                                                 : QString());
}

void DeadLettersPage::sendBack() {
    const auto letters = chosen();
    if (letters.isEmpty() || m_tools.selections == nullptr)
        return;
    models::replay::Selection selection;
    selection.topic = m_place.name;
    selection.deadLetters = true;
    selection.messages = letters.size();
    selection.what = tr("%1 dead letter(s)", nullptr, widgets::many(letters.size())).arg(format::count(letters.size()));
    for (const auto& letter : letters)
        selection.ranges.append({letter.partition, letter.offset, letter.offset + 1});
    selection.ranges = models::replay::joined(selection.ranges);
    context().go({m_place.cluster,
                  QStringLiteral("send"),
                  m_place.name,
                  {{QStringLiteral("selection"), m_tools.selections->put(selection)}}});
}

void DeadLettersPage::editAndSend() {
    const auto* letter = current();
    if (letter == nullptr || letter->group >= m_letters.groups.size()) // a long list is a moment behind
        return;
    context().go({m_place.cluster,
                  QStringLiteral("send"),
                  m_letters.groups[letter->group].topic,
                  {{QStringLiteral("partition"), QString::number(letter->partition)},
                   {QStringLiteral("offset"), QString::number(letter->offset)},
                   {QStringLiteral("from"), m_place.name}}});
}

void DeadLettersPage::refresh() {
    const auto count = chosen().size();
    const bool none = current() == nullptr;
    const QString select = tr("Select a message first");
    m_send->setText(count > 0 ? tr("Send %1 back").arg(format::count(count)) : tr("Send back"));
    m_send->setRefusal(m_tools.selections == nullptr || none ? select
                       : count == 0 ? tr("All of these have been sent back. Select any you want to send again.")
                                    : QString());
    m_edit->setRefusal(none ? select : QString());
    m_open->setRefusal(none ? select : QString());
    auto* state = m_stack->state();
    if (!m_letters.groups.isEmpty()) {
        m_stack->showContent();
    } else if (m_error) {
        state->showFailed(tr("Could not read the dead letters"), shell::whatFailed(*m_error), shell::nextStep(*m_error),
                          m_again);
        m_stack->showState();
    } else if (m_session->state() != SessionState::Connected && !m_reading) {
        shell::showNoAnswerYet(state, context().actions(), *m_session, tr("Connecting to %1").arg(m_session->name()),
                               m_again);
        m_stack->showState();
    } else if (m_reading) {
        if (m_stack->showsContent() || m_read != m_place.name)
            state->showLoading(tr("Reading %1").arg(m_place.name));
        m_stack->showState();
    } else {
        state->showEmpty(tr("No dead letters"),
                         tr("No message in %1 has the error headers of Spring, Quarkus, Kafka Connect, Kafka Streams "
                            "or a share group.")
                             .arg(m_place.name),
                         nullptr, QStringLiteral("message"));
        m_stack->showState();
    }
    emit headerChanged();
}

shell::PageHeader DeadLettersPage::header() const {
    shell::PageHeader header;
    header.title = m_place.name;
    header.crumb = tr("Dead letters");
    header.crumbLocation = {m_place.cluster, QStringLiteral("messages"), m_place.name, {}};
    if (m_letters.count > 0)
        header.pills.append(
            {tr("%1 dead letter(s)", nullptr, widgets::many(m_letters.count)).arg(format::count(m_letters.count))});
    qint64 sent = 0;
    for (int i = 0; i < m_groups->rowCount(); ++i)
        sent += m_groups->rowAt(i).sent;
    if (sent > 0)
        header.pills.append({tr("%1 sent back").arg(format::count(sent)), theme::Tone::Good});
    header.actions = {m_again, m_open, m_edit, m_send};
    header.quiet = {m_again, m_open};
    header.primary = m_send;
    return header;
}

QStringList DeadLettersPage::status() const {
    QStringList parts;
    if (m_reading)
        parts << tr("reading…");
    if (m_letters.count > m_letters.letters.size())
        parts << tr("The first %1 are listed.").arg(format::count(m_letters.letters.size()));
    if (m_letters.others > 0)
        parts
            << tr("%1 other message(s)", nullptr, widgets::many(m_letters.others)).arg(format::count(m_letters.others));
    return parts;
}

QWidget* DeadLettersPage::firstFocus() {
    return m_groupView;
}

} // namespace ui::deadletters
