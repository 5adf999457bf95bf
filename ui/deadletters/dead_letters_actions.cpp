// The commands of the page Dead letters, and how it opens and shows the plan.
#include "models/base/format.h"
#include "models/deadletters/dead_letter_topics.h"
#include "models/deadletters/own_headers.h"
#include "models/replay/order.h"
#include "models/session/cluster_session.h"
#include "ui/changes/operation_form.h"
#include "ui/changes/reproduce.h"
#include "ui/deadletters/dead_letters_page.h"
#include "ui/deadletters/letter_details.h"
#include "ui/deadletters/letter_evidence.h"
#include "ui/deadletters/letter_feed.h"
#include "ui/deadletters/letter_list.h"
#include "ui/deadletters/resend_view.h"
#include "ui/ticket/ticket_dialog.h"
#include "ui/widgets/button.h"
#include "ui/widgets/table_view.h"

#include <QMenu>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using models::deadletters::LeftOutLetters;

namespace {
constexpr QLatin1StringView kActionContext("deadletters");
}

void DeadLettersPage::makeActions() {
    auto& actions = context().actions();
    m_send = actions.add({.id = u"deadletters.send"_s,
                          .text = tr("Send again…"),
                          .key = QKeySequence(tr("Ctrl+R")),
                          .context = kActionContext,
                          .explanation = tr("Plan to send the ticked messages to their original topics again"),
                          .run = [this] { openPlan(); }},
                         this);
    m_edit = actions.add({.id = u"deadletters.edit"_s,
                          .text = tr("Edit as a draft"),
                          .key = QKeySequence(tr("Ctrl+E")),
                          .context = kActionContext,
                          .explanation = tr("Edit this message and send it to its original topic again"),
                          .run = [this] { editAndSend(); }},
                         this);
    m_open = actions.add({.id = u"deadletters.open"_s,
                          .text = tr("Open in Messages"),
                          .key = QKeySequence(tr("Ctrl+M")),
                          .context = kActionContext,
                          .explanation = tr("Show the message with all its fields, and compare it with others"),
                          .run = [this] { openInMessages(); }},
                         this);
    m_copy = actions.add({.id = u"deadletters.copy"_s,
                          .text = tr("Copy stack trace"),
                          .key = QKeySequence(tr("Ctrl+Shift+C")),
                          .context = kActionContext,
                          .explanation = tr("Copy the exception, its message and the stack trace"),
                          .run = [this] { context().copy(m_details->traceText(), tr("the stack trace")); }},
                         this);
    m_ticket = actions.add({.id = u"deadletters.ticket"_s,
                            .text = tr("Copy for a ticket…"),
                            .context = kActionContext,
                            .explanation = tr("Copy the ticked messages, or else all listed, without personal data"),
                            .run = [this] { copyForTicket({}); }},
                           this);
    m_reproduce = new changes::ReproduceCommand(
        context(), kActionContext, tr("Select a dead letter that names its original message"), m_flow, this);
    m_include = widgets::localAction(this, tr("Include them"), [this] { includeLeftOut(); });
    makeTopicActions();
}

void DeadLettersPage::makeTopicActions() {
    auto& actions = context().actions();
    m_again = actions.add({.id = u"deadletters.again"_s,
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = kActionContext,
                           .explanation = tr("Read the topic again"),
                           .run =
                               [this] {
                                   if (m_session->state() == models::session::SessionState::Failed)
                                       m_session->refresh();
                                   else
                                       read();
                                   if (const auto stage = m_resending->stage();
                                       stage == Resending::Stage::Planned || stage == Resending::Stage::Refused)
                                       m_resending->replan();
                               }},
                          this);
    m_readAll = actions.add({.id = u"deadletters.readAll"_s,
                             .text = tr("Read the whole topic"),
                             .context = kActionContext,
                             .explanation = tr("Look for dead letters among all messages of this topic"),
                             .run =
                                 [this] {
                                     m_readsAll = true;
                                     m_wantedLetter.clear();
                                     forget();
                                     catchUp();
                                 }},
                            this);
    m_related =
        actions.add({.id = u"deadletters.related"_s,
                     .text = tr("Open a dead-letter topic"),
                     .context = kActionContext,
                     .explanation = tr("Open a topic whose name marks it as this topic's dead-letter or retry topic"),
                     .run = [this] { openRelated(); }},
                    this);
    m_nameHeaders = actions.add({.id = u"deadletters.headers"_s,
                                 .text = tr("Name the failure headers…"),
                                 .context = kActionContext,
                                 .explanation = tr("Say which headers name the original message and the error"),
                                 .run = [this] { nameHeaders(); }},
                                this);
}

void DeadLettersPage::updateActions() {
    const qint64 ticked = m_list->tickedCount();
    m_send->setText(ticked > 0 ? tr("Send %1 again…").arg(models::format::count(ticked)) : tr("Send again…"));
    m_send->setRefusal(!m_tools.database ? tr("Samsa cannot open its database")
                       : ticked == 0     ? tr("Tick the messages that you want to send")
                                         : QString());
    for (auto* action : {m_edit, m_open})
        action->setRefusal(m_inspectedLetter.isEmpty() ? tr("Select a single message first") : QString());
    m_ticket->setRefusal(m_listing->rows.isEmpty() ? tr("There are no dead letters") : QString());
    const auto related = relatedTopics();
    m_related->setText(related.size() == 1 ? tr("Open %1").arg(related.first()) : tr("Open a dead-letter topic"));
    m_related->setRefusal(related.isEmpty() ? tr("No topic has a name that marks it as this topic's dead-letter topic")
                                            : QString());
    const bool listsOther = m_topic != m_place.name;
    const bool isSample = m_listing->failures.read.sampled && !m_feed->isReading();
    m_readAll->setText(listsOther ? tr("Look in %1 itself").arg(m_place.name) : tr("Read the whole topic"));
    m_readAll->setRefusal(listsOther || isSample ? QString() : tr("The whole topic has been read"));
}

void DeadLettersPage::offerReproduction() {
    const auto failure = m_failure.value_or(models::deadletters::DeadLetter());
    m_reproduce->offer(
        changes::reproductionAt(*m_session, {failure.topic, failure.partition}, failure.offset, {failure.group}));
}

QStringList DeadLettersPage::relatedTopics() const {
    const auto topics = m_session->topics();
    return topics ? models::deadletters::failureTopicsOf(*topics.data, m_place.name) : QStringList();
}

void DeadLettersPage::openRelated() {
    const auto names = relatedTopics();
    const auto go = [this](const QString& name) { context().go({m_place.cluster, u"deadletters"_s, name, {}}); };
    if (names.size() == 1) {
        go(names.first());
        return;
    }
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const auto& name : names)
        menu->addAction(name, this, [go, name] { go(name); });
    menu->popup(mapToGlobal(rect().center()));
}

void DeadLettersPage::openInMessages() {
    if (const auto letter = current())
        context().go({m_place.cluster,
                      u"messages"_s,
                      m_topic,
                      {{u"partition"_s, QString::number(letter->partition)},
                       {u"offset"_s, QString::number(letter->offset)},
                       {u"partitions"_s, u"all"_s}}});
}

void DeadLettersPage::editAndSend() {
    if (const auto letter = current())
        context().goInNewTab({m_place.cluster,
                              u"send"_s,
                              m_listing->failures.read.groups[letter->group].topic,
                              {{u"partition"_s, QString::number(letter->partition)},
                               {u"offset"_s, QString::number(letter->offset)},
                               {u"from"_s, m_topic}}});
}

void DeadLettersPage::nameHeaders() {
    changes::openOperationForm(models::deadletters::kNameHeadersOperation, {}, m_flow, this);
}

void DeadLettersPage::copyForTicket(const QStringList& selected) {
    QStringList keys = selected;
    if (selected.isEmpty())
        for (int row = 0; row < m_list->table()->model()->rowCount(); ++row)
            keys << m_list->table()->model()->index(row, 0).data(models::KeyRole).toString();
    QList<LetterRow> rows;
    for (const auto& key : std::as_const(keys))
        if (const qsizetype message = m_listing->messageOf(key); message >= 0)
            rows << m_listing->rows[message];
    if (selected.isEmpty()) {
        const auto isUnticked = [ticked = m_list->ticked()](const LetterRow& row) {
            return !models::replay::covers(ticked, row.letter.partition, row.letter.offset);
        };
        if (!std::ranges::all_of(rows, isUnticked))
            rows.removeIf(isUnticked);
        rows = withRestOfTheirRuns(rows, m_listing->rows);
    }
    ticket::copyForTicket(this, m_session->name(),
                          [rows, source = m_feed->source(), config = m_session->config().client] {
                              return evidenceOf(rows, source, config);
                          });
}

void DeadLettersPage::openPlan() {
    const Ranges letters = m_list->ticked();
    m_list->fixTicks(letters);
    if (m_resending->stage() != Resending::Stage::Planned)
        m_resending->open(m_topic, letters);
    showPlanView();
}

/// A selected letter may be an earlier one of its message, for which another letter stands now.
void DeadLettersPage::planSelection(const models::replay::Selection& selection) {
    Ranges letters;
    const auto& all = m_listing->failures.read.letters;
    for (const auto& message : m_listing->failures.messages)
        if (std::ranges::any_of(message.letters, [&](int index) {
                return models::replay::covers(selection.ranges, all[index].partition, all[index].offset);
            }))
            addLetter(letters, all[message.letter].partition, all[message.letter].offset);
    letters = models::replay::joined(letters);
    m_include->setVisible(false);
    m_list->showOnly(letters, tr("These are the dead letters that you selected."));
    m_list->fixTicks(letters);
    m_send->trigger();
}

void DeadLettersPage::showPlanView() {
    if (m_planView)
        m_planView->remove();
    m_planView = isNarrow() ? ResendView::inDialog(m_resending, this) : ResendView::inCard(m_resending, m_side);
    if (!isNarrow()) {
        static_cast<QBoxLayout*>(m_side->layout())->addWidget(m_planView->frame(), 1);
        m_planView->frame()->show();
    }
    connect(m_planView, &ResendView::showRequested, this, &DeadLettersPage::showLeftOut);
    arrangeSide();
    m_planView->takeFocus();
}

void DeadLettersPage::followPlan() {
    m_list->setLeftOut(m_resending->letters().leftOut);
    if (m_resending->stage() != Resending::Stage::Closed)
        return;
    if (const auto view = std::exchange(m_planView, nullptr)) {
        m_list->setFocus();
        view->remove();
    }
    m_list->showAll();
    m_list->releaseTicks();
    arrangeSide();
}

void DeadLettersPage::showLeftOut(const LeftOutLetters& letters) {
    m_shownReason = letters.reason;
    m_include->setVisible(letters.reason == LeftOutLetters::Reason::NewerValue ||
                          letters.reason == LeftOutLetters::Reason::AlreadySent);
    QString sentence = letters.sentence();
    if (const qsizetype listed = letters.letters.listed.size(); listed < letters.letters.count)
        sentence += u' ' + tr("These are the first %1.").arg(models::format::count(listed));
    m_list->showOnly(rangesOf(letters.letters), sentence);
    if (isNarrow()) // The dialog would cover the rows. The plan stays open, and Send again returns to it.
        std::exchange(m_planView, nullptr)->remove();
    m_list->setFocus();
}

void DeadLettersPage::includeLeftOut() {
    auto choices = m_resending->choices();
    (m_shownReason == LeftOutLetters::Reason::NewerValue ? choices.includesNewer : choices.includesSent) = true;
    m_list->showAll();
    m_resending->choose(choices);
    showPlanView();
}

} // namespace ui::deadletters
