#include "ui/backups/place_dialogs.h"

#include "models/backup/catalog.h"
#include "models/base/flag_hints.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/client/secret_parameters.h"
#include "models/masking/saved_masks.h"
#include "ui/changes/change_form.h"
#include "ui/changes/choosers.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QLineEdit>

namespace ui::backups {

using namespace Qt::StringLiterals;
using models::operations::Arguments;
using models::operations::Parameter;

namespace {

class PlaceForm : public changes::ChangeForm {
    Q_DECLARE_TR_FUNCTIONS(PlaceForm)
public:
    PlaceForm(const QString& title, const QString& text, const QString& place, changes::ChangeFlow* flow, QWidget* near)
        : ChangeForm(title, text, flow, near)
        , m_place(addInput(tr("Folder or bucket"), place,
                           tr("For Amazon S3, enter s3://BUCKET/PREFIX. For other providers, add ?endpoint=URL."),
                           [this](QLineEdit* field) {
                               return chooserFor({.name = {}, .chooser = Parameter::Chooser::Folder}, field);
                           })) {}

    QLineEdit* addInput(const QString& label, const QString& text, const QString& help,
                        const std::function<QWidget*(QLineEdit*)>& makeCompanion) {
        auto* cell = new QWidget(this);
        auto* grid = new QGridLayout(cell);
        grid->setContentsMargins({});
        grid->setVerticalSpacing(2);
        auto* field = new QLineEdit(text, cell);
        field->setAccessibleName(label);
        field->setAccessibleDescription(help);
        auto* note = new widgets::PlainLabel(help, cell, theme::Face::Small, theme::Ink::Secondary);
        note->setWordWrap(true);
        grid->addWidget(field, 0, 0);
        grid->addWidget(makeCompanion(field), 0, 1);
        grid->addWidget(note, 1, 0, 1, 2);
        grid->setColumnStretch(0, 1);
        addField(label, cell);
        return field;
    }

    QWidget* chooserFor(const Parameter& parameter, QLineEdit* field) {
        return changes::makeChooser(parameter, field, flow()->service(),
                                    [this](const models::Error& error) { setProblem(shell::whatFailed(error)); });
    }

    QLineEdit* addPassphrase(const QString& text, const QString& help) {
        m_passphrase = addInput(tr("Passphrase"), text, help, [](QLineEdit* field) {
            field->setEchoMode(QLineEdit::Password);
            auto* reveal = new QCheckBox(tr("Show"), field->parentWidget());
            connect(reveal, &QCheckBox::toggled, field,
                    [field](bool shows) { field->setEchoMode(shows ? QLineEdit::Normal : QLineEdit::Password); });
            return reveal;
        });
        return m_passphrase;
    }

    [[nodiscard]] Arguments arguments() const {
        Arguments all;
        all.add(u"place"_s, m_place->text().trimmed());
        if (!m_passphrase->text().isEmpty())
            all.add(models::client::kPassphraseParameter, m_passphrase->text());
        return all;
    }

    [[nodiscard]] models::Result<models::backup::Address> address() const {
        if (m_place->text().trimmed().isEmpty())
            return wrong(tr("Choose a folder, or enter the address of a bucket."));
        auto entered = models::backup::addressIn(arguments());
        if (!entered)
            entered.error().what = m_place->accessibleName();
        return entered;
    }

private:
    QLineEdit* m_place;
    QLineEdit* m_passphrase = nullptr;
};

} // namespace

void askForBackup(const QString& place, changes::ChangeFlow* flow, const TakeAddress& opened, QWidget* near) {
    auto* form =
        new PlaceForm(PlaceForm::tr("Open a backup"),
                      PlaceForm::tr("The backup may be of any cluster, and from any computer."), place, flow, near);
    auto* passphrase =
        form->addPassphrase({}, PlaceForm::tr("Only an encrypted backup has one. Samsa does not store it."));
    form->addChoice(PlaceForm::tr("Cancel"), theme::ButtonKind::Quiet, [form] { form->dismiss(); });
    auto* open = form->addChoice(PlaceForm::tr("Open"), theme::ButtonKind::Primary, [] {});
    const auto take = [form, open, opened](const models::Result<models::backup::Catalog>& catalog) {
        if (form->isHidden())
            return;
        open->setEnabled(true);
        form->setFooterText({});
        if (!catalog)
            return form->setProblem(shell::whatFailed(catalog.error()));
        form->dismiss();
        opened(catalog->address);
    };
    QObject::connect(open, &QAction::triggered, form, [form, open, take] {
        const auto address = form->address();
        form->setProblem(address ? QString() : shell::whatFailed(address.error()));
        if (!address)
            return;
        open->setEnabled(false);
        form->setFooterText(PlaceForm::tr("Reading\u2026"));
        models::task::run(
            form, [where = *address] { return models::backup::readCatalog(where); }, take,
            models::task::Lane::Blocking);
    });
    form->open();
    if (!place.isEmpty())
        passphrase->setFocus(Qt::TabFocusReason);
}

void askToBackUp(const models::store::BackupNote& last, const QString& passphrase, bool hasMasks,
                 changes::ChangeFlow* flow, const TakeAddress& made, QWidget* near) {
    auto* form =
        new PlaceForm(PlaceForm::tr("Back up topics"),
                      PlaceForm::tr("The first backup needs an empty folder. Later ones add only what is new."),
                      last.place, flow, near);
    auto* topics = form->addInput(
        PlaceForm::tr("Topics"), last.topics.isEmpty() ? u"*"_s : last.topics.join(u", "),
        PlaceForm::tr("Enter names or patterns such as pay*, or * for all topics."), [form](QLineEdit* field) {
            return form->chooserFor({.name = {}, .repeated = true, .completion = Parameter::Names::Topics}, field);
        });
    form->addPassphrase(passphrase, PlaceForm::tr("Without the passphrase, the backup cannot be restored."));
    auto* masks = form->addChoices(
        PlaceForm::tr("Masked topics"),
        {PlaceForm::tr("Not chosen"), PlaceForm::tr("Save them masked"), PlaceForm::tr("Save the originals")});
    masks->setCurrentIndex(last.isMasked ? 1 : 0);
    form->setFieldVisible(masks, hasMasks || last.isMasked);
    auto* full = new QCheckBox(PlaceForm::tr("Save everything again"), form);
    form->addField({}, full);
    const auto entered = std::make_shared<models::backup::Address>();
    const auto read = [=]() -> changes::ChangeForm::Outcome {
        *entered = TRY(form->address());
        if (topics->text().trimmed().isEmpty())
            return PlaceForm::wrong(PlaceForm::tr("Enter the topics to save, or * for all."));
        Arguments arguments = form->arguments();
        arguments.add(u"topic"_s, topics->text().simplified().replace(u' ', u','));
        if (masks->currentIndex() > 0)
            arguments.add(masks->currentIndex() == 1 ? u"masked"_s : QString(models::masking::kShowOriginals),
                          u"true"_s);
        if (full->isChecked())
            arguments.add(u"full"_s, u"true"_s);
        auto context = flow->service()->queryContext();
        return flow->service()->target().registry->find(u"backup create"_s)->change(arguments, context);
    };
    form->ask(read, [entered, made] { made(*entered); });
}

void showDamage(const models::operations::Answer& verified, QWidget* near) {
    const auto damage = std::ranges::find(verified.sections, u"damage"_s, &models::operations::Section::id);
    auto* dialog = new widgets::Dialog(PlaceForm::tr("The backup is damaged"),
                                       models::withoutFlagHints(verified.notes.join(u' ')), near);
    auto* table =
        new widgets::PlainTableView(PlaceForm::tr("Damage"), damage->table,
                                    {{u"file"_s, 200}, {u"problem"_s, 100}, {u"content"_s, 240}}, u"points"_s, dialog);
    table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    dialog->body()->addWidget(table, 1);
    dialog->addChoice(PlaceForm::tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->setPanelSize({860, 400});
    dialog->open();
}

} // namespace ui::backups
