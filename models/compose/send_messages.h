#pragma once
// Sends the messages of a draft. Their content is shown in the plan, but never reaches JSON or the audit log.

#include "models/client/producer.h"
#include "models/compose/destination.h"
#include "models/operations/operation.h"
#include "models/replay/edited_original.h"
#include "models/replay/replay_control.h"

namespace models::sending {
class Admission;
}

namespace models::compose {

class LineFeed;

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

    // These describe a draft that started from a stored message.
    QString basedOn = {};    ///< Names that message, for the plan and the audit log.
    bool sentBefore = false; ///< It is a dead letter that has been sent back already.
    std::shared_ptr<const replay::EditedOriginal> original = {};

    /// If set, and the draft has a single message, apply() stores there where it arrived.
    std::shared_ptr<client::Delivery> firstDelivery = {};

    /// If not empty, each of these texts is the value of one message, without placeholders.
    QByteArrayList values = {};
    bool isFromFile = false; ///< A file or a pipe has supplied the values.
    bool areValuesMasked = false;
    bool lacksContent = false; ///< It was read from JSON, so it cannot be planned.
    bool isVerbatim = false;   ///< It is that of `samsa topic send`, which has its own kind in the audit log.
    /// If set, it supplies the messages as they come. The draft then gives only the topic, the partition and formats.
    std::shared_ptr<LineFeed> lines = {};
    QStringList warnings = {};                                ///< About the options of the command, for the plan.
    std::shared_ptr<const sending::Admission> admission = {}; ///< The plan sets it.

    SAMSA_CHANGE(SendMessages);
    [[nodiscard]] QString auditKind() const { return type().kinds.at(isVerbatim ? 1 : 0).name; }
    void stop() const { control->stop(); }
};

/// Sends exactly these bytes. With the partition -1, the key decides.
SendMessages verbatimMessage(const QString& topic, int partition, const std::optional<QByteArray>& key,
                             const std::optional<QByteArray>& value, const QList<client::Header>& headers = {});

/// The options --format, --subject and their kin, for the value or for the key.
QList<operations::Parameter> schemaParameters(bool ofKey);
/// Applies those options. If `isNew`, the part has no format yet and gets the topic's.
Result<void> readFormat(const operations::Arguments& arguments, const sending::TopicProfile& profile, bool ofKey,
                        bool isNew, DraftPart& part);

/// The `samsa send` command that sends the same messages, with their content, for "Show as a command". It fails for
/// what the command cannot say, such as an edited message in a format of its own.
Result<QString> sendCommand(const Draft& draft, const Destination& destination, const operations::ClusterInfo& cluster);

} // namespace models::compose
