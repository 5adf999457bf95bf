// What is done with many messages at once: those that are selected, or all that are listed are exported or sent again.
#include "models/audit/record_read.h"
#include "models/base/format.h"
#include "models/changes/principal.h"
#include "models/deadletters/dead_letter.h"
#include "models/messages/message_export.h"
#include "models/messages/message_window.h"
#include "models/messages/topic_decoding.h"
#include "models/session/cluster_session.h"
#include "ui/messages/compare_dialog.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/record_panes.h"
#include "ui/messages/search_panel.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/column_menu.h"
#include "ui/widgets/many.h"

#include <QJsonDocument>
#include <QMenu>

namespace ui::messages {

using models::messages::ExportFormat;
namespace format = models::format;

void MessagesPage::makeSelectionActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("messages");
    m_replay = actions.add(
        {.id = QStringLiteral("messages.replay"),
         .text = tr("Send again"),
         .key = QKeySequence(tr("Ctrl+R")),
         .context = here,
         .explanation = tr("Send the selected messages, or all search results, to any topic, unchanged or edited"),
         .run = [this] { sendAgain(); }},
        this);
    m_export = actions.add({.id = QStringLiteral("messages.export"),
                            .text = tr("Export"),
                            .key = QKeySequence(tr("Ctrl+Shift+E")),
                            .context = here,
                            .explanation = tr("Save the selected messages, or all listed ones, as JSON lines or CSV"),
                            .run = [this] { exportMessages(); }},
                           this);
    m_columns = actions.add({.id = QStringLiteral("messages.columns"),
                             .text = tr("Columns"),
                             .context = here,
                             .explanation = tr("Choose the columns of the list"),
                             .run =
                                 [this] {
                                     auto* view = shownView();
                                     view->showColumnChooser(view->viewport()->mapToGlobal(QPoint(0, 0)));
                                 }},
                            this);
    m_compare = actions.add({.id = QStringLiteral("messages.compare"),
                             .text = tr("Compare"),
                             .key = QKeySequence(tr("Ctrl+D")),
                             .context = here,
                             .explanation = tr("Show two selected messages side by side, or compare this one with the "
                                               "next you pick, in any topic or cluster"),
                             .run = [this] { compareMessages(); }},
                            this);
    actions.add({.id = QStringLiteral("messages.findInValue"),
                 .text = tr("Find in value"),
                 .key = QKeySequence(Qt::Key_F3),
                 .context = here,
                 .explanation = tr("Find text within the selected message; repeat for the next match"),
                 .run = [this] { m_panes->find(); }},
                this);
    m_panes->addTool((new widgets::Button(m_compare, theme::ButtonKind::Quiet, m_panes))->small());
    refreshSelection();
}

void MessagesPage::followSelection(MessageView* view) {
    connect(view, &MessageView::selectionChanged, this, [this] { refreshSelection(); });
    connect(view, &MessageView::stateChanged, this, [this, view] {
        const auto state = view->saveState();
        context().setState({m_place.cluster, m_place.kind, {}, {}}, QStringLiteral("columns"), QJsonDocument(state).toJson(QJsonDocument::Compact));
        for (auto* other : {m_view, m_found})
            if (other != view)
                other->restoreState(state);
    });
    view->setRowMenu([this](QMenu* menu) {
        for (auto* action : {m_copy, m_link, m_edit, m_compare, m_replay, m_export})
            menu->addAction(action);
    });
}

qint64 MessagesPage::chosenCount() const {
    const auto* view = shownView();
    return view->selectedCount() > 1 ? view->selectedCount() : view->window()->rowCount();
}

void MessagesPage::refreshSelection() {
    if (m_export == nullptr)
        return;
    const auto* view = shownView();
    const bool several = view->selectedCount() > 1;
    const QString none = tr("There are no messages");
    m_export->setRefusal(m_tools.jobs == nullptr || view->window()->rowCount() == 0 ? none : QString());
    m_export->setText(several ? tr("Export %1").arg(format::count(view->selectedCount())) : tr("Export"));
    const bool all = sendsAllFound();
    const auto ids = view->window()->topics().size() > 1 ? view->selectedIds() : QList<MessageView::Id>();
    const bool mixed = std::ranges::any_of(ids, [&](const auto& id) { return id.source != ids.first().source; });
    m_replay->setRefusal(m_tools.selections == nullptr ||
                                 (all ? view->window()->rowCount() == 0 : view->selectedCount() == 0)
                             ? tr("Select messages first")
                         : mixed ? tr("Select messages from one topic")
                                 : QString());
    const qint64 sent = several || all ? chosenCount() : 1;
    m_replay->setText(sent > 1 ? tr("Send %1 again").arg(format::count(sent)) : tr("Send again"));
    const auto& kept = comparing().kept;
    const auto* current = view->current();
    m_compare->setRefusal(view->selectedCount() > 2        ? tr("Select only two messages")
                          : !several && current == nullptr ? tr("Select a message first")
                                                           : QString());
    m_compare->setText(several                                     ? tr("Compare both")
                       : !kept || current == nullptr || isKept(*current) ? tr("Compare")
                                                                   : tr("Compare with %1 · %2", "partition, offset").arg(kept->record.partition).arg(format::count(kept->record.offset)));
    emit headerChanged();
}

bool MessagesPage::sendsAllFound() const {
    return m_search->isShown() && m_found->selectedCount() <= 1 && m_found->window()->topics().size() == 1;
}

models::messages::PinnedMessage MessagesPage::named(int row) const {
    const auto* rows = shownView()->window();
    const auto* decoding = decodingOf(rows->topicAt(row));
    return {m_session->key(),
            m_session->name(),
            rows->topicAt(row),
            rows->row(row),
            {decoding->decoder(true), decoding->decoder(false)}};
}

bool MessagesPage::isKept(const models::client::Record& record) const {
    const auto& kept = m_tools.comparing != nullptr ? m_tools.comparing->kept : m_comparing.kept;
    return kept && kept->clusterKey == m_session->key() && kept->topic == shownTopic() &&
           kept->record.partition == record.partition && kept->record.offset == record.offset;
}

/// Two that are selected; or one now, and the other when the next one is chosen.
void MessagesPage::compareMessages() {
    const auto* view = shownView();
    if (view->selectedCount() == 2) {
        const auto both = view->selectedIds();
        const auto [upper, lower] =
            std::minmax({view->window()->rowOf(both.first()), view->window()->rowOf(both.last())});
        if (upper >= 0)
            showComparison(named(upper), named(lower), this);
        else
            context().notify({tr("One of the two is no longer loaded. Select it again."), theme::Tone::Warn});
        return;
    }
    const auto* current = view->current();
    if (current == nullptr)
        return;
    auto& kept = comparing().kept;
    if (kept && !isKept(*current)) {
        showComparison(*kept, named(view->currentRow()), this);
        kept.reset();
    } else if (kept) {
        kept.reset();
        context().notify({tr("Comparison cancelled.")});
    } else {
        kept = named(view->currentRow());
        context().notify({tr("Select the message to compare with %1, in any topic, and press Compare again.")
                              .arg(nameOf(*kept, *kept))});
    }
    refreshSelection();
}

void MessagesPage::sendAgain() {
    const auto* view = shownView();
    models::replay::Selection selection;
    selection.topic = shownTopic();
    const bool found = sendsAllFound();
    if (found) {
        for (int row = 0; row < view->window()->rowCount(); ++row) {
            const auto& record = view->window()->row(row);
            selection.ranges.append({record.partition, record.offset, record.offset + 1});
        }
    } else {
        const auto topics = view->window()->topics();
        for (const auto& [partition, offset, source] : view->selectedIds()) {
            selection.ranges.append({partition, offset, offset + 1});
            selection.topic = topics.value(source); // the current message need not be among the selected ones
        }
    }
    selection.messages = selection.ranges.size();
    const auto* current = selection.topic == shownTopic() ? view->current() : nullptr;
    selection.deadLetters = (selection.topic == m_place.name && m_letters->isVisible()) ||
                            (current != nullptr && models::deadletters::deadLetterOf(current->headers));
    selection.ranges = models::replay::joined(selection.ranges);
    const QString count = format::count(selection.messages);
    // A search lists so many and counts the rest.
    const qint64 matched = found ? m_search->search()->progress().matched : 0;
    selection.what = !found ? tr("%1 selected message(s)", nullptr, static_cast<int>(selection.messages)).arg(count)
                     : matched > selection.messages
                         ? tr("the first %1 of %2 search results").arg(count, format::count(matched))
                         : tr("%1 search result(s)", nullptr, static_cast<int>(selection.messages)).arg(count);
    if (m_tools.selections != nullptr && selection.messages > 0)
        context().go({m_place.cluster,
                      QStringLiteral("send"),
                      selection.topic,
                      {{QStringLiteral("selection"), m_tools.selections->put(selection)}}});
}

void MessagesPage::exportMessages() {
    auto* view = shownView();
    if (m_tools.jobs == nullptr)
        return;
    const bool several = view->selectedCount() > 1;
    const auto records = several ? view->selectedRecords() : view->loadedRecords();
    if (records.isEmpty())
        return;
    QList<int> sources;
    for (int row = 0; row < view->window()->rowCount(); ++row)
        if (!several || view->isSelected(row))
            sources.append(view->window()->idAt(row).source);
    QList<models::messages::ExportedTopic> topics;
    for (const auto& topic : view->window()->topics())
        topics.append({topic, {decodingOf(topic)->decoder(true), decodingOf(topic)->decoder(false)}});
    static constexpr ExportFormat kFormats[] = {ExportFormat::JsonLines, ExportFormat::DecodedLines, ExportFormat::Csv,
                                                ExportFormat::ExactCsv};
    const auto where = widgets::promptForExportFile(
        this, tr("Export %1 message(s)", nullptr, widgets::many(records.size())).arg(format::count(records.size())),
        shownTopic() + QStringLiteral(".ndjson"),
        {{tr("JSON lines, as printed by samsa search"), QStringLiteral("ndjson")},
         {tr("JSON lines with decoded keys and values"), QStringLiteral("ndjson")},
         {tr("CSV for spreadsheets, with formulas disabled"), QStringLiteral("csv")},
         {tr("CSV, exact values"), QStringLiteral("csv")}});
    if (!where)
        return;
    const qint64 missing = several ? view->selectedCount() - records.size() : 0;
    const auto& [path, kind] = *where;
    QMap<QString, qint64> counts;
    for (qsizetype i = 0; i < records.size(); ++i)
        ++counts[topics.value(sources.value(i)).name];
    m_tools.jobs->start<qint64>(
        tr("Export messages in %1").arg(topics.size() == 1 ? topics.first().name : tr("%1 topics").arg(topics.size())),
        [records, sources, topics, path = path, format = kFormats[kind]](models::JobControl& control) {
            return models::messages::exportMessages(records, sources, topics, path, format, control);
        },
        this,
        [this, path = path, missing, counts](const models::Result<qint64>& written) {
            if (!written) {
                if (written.error().code != models::ErrorCode::Cancelled)
                    context().notify({shell::failureSentence(written.error()), theme::Tone::Bad});
                return;
            }
            recordExport(counts, path);
            QString text =
                tr("Saved %1 message(s) to %2", nullptr, widgets::many(*written)).arg(format::count(*written), path);
            if (missing > 0)
                text += QLatin1Char(' ') + tr("%1 selected message(s) could not be included: no longer loaded.",
                                              nullptr, widgets::many(missing))
                                               .arg(format::count(missing));
            context().notify({text, missing > 0 ? theme::Tone::Warn : theme::Tone::Good});
        });
}

void MessagesPage::recordExport(const QMap<QString, qint64>& counts, const QString& path) {
    if (m_tools.audit == nullptr)
        return;
    for (const auto& [topic, count] : counts.asKeyValueRange()) {
        const QString detail =
            tr("Saved %1 message(s) to %2", nullptr, widgets::many(count)).arg(format::count(count), path);
        models::audit::recordRead(*m_tools.audit, m_session->key(), m_session->name(), QStringLiteral("ExportMessages"),
                                  topic, detail, QStringLiteral("window"),
                                  models::changes::principalOf(m_session->config().client))
            .then(this, [this](const models::Result<qint64>& entry) {
                if (!entry)
                    context().notify({tr("The messages were saved, but the audit log could not record it: %1")
                                          .arg(entry.error().why),
                                      theme::Tone::Warn});
            });
    }
}

} // namespace ui::messages
