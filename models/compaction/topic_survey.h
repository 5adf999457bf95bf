#pragma once
// Reads a topic whole, once, and measures what a forecast needs of each partition. Blocking: a job.

#include "models/base/job.h"
#include "models/client/client_config.h"
#include "models/compaction/key_history.h"
#include "models/compaction/local_logs.h"
#include "models/compaction/partition_survey.h"

#include <chrono>

namespace models::compaction {

struct SurveyOptions {
    qint64 bytesPerSecond = 0;          ///< 0 = no cap
    std::size_t keysMax = 2'000'000;    ///< of all partitions together: some 80 MB
    qint64 bytesMax = 0;                ///< Reading stops after about so many bytes; 0 means no limit.
    std::chrono::seconds timeout{30};   ///< A partition that sends nothing for so long is given up.
    LogDirectories local;               ///< empty: not a cluster of this machine
    broker::DataClock clock;
    bool keepsExamples = false;
};

/// Adds what the files of a local cluster tell: its log directories, and the lab's clock. It reads a file.
SurveyOptions withLocalStorage(SurveyOptions options, const QString& clusterKey);

struct TopicSurvey {
    QString topic;
    qint64 takenMs = 0;
    qint64 bytesRead = 0;          ///< from the wire
    QList<PartitionSurvey> partitions; ///< by number
    QStringList problems;          ///< what could not be read, in the words of who said so
    bool fromFiles = false;        ///< segments and clean offsets come from the log's files
    bool hasTransactions = false;  ///< Their messages were counted, whether they were committed or aborted.
    QList<KeyHistory> examples;    ///< Some keys with several messages, if the options ask for them.
    [[nodiscard]] bool complete() const;
    [[nodiscard]] qint64 records() const;
    [[nodiscard]] qint64 keyless() const;
    /// Whether there were so many keys that only a sample of them was counted.
    [[nodiscard]] bool isSampled() const;
};

/// Called some ten times a second, on another thread, with offsets and bytes. It returns false to cancel the survey.
using SurveyProgress = std::function<bool(qint64 done, qint64 total, qint64 bytes)>;
Result<TopicSurvey> surveyTopic(const client::ClientConfig& config, const QString& topic, const SurveyOptions& options,
                                const SurveyProgress& progress);
/// Cancelled where the job was; progress counts offsets.
Result<TopicSurvey> surveyTopic(const client::ClientConfig& config, const QString& topic, const SurveyOptions& options, JobControl& control);

} // namespace models::compaction
