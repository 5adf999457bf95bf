#pragma once
// What all reads of one query share: its limits, its progress, and the account of what they saw. The query's thread
// uses it, unless a member says otherwise.

#include "models/search/coverage.h"
#include "models/sql/findings.h"
#include "models/sql/query.h"
#include "models/wire/topic_scan.h"

namespace models::sql {

class Reads {
public:
    Reads(operations::Context& of, Options with)
        : context(of)
        , options(std::move(with)) {}

    /// stop() cancels the scan for as long as the pointer exists.
    Result<std::shared_ptr<wire::TopicScan>> openScan();
    /// Keeps a scan that has finished, and its connections, for the next read.
    void keep(std::shared_ptr<wire::TopicScan> scan) { m_idle = std::move(scan); }
    void stop(); ///< Any thread.

    search::Coverage& coverageOf(const QString& topic);
    void count(const QString& topic, const Rows::Remark& remark);
    [[nodiscard]] Report report() const;

    operations::Context& context;
    const Options options;
    Report account;
    Findings findings;
    bool hasFound = false; ///< Whether the result has anything but nulls and zeros.
    std::atomic<bool> isStopped{false};
    std::atomic<qint64> messages{0}, bytes{0}, offsetsDone{0}, offsets{0}; ///< Any thread.

private:
    QMap<QString, search::Coverage> m_coverages; ///< By topic, as is the next one.
    QMap<QString, qint64> m_withoutFields;
    std::mutex m_mutex; ///< Guards m_scans.
    std::vector<std::weak_ptr<wire::TopicScan>> m_scans;
    std::shared_ptr<wire::TopicScan> m_idle;
};

Error stoppedError();

} // namespace models::sql
