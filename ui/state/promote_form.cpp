#include "ui/state/promote_form.h"

#include "models/changes/change_service.h"
#include "models/state/promote.h"
#include "ui/changes/change_form.h"
#include "ui/state/compare_page.h"
#include "ui/widgets/number_box.h"

#include <QCheckBox>

namespace ui::state {
namespace {

using models::state::ComparedItem;
using models::state::Kind;

bool hasPromotable(const models::state::ClusterComparison& comparison, Kind kind, const QString& topic) {
    return std::ranges::any_of(comparison.items, [&](const ComparedItem& each) {
        return each.kind == kind && each.topic == topic && each.promotion == ComparedItem::Promotion::ToTarget &&
               !each.isUnknown();
    });
}

QCheckBox* addPromoteChoice(changes::ChangeForm* form, const QString& text, bool isOffered) {
    auto* box = new QCheckBox(text, form);
    form->addField({}, box);
    box->setAccessibleName(text);
    form->setFieldVisible(box, isOffered);
    return box;
}

} // namespace

void startPromotion(const ComparedItem& item, const models::state::ClusterComparison& comparison,
                    const models::state::CompareOptions& options, changes::ChangeFlow* flow, QWidget* parent) {
    const models::state::Promote change{options.source, item.kind, item.sourceName, item.resource, options.sameNames};
    const bool isNew = item.side == ComparedItem::Side::Source;
    const bool hasSchemas = hasPromotable(comparison, Kind::Schemas, item.sourceName);
    const bool hasAcls = hasPromotable(comparison, Kind::Acls, item.sourceName);
    if (item.kind != Kind::Topics || !(isNew || hasSchemas || hasAcls || item.hasOwnSettings))
        return flow->start(change);

    const QString target = flow->service()->clusterName();
    auto* form = new changes::ChangeForm(
        ComparePage::tr("Promote %1").arg(item.sourceName),
        ComparePage::tr("%1 gets the topic's partitions and settings from %2.").arg(target, comparison.sourceName),
        flow, parent);
    auto* replicas = new widgets::NumberBox(form);
    replicas->setSpecialValueText(ComparePage::tr("Automatic"));
    form->addField(ComparePage::tr("Replicas"), replicas);
    form->setFieldVisible(replicas, isNew);
    const auto* schemas = addPromoteChoice(form, ComparePage::tr("Also promote its schemas"), hasSchemas);
    const auto* acls = addPromoteChoice(form, ComparePage::tr("Also promote its ACLs"), hasAcls);
    const auto* prune =
        addPromoteChoice(form, ComparePage::tr("Remove the settings that only this cluster sets"), item.hasOwnSettings);
    form->ask([=]() -> changes::ChangeForm::Outcome {
        auto chosen = change;
        chosen.withSchemas = schemas->isChecked();
        chosen.withAcls = acls->isChecked();
        chosen.prune = prune->isChecked();
        chosen.replicas = replicas->value() > 0 ? replicas->value() : -1;
        return chosen;
    });
}

} // namespace ui::state
