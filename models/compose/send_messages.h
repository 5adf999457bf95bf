#pragma once
// Sends the messages of a draft. Their content is shown in the plan, but never reaches JSON or the audit log.

#include "models/compose/destination.h"
#include "models/operations/change.h"
#include "models/replay/produce_message.h"
#include "models/replay/replay_control.h"

namespace models::compose {

/// Stopping is not a failure: apply() then reports how many messages arrived.
struct SendMessages {
    Draft draft;
    /// The one that the preview was made with. If it is null or does not cover the draft, the plan loads one.
    DestinationPointer destination = {};
    /// Any thread may pause it, stop it and read its progress(), in which `tally.sent` messages of `offsetsTotal` have
    /// arrived. Use a new one for each send.
    std::shared_ptr<replay::ReplayControl> control = std::make_shared<replay::ReplayControl>();
    /// If set, the draft and its outcome are added to the history under this name, which may be empty.
    std::optional<QString> historyName = {};

    // These describe a draft that started from a stored message, as in replay::ProduceMessage.
    QString basedOn = {};
    bool sentBefore = false;
    std::shared_ptr<const replay::EditedOriginal> original = {};

    /// If set, and the draft has a single message, apply() stores there where it arrived.
    std::shared_ptr<client::Delivery> firstDelivery = {};

    /// If not empty, each of these texts is the value of one message, without placeholders.
    QByteArrayList values = {};
    bool areValuesMasked = false;
    bool allowsMasked = false;
    bool lacksContent = false; ///< It was read from JSON, so it cannot be planned.

    SAMSA_CHANGE(SendMessages);
    void stop() const { control->stop(); }
};

/// The `samsa send` command that sends the same messages, with their content, for "Show as a command". It fails for
/// what the command cannot say, such as an edited message in a format of its own.
Result<QString> sendCommand(const Draft& draft, const Destination& destination, const operations::ClusterInfo& cluster);

} // namespace models::compose
