#pragma once
// What the tests of a group's past share: a reader over a model, and its findings as short texts.

#include "models/past/group_reader.h"
#include "tests/models/past/offsets_topic_model.h"

namespace tests {

struct GroupReading {
    std::shared_ptr<OffsetsTopicModel> topic = std::make_shared<OffsetsTopicModel>();
    std::shared_ptr<models::past::GroupReader> reader = models::past::GroupReader::over(topic);
    models::past::GroupLog log{.group = QStringLiteral("billing")};
    models::past::Budget budget = models::past::Budget::ofGroup();

    bool read(qint64 fromMs, qint64 toMs) { return reader->read(log, fromMs, toMs, budget).has_value(); }
    /// As after a restart of Samsa.
    void reopen() {
        reader = models::past::GroupReader::over(topic);
        log = models::past::groupLogFromBytes(toBytes(log));
    }

    /// "100-200 300-400"
    [[nodiscard]] QString spans() const {
        QStringList texts;
        for (const auto& span : log.spans)
            texts.append(QStringLiteral("%1-%2").arg(span.fromMs).arg(span.toMs));
        return texts.join(u' ');
    }
    /// "start=5 150=7": the offset at the start of the newest span, and each later one after its time.
    [[nodiscard]] QString commits(int partition = 0) const {
        const auto span = log.spans.value(log.spans.size() - 1);
        QStringList texts;
        for (const auto& commit : span.commits.value({QStringLiteral("orders"), partition}))
            texts.append(timeIn(span, commit.timeMs) + u'=' + QString::number(commit.offset));
        return texts.join(u' ');
    }
    /// "start:a[01] 150:-a": members with their partitions, and departures.
    [[nodiscard]] QString members() const {
        const auto span = log.spans.value(log.spans.size() - 1);
        QStringList texts;
        for (const auto& [timeMs, member, hasLeft] : span.members) {
            QString partitions;
            for (const auto& partition : member.assignment)
                partitions += QString::number(partition.partition);
            texts.append(timeIn(span, timeMs) + u':' +
                         (hasLeft ? u'-' + member.memberId : member.memberId + u'[' + partitions + u']'));
        }
        return texts.join(u' ');
    }

private:
    static QString timeIn(const models::past::GroupSpan& span, qint64 timeMs) {
        return timeMs <= span.fromMs ? QStringLiteral("start") : QString::number(timeMs);
    }
};

} // namespace tests
