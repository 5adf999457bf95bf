#pragma once
// What a run does with one message: it checks its masks, rewrites it, chooses its partition and hands it to the sender.

#include "models/replay/facts.h"
#include "models/replay/rewriter.h"
#include "models/replay/source.h"
#include "models/sending/sender.h"

namespace models::replay {

class MessageStep {
public:
    /// If the sender refuses a message, its offset is stored with the order of `prepared`.
    MessageStep(Prepared& prepared, ReplayStore& store, sending::Sender& sender);

    Result<void> open(const client::ApprovedPlan& plan);
    /// Refuses a message that cannot be masked as planned.
    Result<void> checkMask(const client::Record& record);
    /// `wishedPartition` is what Source::placeOf() says. Returns the size of the message as it was sent.
    Result<qint64> send(const client::Record& record, int wishedPartition);

    /// Whether Samsa itself has refused a message, so that another attempt is of no use.
    [[nodiscard]] bool hasRefused() const { return m_hasRefused || m_sender.hasRefused(); }
    /// Whether the edits have changed the key, the value or the headers of the last message.
    [[nodiscard]] bool wasEdited() const { return m_wasEdited; }
    [[nodiscard]] QStringList notes() const { return m_schemas ? m_schemas->warnings() : QStringList(); }

private:
    /// Hands `made` to the sender. An error names `original`.
    Result<qint64> deliver(const client::Record& original, const client::Record& made, int partition,
                           const QString& topic);
    Error refusalOf(const client::Record& original, const Error& error);
    [[nodiscard]] int partitionFor(const client::Record& record, int wishedPartition) const;
    Result<int> partitionsOf(const QString& topic);

    const Prepared& m_prepared;
    Order& m_order;
    ReplayStore& m_store;
    sending::Sender& m_sender;
    std::unique_ptr<Rewriter> m_rewriter;
    std::optional<SchemaCopier> m_schemas; ///< It is empty if the IDs stay.
    QHash<QString, int> m_partitionsOf;
    bool m_hasRefused = false;
    bool m_wasEdited = false;
};

} // namespace models::replay
