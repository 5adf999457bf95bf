// The commands of the schemas page, and when each is possible.
#include "models/changes/change_service.h"
#include "models/registry/add_schema.h"
#include "models/registry/delete_schemas.h"
#include "models/registry/restore_schemas.h"
#include "models/registry/set_compatibility.h"
#include "models/serdes/decode.h"
#include "ui/changes/change_flow.h"
#include "ui/schemas/schema_dialog.h"
#include "ui/schemas/schemas_page.h"
#include "ui/schemas/subject_picker.h"
#include "ui/schemas/subject_view.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/card.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QComboBox>
#include <QFormLayout>

namespace ui::schemas {

using models::registry::SubjectCatalog;
using namespace Qt::StringLiterals;

void SchemasPage::makeActions() {
    auto& actions = context().actions();
    using shell::Safety;
    m_again = actions.add({.id = u"schemas.again"_s,
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = u"schemas"_s,
                           .explanation = tr("Reload the schemas"),
                           .run =
                               [this] {
                                   follow();
                                   m_catalog->refresh();
                                   m_view->readTopicsAgain();
                               }},
                          this);
    actions.add({.id = u"schemas.filter"_s,
                 .text = tr("Filter the list"),
                 .context = u"schemas"_s,
                 .run = [this] { m_picker->search()->setFocus(Qt::ShortcutFocusReason); }},
                this);
    m_new = actions.add({.id = u"schemas.new"_s,
                         .text = tr("New subject…"),
                         .key = QKeySequence(tr("Ctrl+N")),
                         .context = u"schemas"_s,
                         .safety = Safety::Changes,
                         .explanation = tr("Register the first schema of a subject"),
                         .run = [this] { addSchema(true); }},
                        this);
    m_add = actions.add({.id = u"schemas.add"_s,
                         .text = tr("New version…"),
                         .key = QKeySequence(tr("Ctrl+E")),
                         .context = u"schemas"_s,
                         .safety = Safety::Changes,
                         .explanation = tr("Add or change a field, and see which consumers that would break"),
                         .run = [this] { addSchema(false); }},
                        this);
    m_level = actions.add({.id = u"schemas.level"_s,
                           .text = tr("Compatibility…"),
                           .key = QKeySequence(tr("Ctrl+L")),
                           .context = u"schemas"_s,
                           .safety = Safety::Changes,
                           .explanation = tr("What a new version of this subject must be able to read"),
                           .run = [this] { setLevel(false); }},
                          this);
    m_levelOfAll = actions.add({.id = u"schemas.levelOfAll"_s,
                                .text = tr("Default compatibility…"),
                                .context = u"schemas"_s,
                                .safety = Safety::Changes,
                                .explanation = tr("For subjects that have no level of their own"),
                                .run = [this] { setLevel(true); }},
                               this);
    m_delete = actions.add({.id = u"schemas.delete"_s,
                            .text = tr("Delete…"),
                            .key = QKeySequence(tr("Del")),
                            .context = u"schemas"_s,
                            .safety = Safety::Changes,
                            .explanation = tr("Old messages can still be read, and the schema can be restored"),
                            .run = [this] { remove(false); }},
                           this);
    m_deletePermanently =
        actions.add({.id = u"schemas.deleteForGood"_s,
                     .text = tr("Delete permanently…"),
                     .key = QKeySequence(tr("Shift+Del")),
                     .context = u"schemas"_s,
                     .safety = Safety::Destructive,
                     .explanation = tr("Messages written with this schema will no longer be readable"),
                     .run = [this] { remove(true); }},
                    this);
    m_restore = actions.add({.id = u"schemas.restore"_s,
                             .text = tr("Restore…"),
                             .context = u"schemas"_s,
                             .safety = Safety::Changes,
                             .explanation = tr("Registers a deleted schema again, with its ID"),
                             .run = [this] { restore(); }},
                            this);
    m_topic = actions.add({.id = u"schemas.topic"_s,
                           .text = tr("Open its topic"),
                           .key = QKeySequence(tr("Ctrl+O")),
                           .context = u"schemas"_s,
                           .explanation = tr("Show messages written with this schema"),
                           .run = [this] { context().go({m_place.cluster, u"messages"_s, topics().value(0), {}}); }},
                          this);
    m_send = actions.add({.id = u"schemas.send"_s,
                          .text = tr("Send a message"),
                          .key = QKeySequence(tr("Ctrl+Return")),
                          .context = u"schemas"_s,
                          .explanation = tr("Compose a message from a sample of this schema"),
                          .run = [this] { composeMessage(); }},
                         this);
    m_copy = actions.add({.id = u"schemas.copy"_s,
                          .text = tr("Copy schema"),
                          .key = QKeySequence(tr("Ctrl+Shift+C")),
                          .context = u"schemas"_s,
                          .icon = u"copy"_s,
                          .explanation = tr("The version shown, as stored in the registry"),
                          .run =
                              [this] {
                                  if (const auto shown = m_view->parsed(chosenVersion()))
                                      context().copy(QString::fromUtf8(shown->version.schema.text), tr("the schema"));
                              }},
                         this);
    m_deleted = actions.add({.id = u"schemas.deleted"_s,
                             .text = tr("Show deleted"),
                             .key = QKeySequence(tr("Ctrl+I")),
                             .context = u"schemas"_s,
                             .explanation = tr("List subjects that were deleted and can be restored"),
                             .run =
                                 [this] {
                                     listSubjects(false);
                                     emit locationChanged();
                                 }},
                            this);
    m_deleted->setCheckable(true);
}

void SchemasPage::refresh() {
    const auto refused = m_service ? m_service->refusal({.registry = true}) : std::nullopt;
    const QString blocked = refused ? shell::whatFailed(*refused)
                            : m_catalog->state() != SubjectCatalog::State::Known
                                ? tr("There is no schema registry to change")
                                : QString();
    const auto* chosen = facts();
    const QString none = tr("Select a subject first");
    const auto& detail = m_catalog->detail();
    const bool known = chosen && detail.name == chosen->name;
    m_new->setRefusal(blocked);
    m_levelOfAll->setRefusal(blocked);
    for (auto* action : {m_level, m_deletePermanently})
        action->setRefusal(!blocked.isEmpty() ? blocked : chosen ? QString() : none);
    m_delete->setRefusal(!blocked.isEmpty() ? blocked
                         : !chosen          ? none
                         : chosen->deleted  ? tr("It is already deleted")
                                            : QString());
    m_restore->setRefusal(!blocked.isEmpty()                   ? blocked
                          : !chosen                            ? none
                          : !known || detail.deleted.isEmpty() ? tr("None of its versions is deleted")
                                                               : QString());
    m_send->setRefusal(!chosen ? none : chosen->deleted ? tr("The subject is deleted") : QString());
    const QString unloaded = chosen ? tr("The schema has not been loaded") : none;
    const bool isLoaded = m_view->parsed(chosenVersion()) != nullptr;
    m_copy->setRefusal(isLoaded ? QString() : unloaded);
    m_add->setRefusal(blocked.isEmpty() && !isLoaded ? unloaded : blocked);
    m_topic->setRefusal(topics().isEmpty() ? tr("No topic matches this subject") : QString());
    emit headerChanged();
}

void SchemasPage::composeMessage() {
    shell::Location place{m_place.cluster, u"send"_s, topics().value(0), {{u"subject"_s, m_subject}}};
    const auto alive = m_catalog->detail().name == m_subject ? m_catalog->detail().alive() : QList<int>();
    if (alive.contains(chosenVersion()) && chosenVersion() != alive.last())
        place.view.insert(u"version"_s, QString::number(chosenVersion()));
    context().goInNewTab(place);
}

void SchemasPage::addSchema(bool newSubject) {
    const QString name = newSubject ? QString() : m_subject;
    const auto& detail = m_catalog->detail();
    SchemaDialog::Start start{name};
    if (const auto shown = m_view->parsed(chosenVersion()); shown && !newSubject) {
        start.schema = shown->version.schema;
        start.latest = detail.alive().isEmpty() ? nullptr : m_view->parsed(m_view->latestVersion());
        start.nextVersion = detail.versions.last() + 1;
        start.level = detail.effectiveLevel(m_catalog->level());
    }
    auto* dialog = new SchemaDialog(m_catalog, start, this);
    dialog->setReaders(m_view->readers());
    connect(m_view, &SubjectView::readersChanged, dialog, [this, dialog] { dialog->setReaders(m_view->readers()); });
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater); // it belongs to the window
    connect(dialog, &SchemaDialog::requested, this, [this, dialog, name](const models::registry::AddSchema& change) {
        m_unregistered.insert(name, change);
        m_flow->startFrom(
            dialog, change, [dialog](const models::Error& error) { dialog->setRefused(error); },
            [this, name, registered = change.subject] {
                m_unregistered.remove(name);
                m_place.name = registered; // It is not listed yet.
                showSubject(registered);
                emit locationChanged();
            });
    });
    connect(dialog, &SchemaDialog::discarded, this, [this, name] { m_unregistered.remove(name); });
    if (m_unregistered.contains(name))
        dialog->resume(m_unregistered.value(name));
    dialog->open();
}

void SchemasPage::setLevel(bool ofAll) {
    const QString name = ofAll ? QString() : m_subject;
    const auto& detail = m_catalog->detail();
    const QString now = ofAll ? m_catalog->level() : detail.name == name ? detail.level : QString();
    auto* dialog = new widgets::Dialog(tr("Compatibility"),
                                       ofAll ? tr("For all subjects without a level of their own.")
                                             : tr("For %1.").arg(models::serdes::safeText(name)),
                                       this);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater); // it belongs to the window
    auto* box = new QComboBox(dialog);
    box->setAccessibleName(tr("Level"));
    if (!ofAll)
        box->addItem(tr("Default (%1)").arg(levelName(m_catalog->level())), QString());
    for (const auto& level : models::registry::kLevels)
        box->addItem(levelName(level), level);
    box->setCurrentIndex(std::max(0, box->findData(now)));
    auto* form = widgets::formLayout();
    form->addRow(tr("Level"), box);
    dialog->body()->addLayout(form);
    auto* meaning = new widgets::PlainLabel({}, dialog, theme::Face::Small, theme::Ink::Secondary);
    meaning->setWordWrap(true);
    meaning->lines(2);
    dialog->body()->addWidget(meaning);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* go = dialog->addChoice(tr("Show the plan"), theme::ButtonKind::Primary, [this, dialog, box, name] {
        m_flow->startFrom(dialog, models::registry::SetCompatibility{name, box->currentData().toString()});
    });
    const auto explain = [this, box, meaning, go, now] {
        const QString level = box->currentData().toString();
        meaning->setText(levelMeaning(level.isEmpty() ? m_catalog->level() : level));
        go->setEnabled(level != now);
    };
    connect(box, &QComboBox::currentIndexChanged, dialog, explain);
    explain();
    dialog->open();
    box->setFocus();
}

void SchemasPage::remove(bool permanent) {
    // With an earlier version chosen it is that one; with the newest all of the subject.
    const auto& detail = m_catalog->detail();
    const auto versions = permanent ? detail.versions : detail.alive();
    models::registry::DeleteSchemas change{m_subject, {}, permanent};
    if (detail.name == m_subject && versions.size() > 1 && chosenVersion() != versions.last() &&
        versions.contains(chosenVersion()))
        change.versions = {chosenVersion()};
    m_flow->start(change);
}

void SchemasPage::restore() {
    const auto& detail = m_catalog->detail();
    const int chosen = chosenVersion();
    m_flow->start(models::registry::RestoreSchemas{
        m_subject,
        detail.deleted.contains(chosen) && !detail.alive().isEmpty() ? QList<int>{chosen} : detail.deleted,
        {}});
}

} // namespace ui::schemas
