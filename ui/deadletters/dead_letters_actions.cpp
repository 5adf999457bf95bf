// The commands of the page Dead letters.
#include "models/base/format.h"
#include "models/deadletters/dead_letter_topics.h"
#include "models/session/cluster_session.h"
#include "ui/deadletters/dead_letters_page.h"
#include "ui/deadletters/letter_details.h"
#include "ui/widgets/many.h"

#include <QMenu>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using models::session::SessionState;
namespace format = models::format;

void DeadLettersPage::makeActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("deadletters");
    m_send =
        actions.add({.id = QStringLiteral("deadletters.send"),
                     .text = tr("Send again…"),
                     .key = QKeySequence(tr("Ctrl+R")),
                     .context = here,
                     .explanation = tr(
                         "Send the selected messages to their original topic and partition again, unchanged or edited"),
                     .run = [this] { sendBack(); }},
                    this);
    m_edit = actions.add({.id = QStringLiteral("deadletters.edit"),
                          .text = tr("Edit as a draft"),
                          .key = QKeySequence(tr("Ctrl+E")),
                          .context = here,
                          .explanation = tr("Edit this message and send it to its original topic again"),
                          .run = [this] { editAndSend(); }},
                         this);
    m_open = actions.add({.id = QStringLiteral("deadletters.open"),
                          .text = tr("Open in Messages"),
                          .key = QKeySequence(tr("Ctrl+M")),
                          .context = here,
                          .explanation = tr("Show the message with all its fields, and compare it with others"),
                          .run =
                              [this] {
                                  if (const auto* letter = current())
                                      context().go({m_place.cluster,
                                                    QStringLiteral("messages"),
                                                    m_topic,
                                                    {{QStringLiteral("partition"), QString::number(letter->partition)},
                                                     {QStringLiteral("offset"), QString::number(letter->offset)},
                                                     {QStringLiteral("partitions"), QStringLiteral("all")}}});
                              }},
                         this);
    m_copy = actions.add({.id = QStringLiteral("deadletters.copy"),
                          .text = tr("Copy stack trace"),
                          .key = QKeySequence(tr("Ctrl+Shift+C")),
                          .context = here,
                          .explanation = tr("Copy the exception, its message and the stack trace"),
                          .run = [this] { context().copy(m_details->traceText(), tr("the stack trace")); }},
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
    m_readAll = actions.add({.id = u"deadletters.readAll"_s,
                             .text = tr("Read the whole topic"),
                             .context = here,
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
                     .context = here,
                     .explanation = tr("Open a topic whose name marks it as this topic's dead-letter or retry topic"),
                     .run = [this] { openRelated(); }},
                    this);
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

void DeadLettersPage::sendBack() {
    const auto letters = chosen();
    if (letters.isEmpty() || m_tools.selections == nullptr)
        return;
    models::replay::Selection selection;
    selection.topic = m_topic;
    selection.deadLetters = true;
    selection.messages = letters.size();
    selection.what = tr("%1 dead letter(s)", nullptr, widgets::many(letters.size())).arg(format::count(letters.size()));
    for (const auto& letter : letters)
        selection.ranges.append({letter.partition, letter.offset, letter.offset + 1});
    selection.ranges = models::replay::joined(selection.ranges);
    context().goInNewTab({m_place.cluster,
                          QStringLiteral("copy"),
                          m_topic,
                          {{QStringLiteral("selection"), m_tools.selections->put(selection)}}});
}

void DeadLettersPage::editAndSend() {
    const auto* letter = current();
    if (letter == nullptr || letter->group >= m_letters.groups.size()) // a long list is a moment behind
        return;
    context().goInNewTab({m_place.cluster,
                          QStringLiteral("send"),
                          m_letters.groups[letter->group].topic,
                          {{QStringLiteral("partition"), QString::number(letter->partition)},
                           {QStringLiteral("offset"), QString::number(letter->offset)},
                           {QStringLiteral("from"), m_topic}}});
}

} // namespace ui::deadletters
