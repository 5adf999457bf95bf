// The commands of the schemas page, and when each is possible.
#include "models/changes/change_service.h"
#include "models/registry/add_schema.h"
#include "models/registry/delete_schemas.h"
#include "models/registry/restore_schemas.h"
#include "models/registry/set_compatibility.h"
#include "models/registry/subject_table_model.h"
#include "models/serdes/decode.h"
#include "ui/changes/change_flow.h"
#include "ui/schemas/schema_dialog.h"
#include "ui/schemas/schemas_page.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/card.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QFormLayout>

namespace ui::schemas {

using models::registry::SubjectCatalog;
using namespace Qt::StringLiterals;

QString SchemasPage::levelMeaning(const QString& level) {
    static const QHash<QString, const char*> meanings{
        {u"NONE"_s, QT_TRANSLATE_NOOP("Schemas", "Any schema is accepted.")},
        {u"BACKWARD"_s,
         QT_TRANSLATE_NOOP("Schemas",
                           "A new version can read messages written with the previous one. Update consumers first.")},
        {u"BACKWARD_TRANSITIVE"_s,
         QT_TRANSLATE_NOOP("Schemas",
                           "A new version can read messages written with any earlier one. Update consumers first.")},
        {u"FORWARD"_s,
         QT_TRANSLATE_NOOP("Schemas",
                           "The previous version can read messages written with the new one. Update producers first.")},
        {u"FORWARD_TRANSITIVE"_s,
         QT_TRANSLATE_NOOP("Schemas",
                           "All earlier versions can read messages written with the new one. Update producers first.")},
        {u"FULL"_s, QT_TRANSLATE_NOOP("Schemas", "The new and previous versions can read each other's messages.")},
        {u"FULL_TRANSITIVE"_s,
         QT_TRANSLATE_NOOP("Schemas", "The new version and all earlier ones can read each other's messages.")}};
    const auto found = meanings.constFind(level);
    return found == meanings.cend() ? QString() : QCoreApplication::translate("Schemas", *found);
}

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
                               }},
                          this);
    actions.add({.id = u"schemas.filter"_s,
                 .text = tr("Filter the list"),
                 .context = u"schemas"_s,
                 .run = [this] { m_search->setFocus(Qt::ShortcutFocusReason); }},
                this);
    m_new = actions.add({.id = u"schemas.new"_s,
                         .text = tr("Register schema…"),
                         .key = QKeySequence(tr("Ctrl+N")),
                         .context = u"schemas"_s,
                         .safety = Safety::Changes,
                         .explanation = tr("For a subject that has none yet"),
                         .run = [this] { addSchema(true); }},
                        this);
    m_add =
        actions.add({.id = u"schemas.add"_s,
                     .text = tr("New version…"),
                     .key = QKeySequence(tr("Ctrl+E")),
                     .context = u"schemas"_s,
                     .safety = Safety::Changes,
                     .explanation = tr("Starts from the version shown; the registry checks it before anything changes"),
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
                           .run =
                               [this] {
                                   if (const int row = m_model->rowOfKey(subject()); row >= 0)
                                       context().go(
                                           {m_place.cluster, u"messages"_s, m_model->rowAt(row).topics.value(0), {}});
                               }},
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
                                  if (const auto* version = m_catalog->text(subject(), chosenVersion()))
                                      context().copy(QString::fromUtf8(version->schema.text), tr("the schema"));
                              }},
                         this);
    m_deleted = actions.add({.id = u"schemas.deleted"_s,
                             .text = tr("Show deleted"),
                             .key = QKeySequence(tr("Ctrl+I")),
                             .context = u"schemas"_s,
                             .explanation = tr("List subjects that were deleted and can be restored"),
                             .run =
                                 [this] {
                                     takeSubjects();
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
    for (auto* action : {m_add, m_level, m_deletePermanently})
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
    m_copy->setRefusal(chosen ? QString() : none);
    const int row = m_model->rowOfKey(subject());
    m_topic->setRefusal(row >= 0 && !m_model->rowAt(row).topics.isEmpty() ? QString()
                                                                          : tr("No topic matches this subject"));
    emit headerChanged();
}

void SchemasPage::composeMessage() {
    const int row = m_model->rowOfKey(subject());
    if (row < 0)
        return;
    shell::Location place{m_place.cluster, u"send"_s, m_model->rowAt(row).topics.value(0), {{u"subject"_s, subject()}}};
    const auto alive = m_catalog->detail().name == subject() ? m_catalog->detail().alive() : QList<int>();
    if (alive.contains(chosenVersion()) && chosenVersion() != alive.last())
        place.view.insert(u"version"_s, QString::number(chosenVersion()));
    context().goInNewTab(place);
}

void SchemasPage::addSchema(bool newSubject) {
    const QString name = newSubject ? QString() : subject();
    const auto* version = name.isEmpty() ? nullptr : m_catalog->text(name, chosenVersion());
    auto* dialog = new SchemaDialog(m_catalog, name, version ? version->schema : models::registry::SchemaDraft(), this);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater); // it belongs to the window
    connect(dialog, &SchemaDialog::requested, this, [this, dialog, name](const models::registry::AddSchema& change) {
        m_unregistered.insert(name, change);
        m_flow->startFrom(
            dialog, change, [dialog](const models::Error& error) { dialog->setRefused(error); },
            [this, name, registered = change.subject] {
                m_unregistered.remove(name);
                m_table->selectKey(registered);
            });
    });
    connect(dialog, &SchemaDialog::discarded, this, [this, name] { m_unregistered.remove(name); });
    if (m_unregistered.contains(name))
        dialog->resume(m_unregistered.value(name));
    dialog->open();
}

void SchemasPage::setLevel(bool ofAll) {
    const QString name = ofAll ? QString() : subject();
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
        box->addItem(tr("Default (%1)").arg(m_catalog->level()), QString());
    for (const auto& level : models::registry::kLevels)
        box->addItem(level, level);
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
    models::registry::DeleteSchemas change{subject(), {}, permanent};
    if (detail.name == subject() && versions.size() > 1 && chosenVersion() != versions.last() &&
        versions.contains(chosenVersion()))
        change.versions = {chosenVersion()};
    m_flow->start(change);
}

void SchemasPage::restore() {
    const auto& detail = m_catalog->detail();
    const int chosen = chosenVersion();
    m_flow->start(models::registry::RestoreSchemas{
        subject(),
        detail.deleted.contains(chosen) && !detail.alive().isEmpty() ? QList<int>{chosen} : detail.deleted,
        {}});
}

} // namespace ui::schemas
