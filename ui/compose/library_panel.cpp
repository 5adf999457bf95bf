#include "ui/compose/library_panel.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/base/time_zone.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/entry_list.h"
#include "ui/shell/error_text.h"
#include "ui/shell/page.h"
#include "ui/widgets/button.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::compose::SavedTemplate;
using models::compose::TemplateKind;
using models::store::Database;

namespace {

const QString kKeepsSeedKey = u"keepsSeed"_s;

QString historyTitle(const models::compose::HistoryEntry& sent) {
    if (!sent.name.isEmpty())
        return sent.name;
    if (sent.draft && sent.draft->value.format == PartFormat::Null)
        return LibraryPanel::tr("Tombstone");
    const QString start = sent.draft ? sent.draft->value.text.left(120).simplified() : QString();
    return start.isEmpty() ? sent.topic : models::format::inOrder(start);
}

ListEntry historyEntry(const models::compose::HistoryEntry& sent) {
    using models::format::count;
    ListEntry entry{.title = historyTitle(sent),
                    .detail = LibraryPanel::tr("%1 to %2").arg(count(sent.sent), sent.topic),
                    .trailing = models::format::clock(sent.atMs, false).left(5),
                    .id = sent.id};
    if (!sent.problem.isEmpty()) {
        entry.detail =
            LibraryPanel::tr("Failed after %1 of %2: %3").arg(count(sent.sent), count(sent.wanted), sent.problem);
        entry.detailInk = theme::Ink::Bad;
    } else if (sent.sent < sent.wanted) {
        entry.detail = LibraryPanel::tr("Stopped after %1 of %2").arg(count(sent.sent), count(sent.wanted));
        entry.detailInk = theme::Ink::Warn;
    }
    return entry;
}

} // namespace

LibraryPanel::LibraryPanel(Composer* composer, shell::PageContext& context, std::shared_ptr<Database> database,
                           QString clusterKey, QAction* newDraft, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_context(context)
    , m_database(std::move(database))
    , m_clusterKey(std::move(clusterKey))
    , m_layout(new QBoxLayout(QBoxLayout::TopToBottom, this))
    , m_templateCard(new widgets::Card(this)) {
    const QString unavailable = tr("Samsa's database could not be opened, so nothing is saved.");
    auto* head = cardHead(m_templateCard);
    head->addWidget(new widgets::PlainLabel(tr("Templates"), m_templateCard, theme::Face::Strong), 1);
    head->addWidget((new widgets::Button(newDraft, tr("New"), theme::ButtonKind::Quiet, m_templateCard))->small());
    m_templateList =
        new EntryList(tr("Templates"), m_database ? tr("Save a draft to use it again.") : unavailable, m_templateCard);
    m_templateCard->body()->addWidget(m_templateList);

    auto* historyCard = new widgets::Card(this);
    head = cardHead(historyCard);
    head->addWidget(new widgets::PlainLabel(tr("History"), historyCard, theme::Face::Strong));
    head->addWidget(
        (new widgets::PlainLabel(tr("click to reopen"), historyCard, theme::Face::Small, theme::Ink::Secondary))
            ->shrinkable(),
        1);
    m_historyList =
        new EntryList(tr("History"), m_database ? tr("What you send is listed here.") : unavailable, historyCard);
    m_historyList->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_historyList->setMinimumHeight(m_historyList->minimumSizeHint().height());
    historyCard->body()->addWidget(m_historyList, 1);

    m_layout->setContentsMargins({});
    m_layout->setSpacing(theme::kCardGap);
    m_layout->addWidget(m_templateCard);
    m_layout->addWidget(historyCard, 1);
    setSideBySide(false);
    addTemplateMenu();
    m_historyList->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_historyList->addAction(widgets::localAction(this, tr("Clear the history\u2026"), [this] { clearHistory(); }));
    connect(m_templateList, &EntryList::chosen, this, &LibraryPanel::templateChosen);
    connect(m_historyList, &EntryList::chosen, this, &LibraryPanel::historyChosen);
    connect(composer, &Composer::changed, this, [this] { showTemplates(); });
}

void LibraryPanel::addTemplateMenu() {
    const auto add = [this](const QString& text, Qt::Key key, void (LibraryPanel::*run)(qint64)) {
        auto* action = widgets::localAction(this, text, [this, run] {
            (this->*run)(m_templateList->entries().value(m_templateList->currentRow()).id);
        });
        action->setShortcut(key);
        action->setShortcutContext(Qt::WidgetShortcut);
        m_templateList->addAction(action);
    };
    add(tr("Rename\u2026"), Qt::Key_F2, &LibraryPanel::rename);
    add(tr("Delete\u2026"), Qt::Key_Delete, &LibraryPanel::remove);
}

void LibraryPanel::setSideBySide(bool on) {
    constexpr int kColumnWidth = 232, kTemplatesHeightMax = 400;
    m_layout->setDirection(on ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_layout->setStretch(0, on ? 1 : 0);
    m_templateCard->setMaximumHeight(on ? QWIDGETSIZE_MAX : kTemplatesHeightMax);
    setMinimumWidth(on ? 0 : kColumnWidth);
    setMaximumWidth(on ? QWIDGETSIZE_MAX : kColumnWidth);
}

void LibraryPanel::reload() {
    if (!m_database) {
        m_loaded = true;
        return;
    }
    const auto read = [database = m_database, key = m_clusterKey] {
        return std::pair(models::compose::listTemplates(*database, key, TemplateKind::Compose),
                         models::compose::listHistory(*database, key));
    };
    models::task::run(this, read, [this, number = ++m_loadNumber](const auto& lists) {
        if (number != m_loadNumber)
            return;
        const auto& [templates, history] = lists;
        if (!templates || !history)
            m_context.notify(
                {shell::failureSentence(templates ? history.error() : templates.error()), theme::Tone::Bad});
        m_templates = templates.value_or(m_templates);
        m_history = history.value_or(m_history);
        m_templateDrafts.clear();
        for (const auto& saved : std::as_const(m_templates))
            m_templateDrafts.insert(saved.id, Draft::fromJson(saved.form));
        m_loaded = true;
        showTemplates();
        showHistory();
        emit loaded();
    });
}

void LibraryPanel::showTemplates() {
    const auto& open = m_composer->current();
    QList<ListEntry> entries;
    for (const auto& saved : std::as_const(m_templates)) {
        const bool isOpen = saved.id == open.templateId;
        const Draft stored = m_templateDrafts.value(saved.id);
        const bool isEdited = isOpen && (!hasSameContent(open.draft, stored) || open.draft.count != stored.count ||
                                         open.draft.rate != stored.rate);
        entries.append({.title = saved.name,
                        .detail = saved.topic,
                        .note = isEdited ? tr("edited") : QString(),
                        .id = saved.id,
                        .isOpen = isOpen});
    }
    m_templateList->setEntries(entries);
    m_templateList->setContextMenuPolicy(entries.isEmpty() ? Qt::NoContextMenu : Qt::ActionsContextMenu);
}

void LibraryPanel::showHistory() {
    const QDate today = models::zone::today();
    QList<ListEntry> entries;
    QDate lastDay;
    for (const auto& sent : std::as_const(m_history)) {
        const QDate day = models::zone::at(sent.atMs).date();
        if (std::exchange(lastDay, day) != day)
            entries.append({.title = day == today              ? tr("Today")
                                     : day.addDays(1) == today ? tr("Yesterday")
                                                               : models::format::day(day, day.year() != today.year()),
                            .isHeading = true});
        entries.append(historyEntry(sent));
    }
    m_historyList->setEntries(entries);
}

const SavedTemplate* LibraryPanel::findTemplate(qint64 id) const {
    const auto found = std::ranges::find(m_templates, id, &SavedTemplate::id);
    return found == m_templates.end() ? nullptr : &*found;
}

std::optional<OpenDraft> LibraryPanel::templateDraft(qint64 id) const {
    const auto* saved = findTemplate(id);
    if (saved == nullptr)
        return std::nullopt;
    auto open = OpenDraft::of(m_templateDrafts.value(id));
    open.name = saved->name;
    open.templateId = id;
    open.isSeedChosen = saved->form[kKeepsSeedKey].toBool();
    if (!open.isSeedChosen) // Otherwise each use of the template would send the same IDs.
        open.draft.seed = models::compose::newSeed();
    return open;
}

std::optional<OpenDraft> LibraryPanel::historyDraft(qint64 id) const {
    const auto found = std::ranges::find(m_history, id, &models::compose::HistoryEntry::id);
    if (found == m_history.end() || !found->draft)
        return std::nullopt;
    auto open = OpenDraft::of(*found->draft);
    open.name = found->name;
    return open;
}

void LibraryPanel::write(const Write& work, const std::function<void()>& done) {
    models::task::run(
        this, [work, database = m_database] { return work(*database); },
        [this, done](const models::Result<void>& written) {
            if (!written)
                m_context.notify({shell::failureSentence(written.error()), theme::Tone::Bad});
            else if (done)
                done();
            reload();
        });
}

void LibraryPanel::askForName(const QString& title, const QString& name, qint64 ownId,
                              const std::function<void(const QString&)>& accept) {
    auto* dialog = new widgets::Dialog(title, {}, this);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    auto* field = new QLineEdit(name, dialog);
    field->setAccessibleName(tr("Template name"));
    field->setPlaceholderText(tr("Paid order"));
    field->setMaxLength(200);
    field->selectAll();
    dialog->body()->addWidget(field);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* save = dialog->addChoice(tr("Save"), theme::ButtonKind::Primary, [dialog, field, accept] {
        dialog->dismiss();
        accept(field->text().simplified());
    });
    const auto check = [this, dialog, field, save, ownId] {
        const QString typed = field->text().simplified();
        const auto same = std::ranges::find(std::as_const(m_templates), typed, &SavedTemplate::name);
        const bool isTaken = same != m_templates.cend() && same->id != ownId;
        dialog->setFooterText(isTaken ? tr("Another template has this name.") : QString());
        save->setEnabled(!typed.isEmpty() && !isTaken);
    };
    connect(field, &QLineEdit::textChanged, dialog, check);
    check();
    dialog->open();
}

void LibraryPanel::save(bool asNew) {
    const auto& open = m_composer->current();
    if (const auto* saved = findTemplate(open.templateId); saved != nullptr && !asNew)
        saveAs(saved->name);
    else
        askForName(tr("Save template"), asNew ? QString() : open.name, 0,
                   [this](const QString& name) { saveAs(name); });
}

void LibraryPanel::saveAs(const QString& name) {
    const auto& open = m_composer->current();
    if (open.holdsOriginals)
        return;
    Draft draft = open.draft;
    draft.skip = 0;
    draft.origin.reset();
    SavedTemplate saved{.name = name, .topic = draft.topic, .form = draft.toJson()};
    saved.form.insert(kKeepsSeedKey, open.isSeedChosen);
    const auto id = std::make_shared<qint64>(0);
    write(
        [saved, id, key = m_clusterKey](Database& database) -> models::Result<void> {
            *id = TRY(models::compose::saveTemplate(database, key, TemplateKind::Compose, saved));
            return {};
        },
        [this, name, draft, id, number = m_composer->draftNumber()] {
            m_context.notify({tr("Saved the template \u201c%1\u201d").arg(name), theme::Tone::Good});
            if (number != m_composer->draftNumber())
                return;
            m_composer->editOpen([&](OpenDraft& current) {
                current.name = name;
                current.templateId = *id;
                current.settled = draft;
            });
        });
}

void LibraryPanel::rename(qint64 id) {
    const auto* saved = findTemplate(id);
    if (saved == nullptr)
        return;
    askForName(tr("Rename template"), saved->name, id, [this, id](const QString& name) {
        write([id, name](Database& database) { return models::compose::renameTemplate(database, id, name); },
              [this, id, name] {
                  if (m_composer->current().templateId == id)
                      m_composer->editOpen([&name](OpenDraft& open) { open.name = name; });
              });
    });
}

void LibraryPanel::remove(qint64 id) {
    const auto* saved = findTemplate(id);
    if (saved == nullptr)
        return;
    confirm(tr("Delete the template \u201c%1\u201d?").arg(saved->name), tr("Delete template"), [this, id] {
        write([id](Database& database) { return models::compose::removeTemplate(database, id); },
              [this, id] {
                  if (m_composer->current().templateId == id)
                      m_composer->editOpen([](OpenDraft& open) {
                          open.templateId = 0;
                          open.name.clear();
                      });
              });
    });
}

void LibraryPanel::clearHistory() {
    if (!m_database)
        return;
    confirm(tr("Clear the history of this cluster?"), tr("Clear history"), [this] {
        write([key = m_clusterKey](Database& database) { return models::compose::clearHistory(database, key); });
    });
}

void LibraryPanel::confirm(const QString& question, const QString& action, const std::function<void()>& confirmed) {
    auto* dialog = new widgets::Dialog(question, tr("This cannot be undone. Messages that were sent stay."), this);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(action, theme::ButtonKind::Danger, [dialog, confirmed] {
        dialog->dismiss();
        confirmed();
    });
    dialog->open();
}

} // namespace ui::compose
