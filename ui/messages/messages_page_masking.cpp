// How the Messages page applies the cluster's masks, and shows originals. The window and the search mask what they
// read, so after any change the page drops its rows and reads them again.
#include "models/client/failure_headers.h"
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/masking/mask_dialog.h"
#include "ui/masking/show_originals.h"
#include "ui/messages/compare_dialog.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/query/query_bar.h"
#include "ui/widgets/dialog.h"

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::masking::Masks;

namespace {

/// A text that changes whenever these rules would mask the topic's messages differently.
QString maskingText(const models::messages::TopicDecoding& decoding, const Masks& masks,
                    const QList<models::masking::Rule>& rules) {
    QString text = u"%1 %2 %3 "_s.arg(quintptr(decoding.decoder(true).get()))
                       .arg(quintptr(decoding.decoder(false).get()))
                       .arg(qHash(masks.key)) +
                   masks.problem;
    for (const auto& rule : rules)
        text += u'\n' + rule.topic + u' ' + toText(rule);
    return text;
}

} // namespace

void MessagesPage::makeMasking() {
    addCommand("originals"_L1, tr("Show originals"), {},
               tr("Show the masked fields of this topic until you leave it or this tab. This is recorded in History."),
               [this] { toggleOriginals(); });
    auto* rules = addCommand("masks"_L1, tr("Masking rules…"), {}, tr("Choose which fields are masked"),
                             [this] { editMasks({}); });
    if (m_tools.masks == nullptr || m_tools.changes == nullptr)
        rules->setRefusal(tr("Masking is not available for this cluster"));
    if (m_tools.masks == nullptr)
        return;
    connect(m_tools.masks, &models::masking::ClusterMasks::changed, this, [this] {
        // The user agreed to see what the earlier rules masked, and no more.
        if (m_showsOriginals && m_revealed != masks().rulesFor(m_place.name))
            m_showsOriginals = false;
        // A comparison holds its messages as the earlier rules left them.
        if (isVisible() && closeComparisons(this))
            context().notify({tr("The comparison was closed because the masking rules changed."), theme::Tone::Warn});
        applyMasks();
        advance();
    });
}

Masks MessagesPage::masks() const {
    return m_tools.masks != nullptr ? m_tools.masks->current() : Masks();
}

MaskedFields MessagesPage::maskedFieldsOf(const QString& topic) const {
    return m_showsOriginals && topic == m_place.name ? MaskedFields() : MaskedFields{masks().rulesFor(topic)};
}

bool MessagesPage::mayShowDeadLetters() {
    const auto hasDeadLetter = [](const models::messages::MessageWindow& window) {
        for (int row = 0; row < window.rowCount(); ++row) {
            const auto& record = window.row(row);
            const bool isWithheld = record.mask && !record.mask->withheld.isEmpty(); // It has lost its headers.
            if (isWithheld || models::client::deadLetterOf(record.headers))
                return true;
        }
        return false;
    };
    return m_search.isRunning() || m_mode == Mode::Sorted || hasDeadLetter(*m_window) ||
           hasDeadLetter(*m_search.results());
}

void MessagesPage::applyMasks() {
    const Masks all = masks();
    QStringList topics{m_place.name};
    for (const auto& topic : m_query.topics.mid(1))
        if (m_otherDecodings.contains(topic))
            topics << topic;
    bool changed = false;
    QList<MessageView::Source> sources;
    for (const auto& topic : std::as_const(topics)) {
        auto* decoding = decodingOf(topic);
        const MaskedFields fields = maskedFieldsOf(topic);
        sources.append({decoding,
                        decoding == m_decoding ? m_marks : decoding->findChild<models::messages::TransactionMarks*>(),
                        fields});
        const bool isRevealed = m_showsOriginals && topic == m_place.name;
        const auto differs = [&](QHash<QString, QString>& known, bool applies,
                                 const QList<models::masking::Rule>& rules) {
            const QString masking = applies && !isRevealed ? maskingText(*decoding, all, rules) : QString();
            const bool isOther = known.value(topic, masking) != masking;
            known.insert(topic, masking);
            return isOther;
        };
        const bool ownDiffer = differs(m_maskings, all.appliesTo(topic), fields.rules);
        const bool inheritedDiffer = differs(m_letterMaskings, all.mayApplyTo(topic), all.rules);
        changed = changed || ownDiffer || (inheritedDiffer && mayShowDeadLetters());
    }
    const Mode mode = m_mode;
    if (changed) {
        if (const auto* view = shownView(); view->current() != nullptr)
            m_wanted = Wanted{view->window()->idAt(view->currentRow())};
        if (m_browsed || mode == Mode::Sorted) { // The rows go at once, and are read again when the page is visible.
            m_browsed.reset();
            m_window->close();
            m_view->clearSelection();
        }
        dropResults();
        for (const auto& topic : std::as_const(topics))
            decodingOf(topic)->forgetLines();
        m_names = {};
        m_bar->field()->setNames(m_names.sorted());
        if (auto& kept = comparing().kept; kept && kept->clusterKey == m_session->key() && topics.contains(kept->topic))
            kept.reset();
    }
    m_window->setMasks(m_showsOriginals ? Masks() : all, m_decoding->decoder(true), m_decoding->decoder(false));
    m_search.setMasks(all);
    m_view->setSources(sources.mid(0, 1));
    m_found->setSources(sources);
    if (!changed)
        return;
    setMode(mode == Mode::Searching ? Mode::Waiting : mode == Mode::Sorted ? Mode::Browsing : mode);
    QMetaObject::invokeMethod(this, &MessagesPage::advance, Qt::QueuedConnection);
    refresh();
}

QStringList MessagesPage::maskedFieldNames() const {
    QStringList names;
    const Masks all = masks();
    for (const auto& topic : m_query.topics)
        for (const auto& rule : all.rulesFor(topic))
            names << rule.field;
    names.removeDuplicates();
    return names;
}

QString MessagesPage::maskingStatus() const {
    if (m_tools.masks != nullptr && m_tools.masks->isLoaded() && !masks().problem.isEmpty())
        return tr("Messages are withheld, because the masking rules could not be read");
    if (m_showsOriginals)
        return tr("Originals shown");
    const auto count = static_cast<int>(maskedFieldNames().size());
    return count == 0 ? QString() : tr("%n field(s) masked", nullptr, count);
}

void MessagesPage::toggleOriginals() {
    if (m_showsOriginals)
        return hideOriginals();
    if (m_tools.masks == nullptr)
        return;
    ui::masking::askToShowOriginals(m_tools.masks, m_place.name, u"all messages"_s, this, [this, topic = m_place.name] {
        if (topic != m_place.name || m_isHidden)
            return;
        m_showsOriginals = true;
        m_revealed = masks().rulesFor(topic);
        applyMasks();
    });
}

void MessagesPage::hideOriginals() {
    if (!std::exchange(m_showsOriginals, false))
        return;
    if (auto& kept = comparing().kept; kept && kept->clusterKey == m_place.cluster)
        kept.reset();
    closeComparisons(this);
    applyMasks();
}

void MessagesPage::editMasks(const QStringList& place) {
    if (const auto* rules = m_actions.value("masks"_L1); !rules->isEnabled())
        return context().notify({rules->refusal(), theme::Tone::Warn});
    if (m_flow == nullptr)
        m_flow = new changes::ChangeFlow(m_tools.changes, context(), this);
    const QString topic = place.isEmpty() ? m_place.name : shownTopic();
    ui::masking::openMaskDialog(m_flow, m_tools.masks, this,
                                {topic, place.isEmpty() ? QString() : models::masking::fieldOf(place),
                                 decodingOf(topic)->choice(true), decodingOf(topic)->choice(false)});
}

void MessagesPage::refuseMasked(const QString& sentence) {
    if (shownTopic() != m_place.name || !m_actions.value("originals"_L1)->isEnabled())
        return context().notify({sentence, theme::Tone::Warn});
    context().notify({sentence, theme::Tone::Warn, tr("Show originals"), [self = QPointer(this), topic = m_place.name] {
                          if (self != nullptr && self->isVisible() && self->m_place.name == topic &&
                              !self->m_showsOriginals)
                              self->toggleOriginals();
                      }});
}

} // namespace ui::messages
