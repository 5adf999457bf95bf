#include "ui/replay/send_page.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/deadletters/dead_letter.h"
#include "models/messages/comparison.h"
#include "models/messages/topic_decoding.h"
#include "models/replay/message_fetch.h"
#include "models/replay/replay_history.h"
#include "models/serdes/editable.h"
#include "models/session/cluster_session.h"
#include "models/session/first_topic.h"
#include "ui/changes/change_flow.h"
#include "ui/replay/message_form.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QJsonDocument>
#include <QPromise>
#include <QScrollArea>
#include <QTimer>

namespace ui::replay {

using models::session::ClusterSession;

namespace {
const QString kTopicKey = QStringLiteral("topic");
constexpr int kChangedDelayMs = 250;
constexpr qsizetype kChangesShown = 8;
constexpr qsizetype kEditableBytesMax = 1 << 20; ///< more has no room in a field, and takes long to write out for it

using EditablePointer = std::shared_ptr<const models::serdes::Editable>;
struct Opened {
    EditablePointer key, value;
    QString why;        ///< the value can only be edited as bytes
    qint64 sentMs = -1; ///< a dead letter that was sent back before
};

/// Waits for schemas: not on the interface thread.
EditablePointer editableOf(const models::client::Record& record, bool ofKey, const models::serdes::Decoder& decoder,
                           QString* why = nullptr) {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes || bytes->isEmpty() || bytes->size() > kEditableBytesMax)
        return nullptr;
    const models::messages::PartOf part(record, ofKey);
    auto made = std::make_shared<models::serdes::Editable>(
        models::serdes::Editable::open(decoder, part.part(), models::serdes::SchemaSource::Wait::Yes));
    if (why != nullptr)
        *why = made->why();
    // JSON alone is edited as it is written.
    const bool plain = made->format() == models::serdes::Format::Json && made->value().begin == 0;
    return made->hasFields() && !plain ? made : nullptr;
}
} // namespace

SendPage::SendPage(shell::PageContext& context, ClusterSession* session, models::changes::ChangeService* service,
                   SendTools tools, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(service)
    , m_flow(new changes::ChangeFlow(service, context, this))
    , m_decoding(new models::messages::TopicDecoding(this))
    , m_database(tools.database) {
    // A message with many headers is longer than a small window.
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    auto* scroll = widgets::pageScroll(this);
    auto* content = scroll->widget();
    auto* page = widgets::pageLayout(content);
    m_topics = new widgets::ChoiceBox(content);
    m_topics->setAccessibleName(tr("Topic"));
    m_topics->setMinimumWidth(240);
    page->addWidget(m_topics, 0, Qt::AlignLeft);
    auto* row = widgets::cardRow();
    auto* one = new widgets::Card(tr("Send a message"), tr("to this topic"), content);
    m_form = new MessageForm(one);
    one->body()->addWidget(m_form, 1);
    m_note = new widgets::PlainLabel({}, one, theme::Face::Small, theme::Ink::Secondary);
    m_note->setWordWrap(true);
    one->body()->addWidget(m_note);
    m_changed = new widgets::PlainLabel({}, one, theme::Face::Mono);
    m_changed->setAccessibleName(tr("Changes to the message"));
    m_changed->setWordWrap(true);
    one->body()->addWidget(m_changed);
    m_changedTimer = new QTimer(this);
    m_changedTimer->setSingleShot(true);
    m_changedTimer->setInterval(kChangedDelayMs);
    connect(m_changedTimer, &QTimer::timeout, this, [this] { showChanges(); });
    row->addWidget(one, 1);
    auto* range = new widgets::Card(tr("Copy or import messages"), tr("from a topic or a file"), content);
    m_selections = tools.selections;
    m_replay = new ReplayPanel(context, std::move(tools), range);
    range->body()->addWidget(m_replay);
    range->body()->addStretch(1);
    row->addWidget(range, 1);
    page->addLayout(row, 1);
    m_stack = new widgets::StateStack(scroll, this);
    m_stack->state()->asCard();
    whole->addWidget(m_stack);
    makeActions();
    auto* foot = new QHBoxLayout;
    foot->addStretch(1);
    foot->addWidget(new widgets::Button(m_clear, theme::ButtonKind::Quiet, one));
    foot->addWidget(new widgets::Button(m_send, theme::ButtonKind::Primary, one));
    one->body()->addLayout(foot);
    m_replay->makeActions(this);
    m_formCard = one;
    connect(m_replay, &ReplayPanel::sourceChanged, this, &SendPage::check);
    connect(m_form, &MessageForm::changed, this, [this] {
        check();
        m_changedTimer->start();
    });
    connect(m_topics, &QComboBox::activated, this, [this] { this->context().go({m_place.cluster, QStringLiteral("send"), m_topics->currentText(), {}}); });
    connect(session, &ClusterSession::topicsChanged, this, [this] { fillTopics(); });
    connect(session, &ClusterSession::stateChanged, this, [this] {
        check();
        m_replay->refreshEndpoints();
    });
}

void SendPage::makeActions() {
    auto& actions = context().actions();
    m_send = actions.add({.id = QStringLiteral("send.message"),
                          .text = tr("Send message"),
                          .key = QKeySequence(tr("Ctrl+Return")),
                          .context = QStringLiteral("send"),
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Send this message to the topic"),
                          .run = [this] { send(); }},
                         this);
    m_again = actions.add({.id = QStringLiteral("send.again"),
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = QStringLiteral("send"),
                           .explanation = tr("Reload the topics"),
                           .run = [this] { m_session->refresh(); }},
                          this);
    m_clear = actions.add({.id = QStringLiteral("send.clear"),
                           .text = tr("Clear"),
                           .context = QStringLiteral("send"),
                           .explanation = tr("Clear the form"),
                           .run =
                               [this] {
                                   ++m_request;
                                   m_loaded.reset();
                                   m_form->clear();
                                   m_note->setText({});
                               }},
                          this);
}

void SendPage::changeTopic(const QString& from, const QString& to) {
    ++m_request; // what is being read is not for this topic
    if (m_form->isEmpty() || !m_form->problem().isEmpty())
        m_drafts.remove(from);
    else
        m_drafts[from] = m_form->message(from);
    m_loaded.reset();
    m_form->clear();
    m_note->setText({});
    const auto draft = m_drafts.constFind(to);
    if (draft == m_drafts.cend())
        return;
    models::client::Record record;
    record.partition = draft->partition;
    record.timestampMs = draft->timestampMs;
    record.key = draft->key;
    record.value = draft->value;
    record.headers = draft->headers;
    m_form->show(record);
    m_note->setInk(theme::Ink::Secondary);
    m_note->setText(tr("Restored your draft for this topic."));
}

void SendPage::open(const shell::Location& place) {
    const QString before = m_place.name;
    m_place = place;
    const shell::Location all{place.cluster, place.kind, {}, {}};
    if (const auto topics = m_session->topics(); m_place.name.isEmpty() && topics) {
        // Nobody means to send to a topic of Kafka's own who has not named it.
        for (const QString& last : {context().state(all, kTopicKey).toString(), QString()})
            if (const auto* topic = topics->find(models::session::firstTopic(*topics, last));
                m_place.name.isEmpty() && topic != nullptr && !topic->internal)
                m_place.name = topic->name;
    }
    if (!m_place.name.isEmpty())
        context().setState(all, kTopicKey, m_place.name);
    if (!before.isEmpty() && before != m_place.name)
        changeTopic(before, m_place.name);
    fillTopics();
    m_topics->setCurrentText(m_place.name);
    m_replay->setSource(m_session->config().client, m_place.cluster, m_place.name);
    openDecoding(m_place.name);
    const QString chosen = place.view.value(QStringLiteral("selection"));
    const auto selection = chosen.isEmpty() || m_selections == nullptr ? std::nullopt : m_selections->find(chosen);
    m_replay->setSelection(selection && selection->topic == m_place.name ? selection : std::nullopt, !chosen.isEmpty() && !selection);
    bool partitionGiven = false, offsetGiven = false;
    const int partition = place.view.value(QStringLiteral("partition")).toInt(&partitionGiven);
    const qint64 offset = place.view.value(QStringLiteral("offset")).toLongLong(&offsetGiven);
    if (partitionGiven && offsetGiven && partition >= 0 && offset >= 0)
        load(place.view.value(QStringLiteral("from"), m_place.name), partition, offset);
    check();
    emit headerChanged();
}

/// As the page Messages reads the topic: with the decoders and the registry that were chosen there.
void SendPage::openDecoding(const QString& topic) {
    const QString messages = QStringLiteral("messages");
    auto config = m_session->config().client;
    const QString registry =
        m_session->config().local
            ? context().state({m_place.cluster, messages, {}, {}}, QStringLiteral("registry")).toString()
            : QString();
    if (!registry.isEmpty())
        config.set(QStringLiteral("schema.registry.url"), registry);
    const auto kept =
        context().state({m_place.cluster, messages, {}, {}}, QStringLiteral("decoding/") + topic).toByteArray();
    m_decoding->open(config, topic, QJsonDocument::fromJson(kept).object());
    m_replay->setReading(config, m_decoding->choice(true), m_decoding->choice(false));
}

void SendPage::load(const QString& topic, int partition, qint64 offset) {
    const quint64 number = ++m_request;
    openDecoding(topic);
    m_loaded.reset();
    m_note->setInk(theme::Ink::Secondary);
    m_note->setText(tr("Reading partition %1, offset %2…").arg(partition).arg(offset));
    models::replay::fetchMessage(m_session->config().client, topic, partition, offset)
        .then(this, [this, number, topic](const models::Result<models::client::Record>& record) {
            if (number != m_request)
                return;
            if (!record) {
                m_note->setInk(theme::Ink::Bad);
                m_note->setText(shell::whatFailed(record.error()));
                return;
            }
            LoadedMessage loaded{topic, *record, topic != m_place.name, record->partition};
            if (const auto letter = models::deadletters::deadLetterOf(record->headers); letter && loaded.deadLetter) {
                if (const QString why = models::deadletters::whyNotSendable(*record); !why.isEmpty()) {
                    m_note->setInk(theme::Ink::Bad);
                    m_note->setText(why);
                    return;
                }
                // As it was before it failed.
                loaded.record.headers.removeIf([](const models::client::Header& header) {
                    return models::deadletters::isFailureHeader(header.name);
                });
                loaded.record.partition = letter->partition;
                loaded.record.timestampMs = letter->timestampMs > 0 ? letter->timestampMs : record->timestampMs;
            }
            showLoaded(loaded, number);
        });
}

void SendPage::showLoaded(const LoadedMessage& loaded, quint64 number) {
    auto promise = std::make_shared<QPromise<Opened>>();
    promise->start();
    promise->future().then(this, [this, loaded, number](const Opened& opened) {
        if (number != m_request)
            return;
        m_loaded = loaded;
        m_loaded->sentBack = opened.sentMs >= 0;
        m_form->show(loaded.record, opened.key, opened.value);
        const QString from =
            tr("%1 on %2, partition %3, offset %4, %5")
                .arg(loaded.topic, m_session->name(), QString::number(loaded.fromPartition),
                     models::format::count(loaded.record.offset),
                     loaded.record.timestampMs < 0 ? tr("no timestamp")
                                                   : models::format::dateTime(loaded.record.timestampMs));
        m_note->setText(loaded.deadLetter
                            ? tr("From %1. It goes back without its error headers; the dead letter stays.").arg(from)
                            : tr("From %1. Sending creates a new message; the original stays.").arg(from));
        if (opened.sentMs >= 0) {
            m_note->setInk(theme::Ink::Warn);
            m_note->setText(m_note->text() + u'\n' +
                            tr("Already sent back at %1. Sending it again creates a duplicate.")
                                .arg(models::format::dateTime(opened.sentMs)));
        }
        if (!opened.why.isEmpty()) {
            m_note->setInk(theme::Ink::Warn);
            m_note->setText(m_note->text() + u'\n' +
                            tr("The value cannot be edited field by field. %1").arg(opened.why));
        }
    });
    // Its schema may have to be fetched.
    models::task::start([promise, loaded, key = m_decoding->decoder(true), value = m_decoding->decoder(false),
                         config = m_session->config().client, database = m_database] {
        const auto& record = loaded.record;
        Opened opened{editableOf(record, true, *key), nullptr, {}};
        opened.value = editableOf(record, false, *value, &opened.why);
        if (loaded.deadLetter && database) {
            models::replay::ReplayStore store(database);
            for (const auto& sent :
                 models::replay::sentBackFrom(store, config, loaded.topic).value_or(QList<models::replay::SentBack>()))
                if (sent.range.partition == loaded.fromPartition && record.offset >= sent.range.first &&
                    record.offset < sent.range.until && opened.sentMs < 0)
                    opened.sentMs = sent.whenMs;
        }
        promise->addResult(opened);
        promise->finish();
    });
}

void SendPage::showChanges() {
    if (!m_loaded || !m_form->problem().isEmpty()) {
        m_changed->setText({});
        return;
    }
    const auto message = m_form->message(m_place.name);
    auto now = m_loaded->record;
    now.key = message.key;
    now.value = message.value;
    now.headers = message.headers;
    const models::messages::Decoders decoders{m_decoding->decoder(true), m_decoding->decoder(false)};
    models::task::run(
        this,
        [was = m_loaded->record, now, decoders] { return models::messages::compare(was, now, decoders, decoders); },
        [this, number = m_request](const models::messages::Comparison& comparison) {
            if (number != m_request || !m_loaded)
                return;
            QStringList lines;
            for (const auto& line : comparison.lines)
                if (!line.group && line.state != models::messages::ComparedLine::State::Same)
                    lines << (line.left.isEmpty()    ? tr("%1  new: %2").arg(line.path, line.right.left(200))
                              : line.right.isEmpty() ? tr("%1  removed").arg(line.path)
                                                     : QStringLiteral("%1  %2 \u2192 %3")
                                                           .arg(line.path, line.left.left(200), line.right.left(200)));
            const auto more = lines.size() - kChangesShown;
            m_changed->setInk(lines.isEmpty() ? theme::Ink::Secondary : theme::Ink::Primary);
            m_changed->setText(
                lines.isEmpty()
                    ? tr("No changes yet")
                    : (lines.mid(0, kChangesShown) +
                       (more > 0 ? QStringList(tr("and %n more", nullptr, static_cast<int>(more))) : QStringList()))
                          .join(u'\n'));
        });
}

void SendPage::send() {
    auto message = m_form->message(m_place.name);
    if (m_loaded) {
        message.basedOn = tr("%1, partition %2, offset %3")
                              .arg(m_loaded->topic, QString::number(m_loaded->fromPartition),
                                   models::format::count(m_loaded->record.offset));
        message.sentBefore = m_loaded->sentBack;
        message.original = std::make_shared<const models::replay::EditedOriginal>(
            models::replay::EditedOriginal{m_loaded->topic,
                                           m_loaded->fromPartition,
                                           m_loaded->record,
                                           {m_decoding->decoder(true), m_decoding->decoder(false)}});
    }
    m_flow->start(
        message, false, [this, loaded = m_loaded, config = m_session->config().client, database = m_database] {
            if (!loaded || !loaded->deadLetter || !database)
                return;
            if (m_loaded && m_loaded->topic == loaded->topic && m_loaded->fromPartition == loaded->fromPartition &&
                m_loaded->record.offset == loaded->record.offset) {
                m_loaded->sentBack = true;
                m_note->setInk(theme::Ink::Good);
                m_note->setText(tr("Sent back. Sending it again creates a duplicate."));
            }
            // Marked among the dead letters, also after a restart.
            models::task::start([loaded, config, database] {
                models::replay::ReplayStore store(database);
                (void)models::replay::noteSentBack(store, config, loaded->topic, loaded->fromPartition,
                                                   loaded->record.offset);
            });
        });
}

void SendPage::fillTopics() {
    const auto topics = m_session->topics();
    QStringList names = topics ? topics->names(false) : QStringList();
    if (!m_place.name.isEmpty() && !names.contains(m_place.name))
        names.prepend(m_place.name);
    m_topics->setChoices(names);
    m_topics->setCurrentText(m_place.name);
    const auto* topic = topics ? topics->find(m_place.name) : nullptr;
    m_form->setPartitions(topic != nullptr ? static_cast<int>(topic->partitions.size()) : 0);
    if (m_place.name.isEmpty() && !names.isEmpty() && isVisible())
        open({m_place.cluster, QStringLiteral("send"), {}, {}});
}

void SendPage::check() {
    // Next to selected messages, "Send message" would be taken for the button that sends them.
    m_formCard->setHidden(m_replay->sendsSelection() && m_place.view.contains(QStringLiteral("selection")));
    QString refusal = m_form->problem();
    if (m_place.name.isEmpty())
        refusal = tr("Select a topic first");
    else if (m_formCard->isHidden())
        refusal = tr("Show the plan to send the selected messages");
    else if (const auto refused = m_changes->refusal())
        refusal = shell::whatFailed(*refused);
    m_send->setRefusal(refusal);
    m_again->setRefusal(m_session->state() == models::session::SessionState::Idle ? tr("The cluster is not connected") : QString());
    showState();
}

/// A form that leads nowhere is not shown: there is a topic, or a word on why there is none.
void SendPage::showState() {
    using models::session::SessionState;
    auto* state = m_stack->state();
    const QString cluster = m_session->name();
    if (!m_place.name.isEmpty()) {
        m_stack->showContent();
        return;
    }
    if (!m_session->topics())
        shell::showNoAnswerYet(state, context().actions(), *m_session, tr("Loading the topics of %1").arg(cluster),
                               m_again);
    else if (!shell::showHiddenByAcls(state, *m_session))
        state->showEmpty(tr("No topics yet"), tr("Create a topic first."), nullptr, QStringLiteral("message"));
    m_stack->showState();
}

shell::PageHeader SendPage::header() const {
    shell::PageHeader header;
    header.title = m_place.name.isEmpty() ? tr("Send") : m_place.name;
    if (m_place.name.isEmpty())
        return header;
    header.crumb = tr("Send");
    header.crumbLocation = {m_place.cluster, QStringLiteral("topics"), {}, {}};
    return header;
}

shell::Location SendPage::location() const { return m_place; }

QWidget* SendPage::firstFocus() {
    return m_formCard->isHidden() ? static_cast<QWidget*>(m_replay) : m_form;
}

} // namespace ui::replay
