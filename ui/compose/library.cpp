#include "ui/compose/library.h"

#include "models/base/task.h"
#include "ui/compose/composer.h"
#include "ui/shell/error_text.h"
#include "ui/shell/page.h"
#include "ui/shell/pieces.h"
#include "ui/widgets/dialog.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QMenu>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::compose::SavedTemplate;
using models::compose::TemplateKind;
using models::store::Database;

namespace {
const QString kKeepsSeedKey = u"keepsSeed"_s;
} // namespace

Library::Library(Composer* composer, shell::PageContext& context, std::shared_ptr<Database> database,
                 QString clusterKey, QWidget* page)
    : QObject(page)
    , m_composer(composer)
    , m_context(context)
    , m_database(std::move(database))
    , m_clusterKey(std::move(clusterKey))
    , m_page(page) {}

void Library::reload() {
    if (!m_database) {
        m_loaded = true;
        return;
    }
    const auto read = [database = m_database, key = m_clusterKey] {
        const auto history = models::compose::listHistory(*database, key);
        QHash<qint64, QString> summaries;
        for (const auto& sent : history.value_or(QList<models::compose::HistoryEntry>()))
            if (sent.message && !sent.message->value.isEmpty())
                summaries.insert(sent.id, sent.message->value);
            else if (sent.draft)
                summaries.insert(sent.id, models::compose::summaryOfText(sent.draft->value.text));
        return std::tuple(models::compose::listTemplates(*database, key, TemplateKind::Compose), history, summaries);
    };
    models::task::run(this, read, [this, number = ++m_loadNumber](const auto& lists) {
        if (number != m_loadNumber)
            return;
        const auto& [templates, history, summaries] = lists;
        if (!templates || !history)
            m_context.notify(
                {shell::failureSentence(templates ? history.error() : templates.error()), theme::Tone::Bad});
        m_templates = templates.value_or(m_templates);
        if (history) {
            m_history = *history;
            m_summaries = summaries;
        }
        m_loaded = true;
        emit loaded();
    });
}

bool Library::isEdited(const SavedTemplate& saved) const {
    const Draft& open = m_composer->draft();
    const Draft stored = Draft::fromJson(saved.form);
    return !hasSameContent(open, stored) || open.count != stored.count || open.rate != stored.rate;
}

void Library::fillMenu(QMenu* menu, const QList<QAction*>& saveActions) {
    if (m_templates.isEmpty())
        menu->addAction(tr("No templates yet"))->setEnabled(false);
    for (const auto& saved : std::as_const(m_templates)) {
        const bool isOpen = saved.id == m_composer->current().templateId;
        const QString title = isOpen && isEdited(saved) ? tr("%1 (edited)").arg(saved.name) : saved.name;
        auto* entry = menu->addAction(shell::plainMenuText(title) + u'\t' + saved.topic, this,
                                      [this, id = saved.id] { emit templateChosen(id); });
        entry->setCheckable(isOpen);
        entry->setChecked(isOpen);
    }
    menu->addSeparator();
    menu->addActions(saveActions);
    if (m_templates.isEmpty())
        return;
    auto* renaming = menu->addMenu(tr("Rename"));
    auto* deleting = menu->addMenu(tr("Delete"));
    for (const auto& saved : std::as_const(m_templates)) {
        const QString name = shell::plainMenuText(saved.name);
        renaming->addAction(name, this, [this, id = saved.id] { rename(id); });
        deleting->addAction(name, this, [this, id = saved.id] { remove(id); });
    }
}

const SavedTemplate* Library::findTemplate(qint64 id) const {
    const auto found = std::ranges::find(m_templates, id, &SavedTemplate::id);
    return found == m_templates.end() ? nullptr : &*found;
}

std::optional<OpenDraft> Library::templateDraft(qint64 id) const {
    const auto* saved = findTemplate(id);
    if (saved == nullptr)
        return std::nullopt;
    auto open = OpenDraft::of(Draft::fromJson(saved->form));
    open.name = saved->name;
    open.templateId = id;
    open.isSeedChosen = saved->form[kKeepsSeedKey].toBool();
    if (!open.isSeedChosen) // Otherwise each use of the template would send the same IDs.
        open.draft.seed = models::compose::newSeed();
    return open;
}

std::optional<OpenDraft> Library::historyDraft(qint64 id) const {
    const auto found = std::ranges::find(m_history, id, &models::compose::HistoryEntry::id);
    if (found == m_history.end() || !found->draft)
        return std::nullopt;
    auto open = OpenDraft::of(*found->draft);
    open.name = found->name;
    if (open.draft.origin) { // The partition belongs to the stored message's key, and not to another one.
        open.pinnedPartition = open.draft.partition;
        open.pinnedKey = keyIdentity(open.draft.key);
    }
    return open;
}

void Library::write(const Write& work, const std::function<void()>& done) {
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

void Library::askForName(const QString& title, const QString& name, qint64 ownId,
                         const std::function<void(const QString&)>& accept) {
    auto* dialog = new widgets::Dialog(title, {}, m_page);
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

void Library::save(bool asNew) {
    const auto& open = m_composer->current();
    if (const auto* saved = findTemplate(open.templateId); saved != nullptr && !asNew)
        saveAs(saved->name);
    else
        askForName(tr("Save template"), asNew ? QString() : open.name, 0,
                   [this](const QString& name) { saveAs(name); });
}

void Library::saveAs(const QString& name) {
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

void Library::rename(qint64 id) {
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

void Library::remove(qint64 id) {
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

void Library::clearHistory() {
    if (!m_database)
        return;
    confirm(tr("Clear the history of this cluster?"), tr("Clear history"), [this] {
        write([key = m_clusterKey](Database& database) { return models::compose::clearHistory(database, key); });
    });
}

void Library::confirm(const QString& question, const QString& action, const std::function<void()>& confirmed) {
    auto* dialog = new widgets::Dialog(question, tr("This cannot be undone. Messages that were sent stay."), m_page);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(action, theme::ButtonKind::Danger, [dialog, confirmed] {
        dialog->dismiss();
        confirmed();
    });
    dialog->open();
}

} // namespace ui::compose
