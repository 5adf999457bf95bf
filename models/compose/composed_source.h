#pragma once
// Inside models/compose: what the sources of drafts and of lines share. Both write their messages as a draft says.

#include "models/compose/destination.h"
#include "models/replay/one_time_source.h"
#include "models/replay/send_messages.h"

namespace models::compose {

class ComposedSource : public replay::OneTimeSource {
public:
    /// If `destination` is null or does not cover the draft, the first plan loads one. `warnings` are for the plan.
    ComposedSource(Draft draft, DestinationPointer destination, QStringList warnings);

    /// The change that sends the messages of this source. `order` has the options that a draft does not hold.
    static replay::SendMessages changeOf(const std::shared_ptr<ComposedSource>& source, const replay::Order& order);

    Result<QList<sending::Finding>> inspect(sending::Transfer& transfer) final;
    [[nodiscard]] int placeOf(const client::Record&) const final { return m_draft.partition; }

protected:
    /// Adds the messages to a transfer that has its topic already.
    virtual Result<QList<sending::Finding>> inspectMessages(sending::Transfer& transfer) = 0;

    [[nodiscard]] const Draft& draft() const { return m_draft; }
    /// Only after inspect().
    [[nodiscard]] const Destination& destination() const { return *m_destination; }
    /// It may be null before inspect().
    [[nodiscard]] const Destination* loadedDestination() const { return m_destination.get(); }
    /// The error of a plan that cannot be made.
    [[nodiscard]] std::unexpected<Error> cannotSend(ErrorCode code, const QString& why) const;
    /// Has a warning if these headers mark the messages as dead letters.
    [[nodiscard]] QList<sending::Finding> checkHeaders(const QList<client::Header>& headers) const;
    void describeSchemas(operations::Plan& plan) const;

    /// Fills a batch by calling `make` for each message, until that returns false. The messages reuse the memory of
    /// the previous batch. A failure after the first message only ends the batch, so `make` has to repeat it.
    template <class Make>
    Result<Batch> makeBatch(int recordsMax, qint64 bytesMax, const Make& make) {
        qsizetype count = 0;
        for (qint64 bytes = 0; count < recordsMax && bytes < bytesMax; ++count) {
            client::Record& record = count < m_records.size() ? m_records[count] : m_records.emplace_back();
            const Result<bool> made = make(record, count == 0);
            if (!made && count == 0)
                return std::unexpected(made.error());
            if (!made.value_or(false))
                break;
            record.partition = 0;
            bytes += record.sizeBytes();
        }
        m_records.resize(count);
        Batch batch;
        batch.records = m_records;
        return batch;
    }

private:
    const Draft m_draft;
    DestinationPointer m_destination;
    const QStringList m_warnings;
    QList<client::Record> m_records;
};

} // namespace models::compose
