#include "models/registry/id_survey.h"

#include "models/base/task.h"
#include "models/wire/topic_tail.h"

namespace models::registry {
namespace {

using namespace std::chrono_literals;
using serdes::IdEvidence;
using serdes::SubjectTie;

constexpr qint64 kSurveyedOffsets = 500; ///< At each end of a partition.
constexpr qint64 kSurveyedBytesMax = 16 << 20;
constexpr qsizetype kSurveyedPartitionsMax = 16;
constexpr auto kSurveyPatience = 5s;
constexpr auto kSurveyWaitMax = 30s;
constexpr auto kRepeatAfterFailure = 30s;
constexpr auto kRepeatAfterSuccess = 10min;

bool mayPass(const Error& error) {
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut || error.code == ErrorCode::Busy ||
           error.code == ErrorCode::Cancelled;
}

Result<void> survey(const client::ClientConfig& connection, const QString& topic, const serdes::SchemaId& id,
                    const serdes::SchemaPointer& schema, bool ofKey, IdEvidence& evidence) {
    SubjectClient registry(connection, kSurveyPatience);
    auto version = TRY(registry.schemaWithId(id.text(), false, topic + QLatin1String(ofKey ? "-key" : "-value")));
    version.id = static_cast<int>(id.number);
    evidence.tie = TRY(findClosestSubject(registry, version, topic, ofKey));
    if (evidence.tie == SubjectTie::Own || connection.bootstrapServers.isEmpty())
        return {};
    const auto scan = TRY(wire::TopicScan::open(connection));
    const auto spans = TRY(scan->spans(topic, {.fromMs = {}, .partitions = {}, .findsLocalBegin = true}));
    QList<wire::ScanRange> newest, oldest;
    for (const auto& [partition, span] : spans.asKeyValueRange())
        if (const qint64 begin = std::max(span.begin, span.localBegin);
            !span.error && begin < span.end && newest.size() < kSurveyedPartitionsMax) {
            newest.append({partition, std::max(begin, span.end - kSurveyedOffsets), span.end});
            oldest.append({partition, begin, std::min(begin + kSurveyedOffsets, newest.last().from)});
        }
    const auto weigh = [&](const wire::ScanBatch&, const wire::RawRecord& record) {
        const serdes::Part part{ofKey ? record.key : record.value, ofKey};
        if (const auto framing = serdes::framingOf(part); framing.id == id)
            evidence.add(serdes::fitsSchema(part, schema), serdes::mayBeNumber(part, framing));
    };
    for (const auto& ranges : {newest, oldest})
        TRY(wire::visitRecords(*scan, topic, ranges, {.bytesMax = kSurveyedBytesMax, .patience = kSurveyPatience},
                               weigh));
    return {};
}

} // namespace

Result<SubjectTie> findClosestSubject(SubjectClient& registry, SchemaVersion& schema, const QString& topic,
                                      bool ofKey) {
    const QString own = topic + QLatin1String(ofKey ? "-key" : "-value");
    const auto listed = schema.id > 0 ? registry.versionsWithId(schema.id, own) : QList<SchemaVersion>();
    if (!listed && mayPass(listed.error()))
        return std::unexpected(listed.error());
    auto uses = listed.value_or(QList<SchemaVersion>());
    if (uses.isEmpty()) { // Not every registry or login can list them.
        const auto found = registry.lookUp(own, schema.schema);
        if (!found && (mayPass(found.error()) || found.error().code == ErrorCode::Internal))
            return std::unexpected(found.error());
        if (!found || !*found)
            return SubjectTie::Elsewhere;
        uses = {**found};
        uses.first().subject = own;
    }
    const auto tie = [&](const SchemaVersion& use) { return serdes::tieOf(use.subject, topic, ofKey); };
    const auto& best = *std::ranges::min_element(uses, {}, tie);
    schema.subject = best.subject;
    schema.version = best.version;
    schema.id = schema.id > 0 ? schema.id : best.id;
    return tie(best);
}

std::optional<IdEvidence> IdSurveys::evidenceOf(const serdes::SchemaId& id, const serdes::SchemaPointer& schema,
                                                const QString& topic, bool ofKey, serdes::SchemaSource::Wait wait) {
    std::unique_lock lock(m_mutex);
    Survey& known = m_surveys[{id, topic, ofKey}];
    if (known.repeat.hasExpired()) {
        known.repeat = QDeadlineTimer(QDeadlineTimer::Forever);
        task::startThread("id-survey", [self = shared_from_this(), &known, id, schema, topic, ofKey] {
            IdEvidence evidence;
            const auto surveyed = survey(self->m_connection, topic, id, schema, ofKey, evidence);
            evidence.problem = surveyed ? QString() : surveyed.error().why;
            const std::lock_guard guard(self->m_mutex);
            if (surveyed || !known.evidence)
                known.evidence = evidence;
            known.repeat.setRemainingTime(surveyed ? std::chrono::seconds(kRepeatAfterSuccess) : kRepeatAfterFailure);
            self->m_changed.notify_all();
            if (self->m_answered)
                self->m_answered();
        });
    }
    if (wait == serdes::SchemaSource::Wait::Yes)
        m_changed.wait_for(lock, kSurveyWaitMax, [&known] { return known.evidence.has_value(); });
    return known.evidence;
}

void IdSurveys::setListener(std::function<void()> answered) {
    const std::lock_guard lock(m_mutex);
    m_answered = std::move(answered);
}

} // namespace models::registry
