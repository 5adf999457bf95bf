#pragma once
// A review with every kind of content, for pages that are tested without a cluster in trouble.

#include "models/review/review.h"
#include "models/topics/delete_topic.h"

namespace tests {

inline models::review::Finding madeUpDiskFinding(const QString& topic, qint64 nowMs) {
    using namespace Qt::StringLiterals;
    constexpr qint64 kDayMs = 86'400'000, kGb = 1'000'000'000;
    models::review::Forecast forecast{.expected = {{nowMs, 0.82}, {nowMs + 9 * kDayMs, 1}},
                                      .afterFix = {{nowMs, 0.62}, {nowMs + 9 * kDayMs, 0.65}},
                                      .fullAtMs = nowMs + 9 * kDayMs};
    for (int days = 14; days >= 0; --days)
        forecast.past.append({nowMs - days * kDayMs, 0.82 - 0.02 * days});
    models::PlainTable growth{
        {{u"topic"_s, u"What grows"_s}, {u"size"_s, u"Size"_s, true}, {u"day"_s, u"A day"_s, true}}};
    for (const QString& name : {topic, u"customer-profiles"_s, u"acme.search.query-log"_s})
        growth.rows.append({name, {{name}, models::bytesCell(name.size() * kGb), models::bytesCell(3 * kGb)}});
    return {.kind = u"disk-fills"_s,
            .area = models::review::Area::Disks,
            .key = u"broker-3"_s,
            .severity = models::review::Severity::Severe,
            .subjects = {u"broker 3"_s},
            .sentence = u"Broker 3's disk will be full in about 9 days."_s,
            .certainty = models::Certainty::atMost(u"the growth is that of one day"_s),
            .doubted = u"about 9 days"_s,
            .evidence = {u"It gains 40 GB a day, and has 360 GB left."_s, growth, forecast},
            .fix = {u"Delete the largest topic."_s, u"Delete topic"_s, models::topics::DeleteTopic{topic}},
            .foundMs = nowMs - 3 * kDayMs};
}

/// It has 22 open findings, of which 20 are about access. Two of the others are severe.
inline models::review::Review madeUpReview(const QString& topic, qint64 nowMs) {
    using namespace Qt::StringLiterals;
    using models::review::Area;
    using models::review::Severity;
    models::review::Review review{.takenMs = nowMs,
                                  .findings = {madeUpDiskFinding(topic, nowMs)},
                                  .checked = {u"disks"_s},
                                  .gaps = {{u"quotas"_s, u"quotas"_s, u"this login may not read them"_s}}};
    review.findings.append({.kind = u"single-replica"_s,
                            .severity = Severity::Severe,
                            .subjects = {topic},
                            .sentence = topic + u" has only one replica."_s});
    for (int i = 0; i < 20; ++i) {
        const QString user = u"User:legacy-%1"_s.arg(i);
        review.findings.append({.kind = u"no-user"_s,
                                .area = Area::Access,
                                .key = user,
                                .subjects = {user},
                                .sentence = u"7 ACLs name %1, which no longer exists."_s.arg(user)});
    }
    return review;
}

} // namespace tests
