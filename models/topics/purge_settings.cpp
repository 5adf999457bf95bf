#include "models/topics/purge_settings.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/interrupt_gate.h"
#include "models/changes/outcome_text.h"
#include "models/client/config_scope.h"
#include "models/topics/alter_config.h"
#include "models/topics/setting_guide.h"
#include "models/topics/text.h"
#include "models/wire/admin_client.h"

#include <QDeadlineTimer>
#include <thread>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

constexpr int kPolicyViolationCode = 44;
/// How long it may take until the brokers have a new policy.
constexpr std::chrono::seconds kPolicyDelayMax{10};
constexpr std::chrono::milliseconds kPolicyPause{100};
constexpr int kRestoreAttempts = 3;

bool onlyCompacts(const QList<client::ConfigEntry>& entries) {
    const auto policy = std::ranges::find(entries, u"cleanup.policy"_s, &client::ConfigEntry::name);
    return policy != entries.end() && policy->value && policy->value->contains(u"compact") &&
           !policy->value->contains(u"delete");
}

/// "retention.ms=-1, retention.bytes unset"
QString settingList(const QList<client::ConfigChange>& settings) {
    QStringList texts;
    for (const auto& each : settings)
        texts.append(each.op == client::ConfigChange::Op::Reset ? Text::tr("%1 unset").arg(each.name)
                                                                : each.name + u'=' + each.value);
    return texts.join(u", ");
}

} // namespace

PurgeSettings::PurgeSettings(operations::Context& context, const QString& topic)
    : m_topic{client::ResourceKind::Topic, topic} {
    using Op = client::ConfigChange::Op;
    const auto entries = changes::settingsOf(context, m_topic).value_or(QList<client::ConfigEntry>());
    if (!onlyCompacts(entries))
        return;
    const Changes needed{{Op::Set, u"cleanup.policy"_s, u"compact,delete"_s},
                         {Op::Set, u"retention.ms"_s, u"-1"_s},
                         {Op::Set, u"retention.bytes"_s, u"-1"_s}};
    for (const auto& setting : needed) {
        const auto found = std::ranges::find(entries, setting.name, &client::ConfigEntry::name);
        const auto entry = found != entries.end() ? *found : client::ConfigEntry();
        if (entry.value == setting.value)
            continue;
        m_during.append(setting);
        m_now.append(entry.value.value_or(QString()));
        m_after.append(client::isSetOn(m_topic, entry) ? client::ConfigChange{Op::Set, setting.name, m_now.last()}
                                                       : client::ConfigChange{Op::Reset, setting.name, {}});
    }
}

operations::Assumption PurgeSettings::assumption() const {
    return {u"purge-settings:"_s + m_topic.name, mustChange() ? u"change"_s : u"stay"_s,
            mustChange() ? Text::tr("The cleanup.policy of %1 is compact.").arg(m_topic.name)
                         : Text::tr("The settings of %1 do not have to change.").arg(m_topic.name),
            Text::tr("the cleanup.policy of %1 has changed").arg(m_topic.name)};
}

void PurgeSettings::describe(const operations::Context& context, operations::Plan& plan) const {
    for (qsizetype i = 0; i < m_during.size(); ++i) {
        const QString& name = m_during[i].name;
        plan.lines.append({Text::tr("%1 of %2, during the purge").arg(name, m_topic.name), settingShown(name, m_now[i]),
                           settingShown(name, m_during[i].value)});
    }
    plan.consequences.append(
        Text::tr("Kafka does not purge a topic that is only compacted, so Samsa changes its policy temporarily and "
                 "then restores it. Retention deletes nothing in the meantime."));
    plan.details.append(
        Text::tr("The login needs the AlterConfigs operation on the topic. If Samsa is closed or "
                 "killed meanwhile, the topic may keep the settings of the purge; they delete nothing."));
    plan.hasSteps = true;
    QStringList commands{kafkaConfigsCommand({m_topic, m_during}, context), plan.command,
                         kafkaConfigsCommand({m_topic, m_after.first(1)}, context)};
    if (m_after.size() > 1)
        commands.append(kafkaConfigsCommand({m_topic, m_after.sliced(1)}, context));
    plan.command = commands.join(u'\n');
}

/// The limits return only after the policy, so that no broker ever sees them together with "delete". Their request
/// repeats the policy, because an unanswered switch may reach the controller between the two.
Result<void> PurgeSettings::restore(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto restoreSome = [&](qsizetype first, qsizetype count) {
        Result<void> restored = admin->alterConfigs(approved, m_topic, m_after.first(first + count));
        for (int attempt = 1; !restored && attempt < kRestoreAttempts; ++attempt)
            restored = admin->alterConfigs(approved, m_topic, m_after.first(first + count));
        if (!restored)
            restored.error().why =
                Text::tr("the settings could not be restored (%1), so %2 may still have %3. That deletes nothing. "
                         "Change them back in this order: %4")
                    .arg(restored.error().why, m_topic.name, settingList(m_during.sliced(first)),
                         settingList(m_after.sliced(first)));
        return restored;
    };
    TRY(restoreSome(0, 1));
    if (m_after.size() == 1)
        return {};
    for (const QDeadlineTimer deadline(kPolicyDelayMax); !deadline.hasExpired();) {
        std::this_thread::sleep_for(kPolicyPause);
        if (const auto entries = admin->configs(m_topic); !entries || onlyCompacts(*entries))
            break;
    }
    return restoreSome(1, m_after.size() - 1);
}

Result<void> PurgeSettings::around(const client::ApprovedPlan& approved, operations::Context& context,
                                   const std::function<Result<void>()>& purge) const {
    auto* gate = context.backend<changes::InterruptGate>().value_or(nullptr);
    if (gate == nullptr)
        return purgeAndRestore(approved, context, purge);
    const auto purgeUnlessInterrupted = [&]() -> Result<void> {
        if (gate->isInterrupted())
            return fail(ErrorCode::Cancelled, {}, Text::tr("it was interrupted"));
        return purge();
    };
    return gate->protect([&] { return purgeAndRestore(approved, context, purgeUnlessInterrupted); });
}

Result<void> PurgeSettings::purgeAndRestore(const client::ApprovedPlan& approved, operations::Context& context,
                                            const std::function<Result<void>()>& purge) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    Result<void> purged = admin->alterConfigs(approved, m_topic, m_during);
    const bool isSwitched = purged.has_value();
    if (!isSwitched) {
        const bool wasRefused = !changes::hadNoAnswer(purged.error());
        purged.error().why =
            Text::tr("no message was deleted, because cleanup.policy could not be changed for the purge (%1)")
                .arg(purged.error().why);
        purged.error().changedNothing = wasRefused;
        if (wasRefused)
            return purged;
    }
    for (const QDeadlineTimer deadline(kPolicyDelayMax); isSwitched; std::this_thread::sleep_for(kPolicyPause)) {
        purged = purge();
        if (purged || purged.error().kafkaCode != kPolicyViolationCode || deadline.hasExpired())
            break;
    }
    if (isSwitched && !purged)
        purged.error().why = Text::tr("not all messages could be deleted (%1)").arg(purged.error().why);

    // A cluster that was locked meanwhile gets its settings back all the same.
    auto restored = restore(approved, context);
    if (purged && restored)
        return {};
    Error error = purged ? restored.error() : purged.error();
    error.changedNothing = false;
    error.why = purged     ? Text::tr("the messages were deleted, but %1").arg(error.why)
                : restored ? Text::tr("%1; the topic's settings were restored").arg(error.why)
                           : Text::tr("%1, and %2").arg(error.why, restored.error().why);
    return std::unexpected(error);
}

} // namespace models::topics
