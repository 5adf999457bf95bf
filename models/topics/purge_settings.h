#pragma once
// Kafka refuses to purge a topic whose cleanup.policy is only compact. Such a topic has the policy compact,delete while
// it is purged, and no retention limits, so that retention deletes nothing. The calls block.

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

class PurgeSettings {
public:
    /// Reads the topic's settings. If the login may not read them, the purge is tried as it is.
    PurgeSettings(operations::Context& context, const QString& topic);

    [[nodiscard]] bool mustChange() const { return !m_during.isEmpty(); }
    [[nodiscard]] operations::Assumption assumption() const;
    /// Adds the settings to the plan, and puts the commands that change them around the plan's command.
    void describe(const operations::Context& context, operations::Plan& plan) const;
    /// Changes the settings, calls `purge`, and restores them, also if `purge` fails or the user interrupts it. An
    /// error says what is left.
    Result<void> around(const client::ApprovedPlan& approved, operations::Context& context,
                        const std::function<Result<void>()>& purge) const;

private:
    using Changes = QList<client::ConfigChange>;
    Result<void> purgeAndRestore(const client::ApprovedPlan& approved, operations::Context& context,
                                 const std::function<Result<void>()>& purge) const;
    Result<void> restore(const client::ApprovedPlan& approved, operations::Context& context) const;

    client::ConfigResource m_topic;
    Changes m_during;  ///< The policy comes first.
    Changes m_after;   ///< In the same order.
    QStringList m_now; ///< The values of these settings.
};

} // namespace models::topics
