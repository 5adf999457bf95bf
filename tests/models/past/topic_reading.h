#pragma once
// The topic `orders` of a model cluster, and what Samsa has read of it.

#include "models/past/topic_log.h"
#include "tests/models/past/model_offsets.h"

namespace tests {

struct TopicReading {
    static constexpr qint64 kStepMs = 10 * models::series::kMinuteMs;
    static constexpr qint64 kStartMs = 20'000 * models::series::kDayMs;
    /// The start of a step.
    static constexpr qint64 at(qint64 step) { return kStartMs + step * kStepMs; }

    explicit TopicReading(int steps = 12)
        : cluster(at(steps))
        , period{at(0), at(steps), kStepMs} {}

    ModelOffsets::Topic& topic() { return cluster.topics[name]; }
    ModelOffsets::Partition& partition(int number = 0) { return cluster.partition(name, number); }
    /// Writes `count` messages in each of the steps [first, last). It must divide the step.
    void write(qint64 first, qint64 last, qint64 count = 10, int number = 0) {
        cluster.write(name, number, ModelOffsets::every(kStepMs / count, at(first) + 1, at(last)));
    }
    [[nodiscard]] models::past::TopicLog log() const { return logs.value(name); }

    /// As after a restart of Samsa.
    void reopen() { logs[name] = models::past::topicLogFromBytes(toBytes(log())); }

    bool lookUp(const QList<qint64>& timesMs) {
        budget = {.limit = budget.limit, .allowsTieredStorage = budget.allowsTieredStorage};
        return refreshTopics(cluster, logs, {name}, budget) && lookUpEnds(cluster, logs, {name}, timesMs, budget);
    }
    /// The steps as words: "10" is exact, "~10" is approximate, and "?" is unknown.
    QString read() {
        if (!lookUp(period.boundaries()))
            return {};
        counts = countsIn(logs, partitionsOf(log()), period);
        QStringList words;
        for (const auto& [messages, reason] : std::as_const(counts))
            words.append(messages < 0 ? QStringLiteral("?")
                                      : QString(reason.isEmpty() ? 0 : 1, u'~') + QString::number(messages));
        return words.join(u' ');
    }

    const QString name = QStringLiteral("orders");
    ModelOffsets cluster;
    models::past::Period period;
    models::past::TopicLogs logs;
    models::past::Budget budget = models::past::Budget::ofTopic();
    QList<models::past::StepCount> counts;
};

} // namespace tests
