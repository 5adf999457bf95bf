#pragma once
// A source that a later run cannot read again: the messages of a draft, or lines as they come. Its run stores no
// position and uses no transactions, so it needs only the right to write. After a failure, it says exactly which
// messages are missing instead.
//
// The messages are in partition 0, and their offsets are their numbers. The plans and the run call it one after the
// other, on workers.

#include "models/replay/number_ranges.h"
#include "models/replay/source.h"
#include "models/sending/sender.h"

namespace models::replay {

class ReplayControl;

class OneTimeSource : public Source {
public:
    /// How a run has ended.
    struct Outcome {
        qint64 next = 0;        ///< No message from this number on was handed to the producer.
        Remainder missing = {}; ///< The messages before `next` that were not acknowledged.
        qint64 uncertain = 0;   ///< So many of them may have arrived.
        qint64 sent = 0;        ///< So many messages have arrived.
        bool wasStopped = false;
        std::optional<Error> failure = {};
        client::Arrivals arrivals = {}; ///< It is known only for a single message.
    };

    /// The numbers from `first` on. The count is empty if only the end of the input tells it.
    struct Numbers {
        qint64 first = 1;
        std::optional<qint64> count = {};
    };
    [[nodiscard]] virtual Numbers numbers() const = 0;

    /// The words of the command that sends the same, without the content of messages.
    [[nodiscard]] virtual QStringList command() const = 0;
    [[nodiscard]] virtual QString auditKind() const { return QStringLiteral("SendMessages"); }

    /// Completes what the plan knows of the topic and the messages. Returns what the source itself has to say.
    virtual Result<QList<sending::Finding>> inspect(sending::Transfer& transfer) = 0;
    /// Adds the messages to the plan, after inspect().
    virtual void describe(const sending::Admission& admission, const operations::ClusterInfo& cluster,
                          operations::Plan& plan) const = 0;

    struct EditedLetter {
        client::TopicPartition place;
        qint64 offset = 0;
        bool isChanged = true;
    };
    /// The dead letter that its only message stands for, after inspect(). The run records it as sent again, and uses a
    /// transaction for that if it may.
    [[nodiscard]] virtual std::optional<EditedLetter> editedLetter() const { return {}; }

    /// The run calls it before assign(). `control` lives until finish().
    virtual void open(ReplayControl& control) = 0;
    /// It hears of warnings during the run. Without it, they become part of the result.
    [[nodiscard]] virtual sending::Listener listener() const { return {}; }
    /// Whether the input says that this message was exported with masks.
    [[nodiscard]] virtual bool isMasked(const client::Record&) const { return false; }
    /// Adds to an error which message it is about.
    [[nodiscard]] virtual Error refusalOf(qint64 number, Error error) const = 0;
    /// All messages before this number have arrived, so assign() will not go back to them.
    virtual void confirm(qint64 /*next*/) {}
    /// Returns the sentences that belong into the result and the audit log, so they quote no message.
    virtual QStringList finish(const Outcome& outcome, const sending::Sender& sender, operations::Context& context) = 0;
};

} // namespace models::replay
