#include "ui/changes/choosers.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/changes/cluster_reads.h"
#include "models/wire/admin_client.h"
#include "ui/changes/change_form.h"
#include "ui/widgets/button.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QDateTime>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QRegularExpression>
#include <QStringListModel>
#include <chrono>

namespace ui::changes {
namespace {

using models::operations::Parameter;

/// It blocks.
models::Result<QStringList> namesOnCluster(Parameter::Names kind, models::operations::Context context) {
    QStringList names;
    if (kind == Parameter::Names::Groups) {
        const auto groups = TRY(TRY(context.backend<models::wire::AdminClient>())->groups());
        for (const auto& group : groups)
            names.append(group.id);
    } else {
        const auto metadata = TRY(models::changes::metadataOf(context));
        for (const auto& topic : metadata.topics)
            if (!topic.internal)
                names.append(topic.name);
    }
    if (names.isEmpty())
        return models::fail(models::ErrorCode::NotFound, {}, ChangeForm::tr("Samsa found none on this cluster."));
    names.sort(Qt::CaseInsensitive);
    return names;
}

/// A list below the field, which typing narrows. In a field for several names, it adds to those that are there.
QCompleter* nameList(QLineEdit* field, bool takesSeveral) {
    auto* list = new QCompleter(field);
    list->setModel(new QStringListModel(list));
    list->setWidget(field);
    list->setFilterMode(Qt::MatchContains);
    list->setCaseSensitivity(Qt::CaseInsensitive);
    list->popup()->setAccessibleName(field->accessibleName());
    const auto kept = std::make_shared<QString>();
    QObject::connect(list->model(), &QAbstractItemModel::modelReset, field, [field, list, kept, takesSeveral] {
        static const QRegularExpression end(QStringLiteral("[\\s,]*$"));
        const QString present = field->text().remove(end);
        *kept = takesSeveral && !present.isEmpty() ? present + QStringLiteral(", ") : QString();
        field->setFocus(Qt::OtherFocusReason);
        takesSeveral ? field->setText(*kept) : field->selectAll();
        list->setCompletionPrefix({});
    });
    QObject::connect(field, &QLineEdit::textEdited, list, [list, kept](const QString& text) {
        if (!list->popup()->isVisible())
            return;
        if (!text.startsWith(*kept))
            return list->popup()->hide();
        list->setCompletionPrefix(text.sliced(kept->size()));
        list->complete();
    });
    QObject::connect(list, qOverload<const QString&>(&QCompleter::activated), field,
                     [field, kept](const QString& name) { field->setText(*kept + name); });
    return list;
}

std::function<void()> nameChooser(const Parameter& parameter, QLineEdit* field, models::changes::ChangeService* service,
                                  const std::function<void(const models::Error&)>& failed) {
    auto* list = nameList(field, parameter.repeated);
    const auto show = [field, list, failed](const models::Result<QStringList>& names) {
        if (!field->isVisible())
            return;
        if (!names)
            return failed(names.error());
        qobject_cast<QStringListModel*>(list->model())->setStringList(*names);
        list->complete();
    };
    return [field, show, failed, kind = parameter.completion, service = QPointer(service)] {
        if (!service)
            return;
        if (const auto refusal = service->refusal())
            return failed(*refusal);
        models::task::run(
            field, [kind, context = service->queryContext()] { return namesOnCluster(kind, context); }, show);
    };
}

/// The field gets a date and a time, which the user can then adjust.
void chooseTime(QLineEdit* field) {
    using namespace std::chrono;
    auto* menu = new QMenu(field);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const milliseconds age : std::initializer_list<milliseconds>{0min, 10min, 1h, days(1), days(7), days(30)})
        menu->addAction(models::format::age(age.count()), field, [field, age] {
            const qint64 moment = QDateTime::currentMSecsSinceEpoch() - age.count();
            field->setText(models::format::dateTime(moment).section(u'.', 0, 0));
            field->setFocus(Qt::OtherFocusReason);
        });
    menu->popup(field->mapToGlobal(field->rect().bottomLeft()));
}

void choosePath(Parameter::Chooser kind, QLineEdit* field) {
    const QString title = field->accessibleName();
    const QPointer alive = field; // The form may be closed while the file dialog is open.
    const QString path =
        kind == Parameter::Chooser::Folder ? QFileDialog::getExistingDirectory(field->window(), title, field->text())
        : kind == Parameter::Chooser::FileToWrite ? QFileDialog::getSaveFileName(field->window(), title, field->text())
                                                  : QFileDialog::getOpenFileName(field->window(), title, field->text());
    if (alive && !path.isEmpty())
        alive->setText(path);
}

} // namespace

QWidget* makeChooser(const Parameter& parameter, QLineEdit* field, models::changes::ChangeService* service,
                     const std::function<void(const models::Error&)>& failed) {
    using enum Parameter::Chooser;
    const auto kind = parameter.type == Parameter::Type::File ? FileToRead : parameter.chooser;
    std::function<void()> choose;
    if (parameter.completion == Parameter::Names::Topics || parameter.completion == Parameter::Names::Groups)
        choose = nameChooser(parameter, field, service, failed);
    else if (kind == Time)
        choose = [field] { chooseTime(field); };
    else if (kind == Folder || kind == FileToRead || kind == FileToWrite)
        choose = [field, kind] { choosePath(kind, field); };
    else
        return nullptr;
    auto* action = widgets::localAction(field, ChangeForm::tr("Choose: %1").arg(field->accessibleName()), choose);
    return new widgets::Button(action, ChangeForm::tr("Choose\u2026"), theme::ButtonKind::Normal,
                               field->parentWidget());
}

} // namespace ui::changes
