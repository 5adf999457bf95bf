#include "models/providers/provider_admin_limits.h"

#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_text.h"
#include "models/wire/admin_client.h"

namespace models::providers {

using namespace Qt::StringLiterals;

namespace {

PlainCell amountCell(qint64 amount, PlanLimit::Unit unit) {
    if (amount < 0)
        return operations::nullCell();
    return unit == PlanLimit::Unit::Count          ? countCell(amount)
           : unit == PlanLimit::Unit::Milliseconds ? durationCell(amount)
                                                   : bytesCell(amount);
}

PlainRow limitRow(const PlanLimit& limit) {
    PlainCell title{.text = limit.title, .json = limit.id};
    PlainCell use = operations::nullCell();
    if (limit.used >= 0) {
        const double share = static_cast<double>(limit.used) / static_cast<double>(limit.limit);
        use = shareCell(share);
        use.share = std::min(share, 1.0);
        title.state = share >= 1 ? CellState::Error : share >= 0.8 ? CellState::Warning : CellState::Normal;
    }
    return {limit.id, {title, amountCell(limit.used, limit.unit), amountCell(limit.limit, limit.unit), use}};
}

Result<operations::Answer> limitsAnswer(ProviderAdmin& provider) {
    operations::Section limits{u"limits"_s, AdminText::tr("Limits"), emptyLimitTable()};
    limits.emptyText = provider.name().isEmpty()
                           ? AdminText::tr("This connection is not signed in to a provider that reports limits.")
                           : AdminText::tr("%1 does not report the plan's limits.").arg(provider.name());
    const auto all = TRY(provider.limits());
    for (const auto& limit : all)
        limits.table.rows.append(limitRow(limit));
    operations::Answer answer{{limits}};
    if (const QString prefix = TRY(provider.topicRules()).prefix; !prefix.isEmpty())
        answer.notes.append(AdminText::tr("The names of all topics and groups begin with “%1”.").arg(prefix));
    if (TRY(provider.manages(Area::Groups))) {
        operations::Section groups{u"groups"_s, AdminText::tr("Consumer groups"), emptyRegisteredGroupTable()};
        groups.emptyText =
            AdminText::tr("No consumer group has been created. Consumers cannot join a group before that.");
        const auto names = TRY(provider.registeredGroups());
        for (const auto& group : names)
            groups.table.rows.append({group, {{group}}});
        answer.sections.append(groups);
    }
    return answer;
}

} // namespace

PlainTable emptyLimitTable() {
    return {{{u"name"_s, AdminText::tr("Name")},
             {u"used"_s, AdminText::tr("Used"), true},
             {u"limit"_s, AdminText::tr("Limit"), true},
             {u"share"_s, AdminText::tr("Use"), true}}};
}

PlainTable emptyRegisteredGroupTable() {
    return {{{u"group"_s, AdminText::tr("Group")}}};
}

Result<operations::Answer> listLimits(const operations::Arguments&, operations::Context& context) {
    return limitsAnswer(providerOf(context));
}

Result<operations::Answer> listRecentLimits(const operations::Arguments&, operations::Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return limitsAnswer(providerOf(*admin));
}

void declareProviderAdminLimits(operations::Registry& registry) {
    registry.add(
        {.id = u"provider limits"_s,
         .title = AdminText::tr("Show the limits of a Heroku plan and their use"),
         .description = AdminText::tr("On a shared plan, it also lists the consumer groups that were created."),
         .examples = {{}},
         .query = listLimits});
}

} // namespace models::providers
