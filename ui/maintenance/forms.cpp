#include "ui/maintenance/forms.h"

#include "models/maintenance/alter_quota.h"
#include "models/maintenance/broker_tables.h"
#include "models/maintenance/move_to_directory.h"
#include "models/maintenance/quotas.h"
#include "models/maintenance/throttle_moves.h"
#include "ui/changes/change_form.h"
#include "ui/widgets/plain_table_view.h"

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ui::maintenance {

using namespace Qt::StringLiterals;

using namespace models::maintenance;
using changes::ChangeForm;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(MaintenanceForms)
};

/// Adds the fields that say who a new quota is for, and returns how to read them.
std::function<models::client::QuotaEntity()> addEntityFields(ChangeForm* form, QComboBox* scope) {
    const QList<QStringList> types{{kQuotaUser}, {kQuotaClient}, {kQuotaUser, kQuotaClient}, {kQuotaAddress}};
    const QMap<QString, QLineEdit*> names{
        {kQuotaUser, form->addLine(Text::tr("User"), Text::tr("each user"))},
        {kQuotaClient, form->addLine(Text::tr("Client ID"), Text::tr("each client"))},
        {kQuotaAddress, form->addLine(Text::tr("IP address"), Text::tr("each address"))}};
    const auto follow = [=] {
        for (const auto& type : names.keys())
            form->setFieldVisible(names[type], types[scope->currentIndex()].contains(type));
    };
    QObject::connect(scope, &QComboBox::currentIndexChanged, form, follow);
    follow();
    return [=] {
        models::client::QuotaEntity entity;
        for (const auto& type : types[scope->currentIndex()]) {
            const QString name = type == kQuotaUser ? quotaUser(names[type]->text()) : names[type]->text().trimmed();
            entity.insert(type, name.isEmpty() ? std::nullopt : std::optional(name));
        }
        return entity;
    };
}

} // namespace

void askForThrottle(qint64 present, changes::ChangeFlow* flow, QWidget* near) {
    auto* form = new ChangeForm(Text::tr("Set throttle"), Text::tr("Applies to the partitions that are moving now."),
                                flow, near);
    auto* rate =
        form->addLine(Text::tr("Throttle per broker"), u"50 MB/s"_s, present > 0 ? byteRateText(present) : QString());
    form->ask([rate]() -> ChangeForm::Outcome {
        return models::maintenance::ThrottleMoves{TRY(parseByteRate(rate->text()))};
    });
}

void askForDirectory(int broker, const QList<models::client::LogDirectory>& directories, const QString& from,
                     changes::ChangeFlow* flow, QWidget* near) {
    auto* form = new ChangeForm(
        Text::tr("Move replicas"),
        Text::tr("Select the replicas to move out of %1 on broker %2.").arg(from, QString::number(broker)), flow, near);
    auto* target = form->addChoices(Text::tr("Move to"), {});
    models::client::LogDirectory source;
    for (const auto& each : directories) {
        if (each.path == from)
            source = each;
        else if (!each.offline)
            target->addItem(each.usableBytes < 0
                                ? each.path
                                : Text::tr("%1 (%2 free)").arg(each.path, models::format::bytes(each.usableBytes)),
                            each.path);
    }
    auto* replicas = new widgets::PlainTableView(Text::tr("Replicas"), replicaTable(source), {}, u"partition"_s, form);
    replicas->sortByColumn(1, Qt::DescendingOrder);
    replicas->setEmptyText(Text::tr("This directory has no replicas."));
    replicas->setMinimumHeight(240);
    form->body()->addWidget(replicas, 1);
    form->ask([=]() -> ChangeForm::Outcome {
        if (target->count() == 0)
            return ChangeForm::wrong(Text::tr("The broker's other log directories are offline."));
        const auto keys = replicas->selectedKeys();
        const QSet<QString> selected(keys.begin(), keys.end());
        models::maintenance::MoveToDirectory change{broker, {}};
        for (const auto& partition : source.replicas.keys())
            if (selected.contains(partitionName(partition)))
                change.targets.insert(partition, target->currentData().toString());
        if (change.targets.isEmpty())
            return ChangeForm::wrong(Text::tr("Select at least one replica."));
        return change;
    });
}

void askForQuota(const models::client::Quota& quota, changes::ChangeFlow* flow, QWidget* near) {
    const bool isNew = quota.entity.isEmpty();
    auto* form = new ChangeForm(
        isNew ? Text::tr("Add quota") : Text::tr("Edit quota"),
        isNew ? Text::tr("Limits are per broker. Leave the name empty to set a default.")
              : Text::tr("For %1. Limits are per broker; clear one to remove it.").arg(entityText(quota.entity)),
        flow, near);
    auto* scope = isNew ? form->addChoices(Text::tr("Applies to"),
                                           {Text::tr("A user"), Text::tr("A client ID"),
                                            Text::tr("A user with a client ID"), Text::tr("An IP address")})
                        : nullptr;
    const auto entity = isNew ? addEntityFields(form, scope) : [quota] { return quota.entity; };
    const auto shown = [quota](const QString& key) {
        return quota.limits.contains(key) ? limitText(key, quota.limits[key]) : QString();
    };
    QList<std::pair<QuotaKind, QLineEdit*>> limits;
    for (const auto& kind : quotaKinds())
        limits.append({kind, form->addLine(kind.title, Text::tr("for example %1").arg(kind.example), shown(kind.key))});
    const auto follow = [=] {
        for (const auto& [kind, field] : limits)
            form->setFieldVisible(field, kind.ofAddress == entity().contains(kQuotaAddress));
    };
    if (isNew)
        QObject::connect(scope, &QComboBox::currentIndexChanged, form, follow);
    follow();
    form->ask([=]() -> ChangeForm::Outcome {
        models::maintenance::AlterQuota change{entity(), {}};
        for (const auto& [kind, field] : limits) {
            const QString typed = field->text().trimmed();
            if (field->isHidden() || typed == shown(kind.key))
                continue;
            const auto value = parseLimit(kind.key, typed);
            if (!value && !typed.isEmpty())
                return ChangeForm::wrong(kind.title + u": "_s + value.error().why);
            change.limits.insert(kind.key, value ? std::optional(*value) : std::nullopt);
        }
        if (change.limits.isEmpty())
            return ChangeForm::wrong(isNew ? Text::tr("Enter at least one limit.")
                                           : Text::tr("Change at least one limit."));
        return change;
    });
}

} // namespace ui::maintenance
