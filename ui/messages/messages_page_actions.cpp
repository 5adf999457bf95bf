// The commands of the Messages page, and when each of them is refused.
#include "models/base/format.h"
#include "models/session/cluster_session.h"
#include "ui/messages/inspector.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/result_line.h"
#include "ui/messages/search_report.h"
#include "ui/query/query_bar.h"
#include "ui/query/saved_searches.h"

#include <QMenu>

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::search::PatternKind;
using models::search::Search;
namespace format = models::format;

namespace {

/// A regular expression that matches `text` in any case.
QString inAnyCase(const QString& text) {
    QString expression = u"(?i)"_s;
    for (const QChar c : text) {
        if (c.unicode() < 128 && !c.isLetterOrNumber() && c != u' ' && c != u'_')
            expression += u'\\';
        expression += c;
    }
    return expression;
}

bool isKnownUncompacted(const models::session::ClusterSession& session, const QString& name) {
    const auto& topics = session.topics();
    const auto* topic = topics ? topics->find(name) : nullptr;
    return topic != nullptr && topic->retention && !topic->retention->cleanupPolicy.contains(u"compact");
}

} // namespace

shell::Action* MessagesPage::addCommand(QLatin1String name, const QString& text, const QKeySequence& key,
                                        const QString& explanation, const std::function<void()>& run) {
    return m_actions[name] = context().actions().add({.id = u"messages."_s + name,
                                                      .text = text,
                                                      .key = key,
                                                      .context = u"messages"_s,
                                                      .explanation = explanation,
                                                      .run = run},
                                                     this);
}

void MessagesPage::makeSearchActions() {
    addCommand("find"_L1, tr("Find messages"), tr("Ctrl+F"), tr("Search by text, regular expression or condition"),
               [this] {
                   m_bar->field()->setFocus(Qt::ShortcutFocusReason);
                   m_bar->field()->selectAll();
               });
    addCommand("search"_L1, tr("Search"), tr("Ctrl+Return"), tr("Run the query"), [this] { submit(false); });
    addCommand("searchMore"_L1, tr("Add a filter"), tr("Ctrl+Shift+F"),
               tr("Limit the time or the partitions, choose where to start, or add topics"),
               [this] { m_bar->showFilterMenu(); });
    addCommand("searchTopics"_L1, tr("Search more topics…"), {},
               tr("Search for a customer or an order in several topics"),
               [this] { m_bar->edit(query::Limit::Topics); });
    addCommand("searchStop"_L1, tr("Stop the search"), tr("Ctrl+."), tr("Stop the search. You can continue it later."),
               [this] { m_search.stop(); });
    addCommand("searchContinue"_L1, tr("Continue the search"), tr("Ctrl+Shift+Return"),
               tr("Continue where the search stopped, or search the messages that arrived since"),
               [this] { m_search.goOn(); });
    addCommand("searchLocal"_L1, tr("Search only local data"), {},
               tr("Skip the messages that tiered storage has moved off the brokers"),
               [this] { m_search.continueWith(models::search::RemoteData::LocalOnly); });
    addCommand("searchRemote"_L1, tr("Search remote data too"), {}, tr("Also read the messages in remote storage"),
               [this] { m_search.continueWith(models::search::RemoteData::Unchecked); });
    addCommand("searchClose"_L1, tr("Clear the search"), tr("Ctrl+Backspace"),
               tr("Remove the text, the time range and other topics, and browse the topic"), [this] {
                   query::Query query = m_query;
                   query.text = query.since = query.until = query.unreadPartitions = QString();
                   query.topics = query.topics.mid(0, 1);
                   if (!query.problem().isEmpty())
                       query.start = {};
                   m_wanted.reset();
                   apply(query, true);
               });
    addCommand("searchAnyCase"_L1, tr("Ignore case"), {}, tr("Search again, ignoring upper and lower case"),
               [this] { searchFor(PatternKind::Regex, inAnyCase(m_query.text)); });
    addCommand("searchAsCondition"_L1, tr("Search as a condition"), {},
               tr("Search again, treating the text as a condition on fields"),
               [this] { searchFor(PatternKind::Condition, m_query.text); });
    addCommand("searchSave"_L1, tr("Save this search…"), {}, tr("Save this search with a name"), [this] {
        const auto query = m_bar->query();
        ui::query::SavedSearches(context(), m_place)
            .save({m_place.cluster, m_place.kind, m_place.name, query.toView()},
                  query.text.isEmpty() ? query.sentence() : query.text, this);
    });
    addCommand("searchSaved"_L1, tr("Saved searches"), {}, tr("Run a saved search, or save this one"),
               [this] { showSavedSearches(); });
}

void MessagesPage::showSavedSearches() {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    ui::query::SavedSearches(context(), m_place).fill(menu, [this](const shell::Location& place) {
        if (place == location()) // Opening the place that is shown would not run it.
            apply(m_query, true);
        else
            context().go(place);
    });
    menu->addAction(m_actions.value("searchSave"_L1));
    menu->popup(m_bar->mapToGlobal(QPoint(m_bar->width() - menu->sizeHint().width(), m_bar->height())));
}

void MessagesPage::makeListActions() {
    addCommand("live"_L1, tr("Live"), tr("Ctrl+L"), tr("Show new messages, or new matches, as they arrive"), [this] {
        const bool live = m_actions.value("live"_L1)->isChecked();
        if (live && m_mode == Mode::Sorted)
            apply(m_query, true);
        m_window->setLive(live);
        if (live && m_mode == Mode::Browsing)
            m_actions.value("newest"_L1)->trigger();
        refresh();
    })->setCheckable(true);
    addCommand("newest"_L1, tr("Newest message"), tr("Ctrl+End"), tr("Go to the newest message"), [this] {
        if (m_query.start.kind != query::Start::Kind::Newest || m_mode == Mode::Sorted) {
            query::Query query = m_bar->query().text == m_query.text ? m_bar->query() : m_query;
            query.start = {};
            m_wanted.reset();
            apply(query, true);
        }
        m_window->goToEnd();
        m_view->goToEnd();
    });
    addCommand("again"_L1, tr("Refresh"), tr("F5"), tr("Run the query again"), [this] {
        if (m_session->state() == models::session::SessionState::Failed)
            return m_session->refresh();
        m_browsed.reset();
        apply(m_query, true);
    });
    addCommand("columns"_L1, tr("Columns"), {}, tr("Choose the columns of the list"), [this] {
        shownView()->showColumnChooser(m_line->mapToGlobal(QPoint(m_line->width() - 160, theme::kControlHeight)));
    });
    addCommand("sort"_L1, tr("Sort by…"), {}, tr("Sort the list by a column. Choose it again to reverse the order."),
               [this] {
                   auto* menu = new QMenu(this);
                   menu->setAttribute(Qt::WA_DeleteOnClose);
                   shownView()->fillSortMenu(menu);
                   menu->popup(m_line->mapToGlobal(m_line->rect().bottomLeft()));
               });
    addCommand("export"_L1, tr("Export…"), tr("Ctrl+Shift+E"),
               tr("Save the listed or the selected messages as CSV or JSON lines"), [this] { exportMessages(); });
    addCommand("copyToCluster"_L1, tr("Copy to a cluster…"), {},
               tr("Copy what the query finds, or the selected messages, to another cluster"),
               [this] { replayChosen(true); });
    addCommand("replay"_L1, tr("Send again…"), tr("Ctrl+R"),
               tr("Send the selected messages, or all search results, to any topic, unchanged or edited"),
               [this] { replayChosen(false); });
    addCommand("letters"_L1, tr("Dead letters"), tr("Ctrl+Shift+X"),
               tr("Show why these messages failed, repair them and send them again"),
               [this] { context().go({m_place.cluster, u"deadletters"_s, m_place.name, {}}); });
    addCommand("send"_L1, tr("Send a message"), {}, tr("Compose a new message for this topic"),
               [this] { context().goInNewTab({m_place.cluster, u"send"_s, m_place.name, {}}); });
}

void MessagesPage::makeMessageActions() {
    addCommand("copy"_L1, tr("Copy message"), tr("Ctrl+Shift+C"),
               tr("Copy the selected message as JSON, with its fields decoded"), [this] {
                   m_inspector->withRecord(
                       [](const auto& record, const auto& topic) {
                           return models::messages::RecordCells(record, topic).toJson();
                       },
                       [this](const QString& text) { context().copy(text, tr("the message")); });
               });
    addCommand("link"_L1, tr("Copy link to message"), {},
               tr("Copy a link to this message, which you can paste into Find anything"), [this] {
                   if (const auto* record = shownView()->current())
                       context().copy(linkTo(*record).toText(), tr("a link to this message"));
               });
    const auto openInCompose = [this](QMap<QString, QString> view) {
        if (const auto* record = shownView()->current()) {
            view.insert(u"partition"_s, QString::number(record->partition));
            view.insert(u"offset"_s, QString::number(record->offset));
            context().goInNewTab({m_place.cluster, u"send"_s, shownTopic(), view});
        }
    };
    addCommand("edit"_L1, tr("Edit as a draft"), tr("Ctrl+E"), tr("Edit a copy of the selected message and send it"),
               [openInCompose] { openInCompose({}); });
    addCommand("deleteKey"_L1, tr("Delete this key…"), {},
               tr("Prepare a tombstone for the key of the selected message"),
               [openInCompose] { openInCompose({{u"tombstone"_s, u"1"_s}}); });
    addCommand("replayOne"_L1, tr("Send this message again…"), {},
               tr("Send again only the message that the inspector shows"), [this] {
                   if (const auto* view = shownView(); view->current() != nullptr)
                       replay({view->window()->idAt(view->currentRow())}, tr("%Ln selected message(s)", nullptr, 1),
                              false);
               });
    addCommand("keyHistory"_L1, tr("Key history"), tr("Ctrl+H"),
               tr("List every message with this key in a new tab, including tombstones"), [this] { showKeyHistory(); });
    addCommand("compare"_L1, tr("Compare"), tr("Ctrl+D"),
               tr("Show two selected messages side by side, or compare this one with the next you pick, in any topic "
                  "or cluster"),
               [this] { compareMessages(); });
    addCommand("findInValue"_L1, tr("Find in value"), Qt::Key_F3,
               tr("Find text within the selected message; repeat for the next match"), [this] { m_inspector->find(); });
    addCommand("findValue"_L1, tr("Find this field's value"), tr("Alt+F3"),
               tr("Search for messages in which the selected field has the same value"),
               [this] { findValue(m_inspector->currentField()); });
    addCommand("fieldColumn"_L1, tr("Show field as a column"), tr("Alt+Insert"),
               tr("Add a column for the selected field or header, or remove it"),
               [this] { toggleFieldColumn(m_inspector->currentField()); });
}

void MessagesPage::refreshActions() {
    const auto refuse = [this](QLatin1String name, const QString& reason) {
        m_actions.value(name)->setRefusal(reason);
    };
    const auto unless = [](bool allowed, const QString& reason) { return allowed ? QString() : reason; };
    const QString noTopic = unless(!m_place.name.isEmpty(), tr("Select a topic first"));
    const auto typed = m_bar->query();
    const QString cannotRun = noTopic.isEmpty() ? typed.problem() : noTopic;
    refuse("search"_L1, cannotRun);
    refuse("searchSave"_L1, cannotRun.isEmpty() ? unless(typed.isSearch(), tr("Enter what to search for")) : cannotRun);
    refuse("searchStop"_L1, unless(m_search.state() == Search::State::Running, tr("No search is running")));
    refuse("searchContinue"_L1,
           unless(m_search.state() == Search::State::Over,
                  m_search.isRunning() ? tr("The search is running") : tr("There is no search to continue")));
    for (const auto name : {"searchLocal"_L1, "searchRemote"_L1})
        refuse(name, unless(m_search.remoteOffsets() > 0, tr("Only when a search has reached remote storage")));
    refuse("searchClose"_L1, unless(m_mode != Mode::Browsing, tr("No search is shown")));
    refuse("searchAnyCase"_L1, unless(dependsOnCase(m_search), tr("Only after a case-sensitive text search")));
    refuse("searchAsCondition"_L1,
           unless(looksLikeCondition(m_search), tr("Only after a search for text that is a valid condition")));
    refuse("newest"_L1, unless(!m_query.isSearch(), tr("Clear the search first")));
    refuse("letters"_L1, noTopic);

    const auto* view = shownView();
    const auto* current = view->current();
    const qsizetype selected = view->selectedCount();
    const QString noMessage = unless(current != nullptr, tr("Select a message first"));
    for (const auto name : {"copy"_L1, "link"_L1, "edit"_L1, "replayOne"_L1, "findInValue"_L1, "findValue"_L1})
        refuse(name, noMessage);
    const QString noKey =
        current == nullptr ? noMessage
                           : unless(current->key || MaskedFields::touchesKey(*current), tr("This message has no key"));
    refuse("keyHistory"_L1, noKey);
    const bool keepsAllValues = current != nullptr && isKnownUncompacted(*m_session, shownTopic());
    refuse("deleteKey"_L1, keepsAllValues ? tr("Keys can be deleted only from a compacted topic") : noKey);
    refuse("export"_L1, unless(m_tools.jobs != nullptr && view->window()->rowCount() > 0, tr("There are no messages")));
    const auto ids = view->window()->topics().size() > 1 ? view->selectedIds() : QList<MessageView::Id>();
    const QString mixed =
        unless(std::ranges::all_of(ids, [&](const auto& id) { return id.source == ids.first().source; }),
               tr("Select messages from one topic"));
    const bool hasRows = replaysAllResults() ? view->window()->rowCount() > 0 : selected > 0;
    refuse("replay"_L1, m_tools.selections == nullptr || !hasRows ? tr("Select messages first") : mixed);
    refuse("copyToCluster"_L1, selected > 1 ? mixed : noTopic.isEmpty() ? m_query.problem() : noTopic);
    const QString count = format::count(selected);
    m_actions.value("replay"_L1)->setText(selected > 1 ? tr("Send %1 again…").arg(count) : tr("Send again…"));
    m_actions.value("copyToCluster"_L1)
        ->setText(selected > 1 ? tr("Copy %1 to a cluster…").arg(count) : tr("Copy to a cluster…"));
    const auto& kept = comparing().kept;
    refuse("compare"_L1, selected > 2 ? tr("Select only two messages") : selected == 2 ? QString() : noMessage);
    m_actions.value("compare"_L1)
        ->setText(selected == 2                                     ? tr("Compare both")
                  : !kept || current == nullptr || isKept(*current) ? tr("Compare")
                                                                    : tr("Compare with partition %1, offset %2")
                                                                          .arg(kept->record.partition)
                                                                          .arg(format::count(kept->record.offset)));

    const bool isMasked = m_showsOriginals || (current != nullptr && current->mask && masks().problem.isEmpty()) ||
                          !masks().rulesFor(m_place.name).isEmpty() || masks().hidesConnectSecretsIn(m_place.name);
    refuse("originals"_L1, unless(isMasked, tr("No field of this topic is masked")));
    m_actions.value("originals"_L1)->setText(m_showsOriginals ? tr("Hide originals") : tr("Show originals"));
    m_originalsButton->setVisible(isMasked);
    emit headerChanged();
}

} // namespace ui::messages
