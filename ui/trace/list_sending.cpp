#include "ui/trace/list_sending.h"

#include "models/base/format.h"
#include "models/replay/edits.h"
#include "models/replay/order.h"
#include "models/replay/send_messages.h"
#include "ui/changes/change_flow.h"
#include "ui/sending/own_order.h"
#include "ui/sending/replay_task.h"
#include "ui/widgets/many.h"

#include <QMenu>
#include <QPointer>

namespace ui::trace {

using namespace Qt::StringLiterals;
using models::trace::ResendPart;

namespace {

QStringList idsSentBy(const ResendPart& part, const models::trace::ListTrace& list, const models::trace::Story& story,
                      const QList<qsizetype>& rows) {
    const auto isInPart = [&](qsizetype step) {
        const auto& hit = story.steps[step].hit;
        return hit.topic == part.topic && models::replay::covers(part.ranges, hit.record.partition, hit.record.offset);
    };
    QStringList ids;
    for (const qsizetype row : rows)
        if (std::ranges::any_of(list.rows[row].steps, isInPart))
            ids.append(list.rows[row].id);
    return ids;
}

QString sentIdsText(const QStringList& ids) {
    constexpr qsizetype kIdsNamedMax = 12;
    const QString named = ids.mid(0, kIdsNamedMax).join(u", ");
    return ids.size() > kIdsNamedMax ? ListSending::tr("This plan is for %1 and %2 more.")
                                           .arg(named, models::format::count(ids.size() - kIdsNamedMax))
                                     : ListSending::tr("This plan is for %1.").arg(named);
}

} // namespace

ListSending::ListSending(shell::PageContext& context, const sending::Endpoint& cluster,
                         std::shared_ptr<models::store::Database> database, models::replay::SelectionStore* selections,
                         QWidget* page)
    : QObject(page)
    , m_context(context)
    , m_cluster(cluster)
    , m_database(std::move(database))
    , m_selections(selections)
    , m_page(page)
    , m_flow(new changes::ChangeFlow(cluster.changes, context, page)) {}

void ListSending::send(const models::trace::ListTrace& list, const models::trace::Story& story,
                       const QList<qsizetype>& rows, Way way, const QPoint& menuAt) {
    const auto choice = models::trace::resendChoice(list, story, rows);
    if (choice.letters.isEmpty() && choice.sources.isEmpty())
        return m_context.notify({tr("Nothing is left to send."), theme::Tone::Info});
    if (choice.sources.size() < 2)
        return sendParts(choice.letters + choice.sources, idsSentBy(choice.sources.value(0), list, story, rows), way);
    auto* menu = new QMenu(m_page);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    qint64 letters = 0;
    for (const ResendPart& part : choice.letters)
        letters += part.messages;
    menu->addAction(tr("Which topic feeds the missing step?"))->setEnabled(false);
    for (const ResendPart& source : choice.sources) {
        QString text = tr("%1 message(s) of %2…", nullptr, widgets::many(source.messages))
                           .arg(models::format::count(source.messages), source.topic);
        if (letters > 0)
            text = tr("%1 dead letter(s), and %2", nullptr, widgets::many(letters))
                       .arg(models::format::count(letters), text);
        menu->addAction(text, this,
                        [this, way, parts = choice.letters + QList{source},
                         ids = idsSentBy(source, list, story, rows)] { sendParts(parts, ids, way); });
    }
    menu->popup(menuAt);
}

void ListSending::sendParts(const QList<ResendPart>& parts, const QStringList& ids, Way way) {
    if (way == Way::Unchanged)
        return review(parts, ids, 0);
    emit sent();
    for (const ResendPart& part : parts) {
        const QString what =
            tr("%1 traced message(s)", nullptr, widgets::many(part.messages)).arg(models::format::count(part.messages));
        m_context.goInNewTab({m_cluster.session->key(),
                              part.isLetters ? u"deadletters"_s : u"copy"_s,
                              part.topic,
                              {{u"selection"_s, m_selections->put({part.topic, what, part.ranges, part.messages})}}});
    }
}

models::replay::Order ListSending::orderFor(const ResendPart& part) const {
    auto order = sending::orderWithin(m_context, m_cluster, part.topic, part.ranges);
    if (part.isLetters) {
        models::replay::Edits back;
        back.toOriginal = true;
        order.edits = std::make_shared<const models::replay::Edits>(back);
    } else {
        order.targetTopic = part.topic;
        order.placement = models::replay::Placement::Keep;
    }
    return order;
}

void ListSending::review(const QList<ResendPart>& parts, const QStringList& ids, qsizetype step) {
    if (step == parts.size())
        return;
    models::replay::SendMessages change;
    change.order = orderFor(parts[step]);
    change.progress = std::make_shared<models::replay::ReplayContext>(m_database);
    change.source = m_cluster.changes->target().info();
    change.sourceBackends = m_cluster.changes->target().backends();
    const auto approved = [this, parts, ids, step](const models::operations::Plan& plan) {
        sending::startReplayTask(m_cluster.changes, plan, m_context, [self = QPointer(this), parts, ids, step] {
            if (!self)
                return;
            emit self->sent();
            if (self->m_page->isVisible())
                self->review(parts, ids, step + 1);
        });
    };
    QString stepText;
    if (parts.size() > 1)
        stepText = tr("This is step %1 of %2.").arg(step + 1).arg(parts.size());
    if (const ResendPart next = parts.value(step + 1); next.messages > 0)
        stepText += u' ' + tr("A plan for %1 message(s) of %2 follows.", nullptr, widgets::many(next.messages))
                               .arg(models::format::count(next.messages), next.topic);
    // The plan of dead letters names their keys.
    const QString subject = parts[step].isLetters ? QString() : sentIdsText(ids);
    m_flow->review(change, {.isCurrent = {}, .approved = approved, .step = stepText, .subject = subject});
}

} // namespace ui::trace
